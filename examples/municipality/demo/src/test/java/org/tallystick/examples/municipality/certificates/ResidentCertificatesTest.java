package org.tallystick.examples.municipality.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.examples.municipality.certificates.HarnessCounter.ANNA;
import static org.tallystick.examples.municipality.certificates.HarnessCounter.BRAM;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.application.Notifications.Contact;
import org.tallystick.certificates.CertificateVerdict.Status;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CertificateView;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CollectCertificate;
import org.tallystick.examples.municipality.certificates.CertificateOperations.ListMyCertificates;
import org.tallystick.examples.municipality.certificates.CertificateOperations.OwnCertificate;
import org.tallystick.examples.municipality.certificates.CertificateOperations.RevokeMyCertificate;
import org.tallystick.examples.municipality.certificates.CertificateOperations.ShowCertificate;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class ResidentCertificatesTest {
    private HarnessCounter counter;

    @BeforeEach
    void open(@TempDir Path keys) {
        counter = new HarnessCounter(keys);
    }

    @Test
    void aSignedInResidentGetsHerOwnValuesAtOnceAndIsNotified() {
        counter.anna.secret();
        Hash recipient = counter.kit.residents().pseudonymOf(ANNA.bsn());
        counter.kit
                .notifications()
                .setContact(counter.service.clerk(), recipient, new Contact("anna@example.org", "en"));

        OwnCertificate own = counter.service.call(counter.signedIn(ANNA), counter.forPhone());

        assertThat(own.certificate().values())
                .isEqualTo(Map.of(
                        "name",
                        "Anna de Vries",
                        "born",
                        "1990-05-17",
                        "address",
                        "Kerkstraat 1, 9999 AB Kerfstede",
                        "adult",
                        "true"));
        assertThat(counter.service
                        .call(counter.phone, new CollectCertificate(own.request()))
                        .certificate())
                .contains(own.certificate());
        assertThat(counter.kit.notifications().unsent(recipient)).hasSize(1);
        counter.rejects("NotAllowed", counter.forPhone());
        CertificateView forOfficers =
                counter.officer(new ShowCertificate(own.certificate().line().id()));
        assertThat(forOfficers.values()).isEmpty();
        assertThat(forOfficers.paper() + forOfficers.sdJwt()).isEmpty();
    }

    @Test
    void sheSeesAndRevokesWhatOthersGotAboutHerAndNothingElse() {
        CertificateView printed = counter.onPaper(ANNA);
        Hash other = counter.onPaper(BRAM).line().id();
        AccountId anna = counter.signedIn(ANNA);
        assertThat(counter.service.call(anna, new ListMyCertificates())).containsExactly(printed.line());

        counter.rejects("NotFound", anna, new RevokeMyCertificate(other));
        counter.service.call(anna, new RevokeMyCertificate(printed.line().id()));

        assertThat(counter.check(printed.paper())).isEqualTo(Status.REVOKED);
        assertThat(counter.service.call(anna, new ListMyCertificates())).isEmpty();
    }

    @Test
    void theNumberIsLimitedAndAFormerResidentGetsNone() {
        for (int count = 0; count < CertificateOperations.MAX_SELF_ISSUED; count++) {
            counter.onPhone();
        }
        counter.rejects("TooManyCertificates", counter.signedIn(ANNA), counter.forPhone());
        counter.advanceDays(31);
        counter.onPhone();

        counter.anna.movesAway();

        counter.rejects("CertifiedPersonNotResident", counter.signedIn(ANNA), counter.forPhone());
    }

    @Test
    void aHolderKeyMustBeAPoint() {
        counter.rejects(
                "BadHolderKey",
                counter.signedIn(HarnessCounter.ANNA),
                new CertificateOperations.IssueMyCertificate("extract", Bytes.utf8("no point"), counter.phone));
    }
}
