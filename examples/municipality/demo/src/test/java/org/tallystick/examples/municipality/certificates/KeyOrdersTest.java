package org.tallystick.examples.municipality.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.examples.municipality.certificates.HarnessCounter.ANNA;
import static org.tallystick.examples.municipality.certificates.HarnessCounter.BRAM;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.application.Orders.Draft;
import org.tallystick.certificates.CertificateVerdict.Status;
import org.tallystick.certificates.P256Key;
import org.tallystick.certificates.contract.CertificateRecords.KeyTerms;
import org.tallystick.examples.municipality.certificates.CertificateOperations.AdmitIssuerKey;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CertificateStanding;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CertificateView;
import org.tallystick.examples.municipality.certificates.CertificateOperations.EraseCertificate;
import org.tallystick.examples.municipality.certificates.CertificateOperations.MakeIssuerKey;
import org.tallystick.examples.municipality.certificates.CertificateOperations.ReportKeyStolen;
import org.tallystick.examples.municipality.certificates.CertificateOperations.RevokeCertificates;
import org.tallystick.examples.municipality.certificates.CertificateOperations.VouchForCertificates;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class KeyOrdersTest {
    private HarnessCounter counter;

    @BeforeEach
    void open(@TempDir Path keys) {
        counter = new HarnessCounter(keys);
    }

    private String chainFor(Bytes publicKey, int days) {
        P256Key authority = counter.phoneKey;
        Instant now = counter.kit.now();
        Instant end = now.plus(Duration.ofDays(days));
        KeyTerms terms = new KeyTerms("town", publicKey, now, end, end, HarnessCounter.ADDRESS, List.of());
        return ChainPem.write(
                        "CERTIFICATE",
                        authority.certify("CA", terms).chain().get(0).der())
                + ChainPem.write("CERTIFICATE", authority.rootCertificate("CA", now, end));
    }

    @Test
    void aChainIsAdmittedWithoutItsRoot() {
        Bytes spare = counter.officer(new MakeIssuerKey()).publicKey();

        counter.carryOut(new AdmitIssuerKey(spare, 10, 10, chainFor(spare, 21)));

        assertThat(counter.key(2).terms().chain()).hasSize(1);
        assertThat(counter.key(2).terms().address()).isEqualTo(HarnessCounter.ADDRESS);
    }

    @Test
    void aKeyOrChainThatCouldNotServeIsRejected() {
        Bytes spare = counter.officer(new MakeIssuerKey()).publicKey();
        Bytes admitted = counter.key(1).terms().publicKey();

        counter.rejects("NoSpareKey", new AdmitIssuerKey(admitted, 10, 10, ""));
        counter.rejects("NoSpareKey", new AdmitIssuerKey(counter.phoneKey.publicKey(), 10, 10, ""));
        counter.rejects("BadValidity", new AdmitIssuerKey(spare, 10, 0, ""));
        counter.rejects("BadKeyChain", new AdmitIssuerKey(spare, 10, 10, "no PEM"));
        counter.rejects("BadKeyChain", new AdmitIssuerKey(spare, 10, 10, chainFor(admitted, 21)));
        counter.rejects("BadKeyChain", new AdmitIssuerKey(spare, 10, 10, chainFor(spare, 21) + chainFor(admitted, 21)));
        counter.rejects("KeyChainEndsTooSoon", new AdmitIssuerKey(spare, 10, 10, chainFor(spare, 19)));
    }

    @Test
    void vouchingKeepsOnlyWhatWasFiledBeforeTheBreakInAndIsNotRevoked() {
        CertificateView honest = counter.onPaper(ANNA);
        CertificateView revoked = counter.onPaper(ANNA);
        counter.officer(new RevokeCertificates(List.of(revoked.line().id())));
        Instant breakIn = counter.kit.now();
        counter.advanceDays(1);
        CertificateView doubtful = counter.onPaper(BRAM);
        VouchForCertificates vouch = new VouchForCertificates(1, breakIn);
        counter.rejects("KeyNotStolen", vouch);
        counter.carryOut(new ReportKeyStolen(1));

        Draft order = counter.officer(vouch);
        assertThat(counter.warnings(order)).containsExactly("certificates.vouches");
        counter.approve(order);

        assertThat(Stream.of(honest, revoked, doubtful).map(view -> counter.check(view.paper())))
                .containsExactly(Status.VALID, Status.KEY_STOLEN, Status.KEY_STOLEN);
        assertThat(counter.standing(honest)).isEqualTo(CertificateStanding.VOUCHED);
        counter.rejects("NothingToVouchFor", vouch);
    }

    @Test
    void theApproverIsWarnedOfFingerprintsWithoutADossier() {
        Hash id = counter.onPaper(ANNA).line().id();
        counter.carryOut(new ReportKeyStolen(1));
        Draft order = counter.officer(new VouchForCertificates(1, counter.kit.now()));
        counter.officer(new RevokeCertificates(List.of(id)));

        counter.carryOut(new EraseCertificate(id));

        assertThat(counter.warnings(order)).containsExactly("certificates.withoutDossier");
    }
}
