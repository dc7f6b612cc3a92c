package org.tallystick.examples.municipality.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.examples.municipality.certificates.HarnessCounter.ANNA;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Kit;
import org.tallystick.application.Orders.Draft;
import org.tallystick.certificates.CertificateVerdict.Status;
import org.tallystick.examples.municipality.HarnessTown;
import org.tallystick.examples.municipality.certificates.CertificateOperations.AnswerCertificateRequest;
import org.tallystick.examples.municipality.certificates.CertificateOperations.AskForCertificate;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CertificateView;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CollectCertificate;
import org.tallystick.examples.municipality.certificates.CertificateOperations.Collected;
import org.tallystick.examples.municipality.certificates.CertificateOperations.ListCertificateRequests;
import org.tallystick.examples.municipality.certificates.CertificateOperations.RequestOutcome;
import org.tallystick.examples.municipality.certificates.CertificateOperations.TurnDownCertificateRequests;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

class CertificateRequestsTest {
    private HarnessCounter counter;

    @BeforeEach
    void open(@TempDir Path keys) {
        counter = new HarnessCounter(keys);
    }

    private Collected collect(AccountId caller, Hash ticket) {
        return counter.service.call(caller, new CollectCertificate(ticket));
    }

    @Test
    void evenTwoOfficersAnswerARequestOnlyOnPaperAndOnlyOnce() {
        Hash ticket = counter.ask();
        Draft order = counter.officer(HarnessCounter.orderFor(ticket));
        assertThat(collect(counter.phone, ticket).outcome()).isEqualTo(RequestOutcome.WAITING);

        counter.approve(order);

        assertThat(collect(counter.phone, ticket)).isEqualTo(new Collected(RequestOutcome.PRINTED, Optional.empty()));
        assertThat(collect(counter.account("stranger"), ticket))
                .isEqualTo(new Collected(RequestOutcome.ENDED, Optional.empty()));
        assertThat(counter.officer(new ListCertificateRequests())).isEmpty();
        counter.rejects("NoCertificateRequest", HarnessCounter.orderFor(ticket));
    }

    @Test
    void theOnlyOperationWithAHolderKeyIsThatOfASignedInResident() {
        assertThat(CertificateOperations.class.getClasses())
                .filteredOn(type -> type.isRecord()
                        && Stream.of(type.getRecordComponents())
                                .anyMatch(field -> field.getName().equals("holderKey")))
                .containsExactly(CertificateOperations.IssueMyCertificate.class);
        counter.rejects("NotAllowed", counter.forPhone());
    }

    @Test
    void aRequestForPaperLearnsNothingOfWhatWasPrinted() {
        Hash ticket = counter.ask();

        CertificateView printed = counter.officer(new AnswerCertificateRequest(ticket));

        assertThat(printed.recipient()).containsExactly("A. de Vries", "Kerkstraat 1", "9999 AB Kerfstede");
        assertThat(collect(counter.phone, ticket)).isEqualTo(new Collected(RequestOutcome.PRINTED, Optional.empty()));
    }

    @Test
    void aRequestEndsWhenItIsTurnedDownOrHasWaitedTooLong() {
        Hash turnedDown = counter.ask();
        Hash forgotten = counter.ask();

        counter.officer(new TurnDownCertificateRequests(List.of(turnedDown)));
        assertThat(collect(counter.phone, turnedDown).outcome()).isEqualTo(RequestOutcome.ENDED);
        assertThat(counter.officer(new ListCertificateRequests())).hasSize(1);

        counter.advanceDays(14);
        assertThat(collect(counter.phone, forgotten).outcome()).isEqualTo(RequestOutcome.ENDED);
        assertThat(counter.officer(new ListCertificateRequests())).isEmpty();
    }

    @Test
    void unknownClientsFillTheQueueButDoNotBlockTheCounter() {
        CertificateRequest noise = new CertificateRequest("extract", "N", ANNA.bsn(), counter.phone);
        counter.service
                .clerk()
                .draftAll(Stream.generate(() -> Edit.create(noise))
                        .limit(CertificateOperations.MAX_WAITING)
                        .toList());

        HarnessTown.assertRejected("CertificateRequestsFull", () -> counter.ask());

        assertThat(counter.check(counter.onPaper(ANNA).paper())).isEqualTo(Status.VALID);
    }

    @Test
    void oneAddressLeavesSlotsToOthers() {
        AskForCertificate wish = new AskForCertificate("extract", "N", ANNA.bsn());
        for (int count = 0; count < CertificateOperations.MAX_WAITING / 5; count++) {
            counter.service.callFrom("hostile", counter.phone, wish);
        }

        HarnessTown.assertRejected(
                "CertificateRequestsFull", () -> counter.service.callFrom("hostile", counter.phone, wish));
        counter.ask();
    }

    @Test
    void aRequestIsCheckedBeforeItIsKept() {
        counter.rejects("NoCertificateKind", counter.phone, new AskForCertificate("passport", "A", ANNA.bsn()));
        counter.rejects("BadText", counter.phone, new AskForCertificate("extract", "\n", ANNA.bsn()));
        counter.rejects("BadCertifiedBsn", counter.phone, new AskForCertificate("extract", "A", "12"));
    }

    @Test
    void aPhoneThatAsksWhileTheOfficerAnswersIsNotToldThatItsRequestHasEnded() {
        Hash ticket = counter.ask();
        Runnable answer = () -> counter.carryOut(HarnessCounter.orderFor(ticket));
        Kit racing = Interleaving.before(Kit.class, counter.kit, "dossiers", 2, answer);

        Collected collected = counter.serviceOn(racing).call(counter.phone, new CollectCertificate(ticket));

        assertThat(collected.outcome()).isEqualTo(RequestOutcome.PRINTED);
    }
}
