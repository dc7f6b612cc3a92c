package org.tallystick.examples.municipality.demo.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.certificates.CertificateVerdict.Status;
import org.tallystick.certificates.contract.CertificateRecords.Wording;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CertificateKind;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CertificateLine;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CertificateStanding;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CertificateView;
import org.tallystick.examples.municipality.demo.story.TrackedCertificate.CodeForm;
import org.tallystick.model.Hash;

class TrackedCertificateTest {
    private static final Instant NOW = Instant.parse("2031-03-01T12:00:00Z");
    private static final Instant END = NOW.plusSeconds(100);
    private static final Instant END_OF_KEY = NOW.plusSeconds(200);

    private final TrackedCertificate certificate =
            new TrackedCertificate(new Applicant(0), view(), Map.of(), Optional.empty(), END_OF_KEY);

    private static CertificateView view() {
        Wording title = new Wording("Uittreksel", "Extract");
        CertificateLine line = new CertificateLine(Hash.ZERO, "", title, false, NOW, END, CertificateStanding.VALID);
        return new CertificateView(
                line, new CertificateKind(1, 1, true, "extract", title, List.of(), 1), Map.of(), 1, "", "", List.of());
    }

    private List<Status> bothForms(Instant at) {
        return List.of(certificate.expected(CodeForm.PAPER, at), certificate.expected(CodeForm.WALLET, at));
    }

    @Test
    void itEndsAtItsEndOrByRevocation() {
        assertThat(bothForms(END.minusMillis(1))).containsOnly(Status.VALID);
        assertThat(bothForms(END)).containsOnly(Status.EXPIRED);
        certificate.revoke();
        assertThat(bothForms(END)).containsOnly(Status.REVOKED);
        assertThat(bothForms(END_OF_KEY)).containsOnly(Status.EXPIRED);
    }

    @Test
    void vouchingSavesOnlyThePaper() {
        certificate.loseKey();
        assertThat(bothForms(NOW)).containsOnly(Status.KEY_STOLEN);
        certificate.vouchIfGood(NOW);
        assertThat(bothForms(NOW)).containsExactly(Status.VALID, Status.KEY_STOLEN);
        assertThat(certificate.isRevokedForWallets(NOW)).isTrue();
    }

    @Test
    void aRevokedOneIsNotVouchedFor() {
        certificate.revoke();
        certificate.loseKey();
        certificate.vouchIfGood(NOW);
        assertThat(bothForms(NOW)).containsOnly(Status.KEY_STOLEN);
    }
}
