package org.tallystick.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.util.Date;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.tallystick.certificates.contract.CertificateRecords.X509;
import org.tallystick.model.Bytes;

class KeyDocumentsTest {
    @Test
    void theChainIsWhatWalletsWantAndTheJdkAcceptsIt() throws Exception {
        X509Certificate root =
                read(Delft.secret("authority").rootCertificate(Delft.AUTHORITY, Delft.START, Delft.day(3_650)));
        List<X509> chain = Delft.key(1).terms().chain();
        X509Certificate leaf = read(chain.get(0).der());
        PKIXParameters trust = new PKIXParameters(Set.of(new TrustAnchor(root, null)));
        trust.setRevocationEnabled(false);
        trust.setDate(Date.from(Delft.day(544)));

        CertPathValidator.getInstance("PKIX")
                .validate(CertificateFactory.getInstance("X.509").generateCertPath(List.of(leaf)), trust);

        assertThat(chain).hasSize(1);
        assertThat(leaf.getSubjectX500Principal()).isNotEqualTo(leaf.getIssuerX500Principal());
        assertThat(leaf.getSubjectAlternativeNames())
                .containsExactly(List.of(6, Delft.ADDRESS), List.of(2, "delft.example"));
        assertThat(leaf.getBasicConstraints()).isEqualTo(-1);
    }

    @Test
    void aCertificateIsOfItsOwnKeyOnly() {
        X509 leaf = Delft.key(1).terms().chain().get(0);

        assertThat(KeyDocuments.isOf(leaf, Delft.secret(1).publicKey())).isTrue();
        assertThat(KeyDocuments.isOf(leaf, Delft.secret(2).publicKey())).isFalse();
        assertThat(KeyDocuments.isOf(
                        new X509(Bytes.utf8("nonsense")), Delft.secret(1).publicKey()))
                .isFalse();
        assertThat(KeyDocuments.isOf(new X509(Bytes.EMPTY), Delft.secret(1).publicKey()))
                .isFalse();
    }

    private static X509Certificate read(Bytes der) throws Exception {
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der.toArray()));
    }
}
