package org.tallystick.anchor.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.tallystick.anchor.witness.TestAuthority.ca;
import static org.tallystick.anchor.witness.TestAuthority.certificates;
import static org.tallystick.anchor.witness.TestAuthority.purpose;
import static org.tallystick.anchor.witness.TestAuthority.selfSigned;
import static org.tallystick.anchor.witness.TestAuthority.stamping;
import static org.tallystick.anchor.witness.TestAuthority.trusting;
import static org.tallystick.anchor.witness.TestAuthority.year;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.nist.NISTObjectIdentifiers;
import org.bouncycastle.asn1.oiw.OIWObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.operator.bc.BcECContentSignerBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;

class AuthorityCertificatesTest {
    private final TestAuthority root = selfSigned("root", "root", 2040, ca());
    private final TestAuthority middle = root.issue("middle", 2030, ca());
    private final TestAuthority signer = middle.issue("signer", 2050, stamping());

    AuthorityCertificatesTest() throws IOException {}

    @Test
    void findsTheChainAmongOtherCertificatesInAnyOrder() throws Exception {
        TestAuthority untrusted = selfSigned("middle", "stranger", 2040, ca());

        assertThat(chain(trusting(root), 2025, signer, untrusted, root, middle))
                .contains(certificates(signer, middle, root));
    }

    @Test
    void aRootInTheStampAddsNoTrust() throws Exception {
        assertThat(chain(AuthorityCertificates.NONE, 2025, signer, middle, root))
                .isEmpty();
        assertThat(chain(trusting(selfSigned("root", "another key", 2040, ca())), 2025, signer, middle, root))
                .isEmpty();
    }

    @Test
    void everyCertificateMustBeValidAtTheTime() throws Exception {
        assertThat(chain(trusting(root), 2019, signer, middle)).isEmpty();
        assertThat(chain(trusting(root), 2031, signer, middle)).isEmpty();
        assertThat(chain(trusting(root), 2041, root.issue("late", 2050, stamping())))
                .isEmpty();
    }

    @Test
    void aTrustedChainFileCompletesTheChainButDoesNotOutliveItsLinks() throws Exception {
        AuthorityCertificates file = trusting(signer, middle, root);

        assertThat(chain(file, 2025, signer)).contains(certificates(signer, middle, root));
        assertThat(chain(file, 2031, signer)).isEmpty();
    }

    @Test
    void aPinnedAuthorityVouchesForItselfOnly() throws Exception {
        assertThat(chain(trusting(signer), 2025, signer)).contains(certificates(signer));
        assertThat(chain(trusting(signer), 2025, signer.issue("child", 2050, stamping()), signer))
                .isEmpty();
        assertThat(chain(trusting(middle), 2025, signer)).contains(certificates(signer, middle));
    }

    @Test
    void aCustomerOfTheRootCannotMakeAnAuthority() throws Exception {
        TestAuthority customer = root.issue("customer", 2040);
        TestAuthority forServers = root.issue("servers", 2040, ca(), purpose(KeyPurposeId.id_kp_serverAuth));

        assertThat(chain(trusting(root), 2025, customer.issue("own", 2040, stamping()), customer))
                .isEmpty();
        assertThat(chain(trusting(root), 2025, forServers.issue("own", 2040, stamping()), forServers))
                .isEmpty();
    }

    @Test
    void theLimitsInARootHoldToo() throws Exception {
        TestAuthority flat = selfSigned(
                "root", "root", 2040, Extension.create(Extension.basicConstraints, true, new BasicConstraints(0)));
        TestAuthority forServers = selfSigned("root", "root", 2040, ca(), purpose(KeyPurposeId.id_kp_serverAuth));

        assertThat(chain(trusting(flat), 2025, signer, middle)).isEmpty();
        assertThat(chain(trusting(forServers), 2025, signer, middle)).isEmpty();
    }

    @Test
    void anUnknownCriticalExtensionBreaksTheChain() throws Exception {
        Extension unknown = Extension.create(new ASN1ObjectIdentifier("2.999.1"), true, DERNull.INSTANCE);

        assertThat(chain(trusting(root), 2025, root.issue("odd", 2040, stamping(), unknown)))
                .isEmpty();
    }

    @Test
    void aCertificateThatIsSignedOverSha1CarriesNoTrust() throws Exception {
        TestAuthority strong = signedByRoot(X9ObjectIdentifiers.ecdsa_with_SHA384, NISTObjectIdentifiers.id_sha384);
        TestAuthority weak = signedByRoot(X9ObjectIdentifiers.ecdsa_with_SHA1, OIWObjectIdentifiers.idSHA1);

        assertThat(chain(trusting(root), 2025, strong)).isPresent();
        assertThat(chain(trusting(root), 2025, weak)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "/etc/roots.pem",
                "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n",
                "-----BEGIN CERTIFICATE-----\n!?\n-----END CERTIFICATE-----\n",
                "-----BEGIN CERTIFICATE-----\nMAA=\n"
            })
    void rejectsATextWithoutSoundCertificates(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> AuthorityCertificates.NONE.with(text))
                .withMessageContaining("certificate");
    }

    private TestAuthority signedByRoot(ASN1ObjectIdentifier signature, ASN1ObjectIdentifier digest) throws Exception {
        ECPrivateKeyParameters rootKey = new ECPrivateKeyParameters(
                new BigInteger(1, Sha256.hash(Bytes.utf8("root")).toArray()).add(BigInteger.ONE),
                new ECDomainParameters(CustomNamedCurves.getByName("secp256r1")));
        X509CertificateHolder certificate = TestAuthority.builder(
                        root.certificate().getSubject(), "signer", signer.key(), 2040, stamping())
                .build(new BcECContentSignerBuilder(new AlgorithmIdentifier(signature), new AlgorithmIdentifier(digest))
                        .build(rootKey));
        return new TestAuthority(signer.key(), certificate);
    }

    private static Optional<List<X509CertificateHolder>> chain(
            AuthorityCertificates trusted, int year, TestAuthority signer, TestAuthority... offered)
            throws GeneralSecurityException {
        return trusted.chain(signer.certificate(), certificates(offered), year(year));
    }
}
