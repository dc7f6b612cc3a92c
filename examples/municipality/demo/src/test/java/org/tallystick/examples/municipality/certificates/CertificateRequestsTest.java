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
import org.tallystick.certificates.CertificateHolder;
import org.tallystick.certificates.CertificateHolder.Challenge;
import org.tallystick.certificates.CertificateVerdict.Status;
import org.tallystick.codec.MalformedException;
import org.tallystick.examples.municipality.HarnessTown;
import org.tallystick.examples.municipality.certificates.CertificateOperations.AnswerCertificateRequest;
import org.tallystick.examples.municipality.certificates.CertificateOperations.AskForCertificate;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CertificateView;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CollectCertificate;
import org.tallystick.examples.municipality.certificates.CertificateOperations.Collected;
import org.tallystick.examples.municipality.certificates.CertificateOperations.ListCertificateRequests;
import org.tallystick.examples.municipality.certificates.CertificateOperations.RequestOutcome;
import org.tallystick.examples.municipality.certificates.CertificateOperations.RequestTicket;
import org.tallystick.examples.municipality.certificates.CertificateOperations.TurnDownCertificateRequests;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;

class CertificateRequestsTest {
    private HarnessCounter counter;

    @BeforeEach
    void open(@TempDir Path keys) {
        counter = new HarnessCounter(keys);
    }

    private Collected collect(AccountId caller, RequestTicket ticket) {
        return counter.service.call(caller, new CollectCertificate(ticket.id()));
    }

    @Test
    void thePhoneThatHasShownItsCodeGetsACertificateThatOnlyItCanProve() throws MalformedException {
        RequestTicket ticket = counter.ask(Optional.of(counter.phoneKey.publicKey()));
        assertThat(collect(counter.phone, ticket).outcome()).isEqualTo(RequestOutcome.WAITING);

        counter.rejects("PhoneNeedsApproval", new AnswerCertificateRequest(ticket.id()));
        Draft order =
                counter.officer(HarnessCounter.atCounter(ticket, ticket.code().replaceFirst("....", "$0 ")));
        assertThat(counter.warnings(order)).containsExactly("certificates.concern.FOR_A_PHONE");
        assertThat(collect(counter.phone, ticket).outcome()).isEqualTo(RequestOutcome.WAITING);
        counter.approve(order);

        String paper =
                collect(counter.phone, ticket).certificate().orElseThrow().paper();
        Challenge challenge = Challenge.fresh("landlord");
        String answer = CertificateHolder.answer(paper, counter.phoneKey, challenge, counter.kit.now());
        assertThat(counter.knowledge()
                        .check(answer, counter.kit.now(), challenge)
                        .isValid())
                .isTrue();
        assertThat(collect(counter.account("stranger"), ticket))
                .isEqualTo(new Collected(RequestOutcome.ENDED, Optional.empty()));
        assertThat(counter.officer(new ListCertificateRequests())).isEmpty();
        counter.rejects("NoCertificateRequest", HarnessCounter.atCounter(ticket, ticket.code()));
    }

    @Test
    void anImpostorsRequestIsNotAnsweredWithoutItsCode() {
        RequestTicket impostors = counter.ask(Optional.of(counter.phoneKey.publicKey()));

        counter.rejects("WrongRequestCode", HarnessCounter.atCounter(impostors, ""));
        counter.rejects("WrongRequestCode", HarnessCounter.atCounter(impostors, impostors.code() + "0"));
    }

    @Test
    void aRequestForPaperLearnsNothingOfWhatWasPrinted() {
        RequestTicket ticket = counter.ask(Optional.empty());

        CertificateView printed = counter.officer(new AnswerCertificateRequest(ticket.id()));

        assertThat(printed.recipient()).containsExactly("A. de Vries", "Kerkstraat 1", "9999 AB Kerfstede");
        assertThat(collect(counter.phone, ticket)).isEqualTo(new Collected(RequestOutcome.PRINTED, Optional.empty()));
    }

    @Test
    void aRequestEndsWhenItIsTurnedDownOrHasWaitedTooLong() {
        RequestTicket turnedDown = counter.ask(Optional.empty());
        RequestTicket forgotten = counter.ask(Optional.empty());

        counter.officer(new TurnDownCertificateRequests(List.of(turnedDown.id())));
        assertThat(collect(counter.phone, turnedDown).outcome()).isEqualTo(RequestOutcome.ENDED);
        assertThat(counter.officer(new ListCertificateRequests())).hasSize(1);

        counter.advanceDays(14);
        assertThat(collect(counter.phone, forgotten).outcome()).isEqualTo(RequestOutcome.ENDED);
        assertThat(counter.officer(new ListCertificateRequests())).isEmpty();
    }

    @Test
    void unknownClientsFillTheQueueButDoNotBlockTheCounter() {
        CertificateRequest noise =
                new CertificateRequest("extract", "N", ANNA.bsn(), counter.phone, Optional.empty(), "0");
        counter.service
                .clerk()
                .draftAll(Stream.generate(() -> Edit.create(noise))
                        .limit(CertificateOperations.MAX_WAITING)
                        .toList());

        HarnessTown.assertRejected("CertificateRequestsFull", () -> counter.ask(Optional.empty()));

        assertThat(counter.check(counter.onPaper(ANNA).paper())).isEqualTo(Status.VALID);
    }

    @Test
    void oneAddressLeavesSlotsToOthers() {
        AskForCertificate wish = new AskForCertificate("extract", "N", ANNA.bsn(), Optional.empty());
        for (int count = 0; count < CertificateOperations.MAX_WAITING / 5; count++) {
            counter.service.callFrom("hostile", counter.phone, wish);
        }

        HarnessTown.assertRejected(
                "CertificateRequestsFull", () -> counter.service.callFrom("hostile", counter.phone, wish));
        counter.ask(Optional.empty());
    }

    @Test
    void aRequestIsCheckedBeforeItIsKept() {
        Optional<Bytes> paper = Optional.empty();
        counter.rejects("NoCertificateKind", counter.phone, new AskForCertificate("passport", "A", ANNA.bsn(), paper));
        counter.rejects("BadText", counter.phone, new AskForCertificate("extract", "\n", ANNA.bsn(), paper));
        counter.rejects("BadCertifiedBsn", counter.phone, new AskForCertificate("extract", "A", "12", paper));
        HarnessTown.assertRejected("BadHolderKey", () -> counter.ask(Optional.of(Bytes.utf8("no point"))));
    }

    @Test
    void aPhoneThatAsksWhileTheOfficerAnswersIsNotToldThatItsRequestHasEnded() {
        RequestTicket ticket = counter.ask(Optional.of(counter.phoneKey.publicKey()));
        Runnable answer = () -> counter.carryOut(HarnessCounter.atCounter(ticket, ticket.code()));
        Kit racing = Interleaving.before(Kit.class, counter.kit, "dossiers", 2, answer);

        Collected collected = counter.serviceOn(racing).call(counter.phone, new CollectCertificate(ticket.id()));

        assertThat(collected.outcome()).isEqualTo(RequestOutcome.DELIVERED);
    }
}
