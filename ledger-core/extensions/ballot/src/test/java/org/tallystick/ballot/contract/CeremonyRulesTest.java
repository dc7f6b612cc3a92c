package org.tallystick.ballot.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.ballot.contract.PollReverts.assertReverts;
import static org.tallystick.ballot.contract.PollReverts.outsideGroup;
import static org.tallystick.ballot.contract.PollReverts.withWord;
import static org.tallystick.ballot.contract.PollReverts.word;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.ballot.contract.PollRecords.Close;
import org.tallystick.ballot.contract.PollRecords.ElectionOf;
import org.tallystick.ballot.contract.PollRecords.ListIncomplete;
import org.tallystick.ballot.contract.PollRecords.OverviewOf;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.TooEarly;
import org.tallystick.ballot.contract.PollRecords.TooLate;
import org.tallystick.ballot.contract.PollRecords.WrongPhase;
import org.tallystick.ballot.contract.TrusteeRecords.AlreadySent;
import org.tallystick.ballot.contract.TrusteeRecords.AttemptEnded;
import org.tallystick.ballot.contract.TrusteeRecords.Awaiting;
import org.tallystick.ballot.contract.TrusteeRecords.BrokenPromise;
import org.tallystick.ballot.contract.TrusteeRecords.Certify;
import org.tallystick.ballot.contract.TrusteeRecords.Commit;
import org.tallystick.ballot.contract.TrusteeRecords.Complain;
import org.tallystick.ballot.contract.TrusteeRecords.Confirm;
import org.tallystick.ballot.contract.TrusteeRecords.Deal;
import org.tallystick.ballot.contract.TrusteeRecords.Endorse;
import org.tallystick.ballot.contract.TrusteeRecords.NotATrustee;
import org.tallystick.ballot.contract.TrusteeRecords.OtherAttempt;
import org.tallystick.ballot.contract.TrusteeRecords.OtherTerms;
import org.tallystick.ballot.contract.TrusteeRecords.Step;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.contract.Call;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class CeremonyRulesTest {
    private final PollFixture poll = new PollFixture();

    @BeforeEach
    void allConsent() throws Exception {
        poll.reach(Phase.CEREMONY);
    }

    @Test
    void noStepStartsBeforeAllHaveTakenTheLastOne() throws Exception {
        List<Step> steps = List.of(Step.CERTIFICATE, Step.PROMISE, Step.POLYNOMIAL, Step.VERIFICATION_KEY);
        for (int place = 0; place < 3; place++) {
            Step step = steps.get(place);
            Step next = steps.get(place + 1);
            for (int trustee = 1; trustee <= 3; trustee++) {
                poll.take(trustee, step);
            }
            assertReverts(new Awaiting(step), () -> poll.take(1, next));
            assertReverts(new AlreadySent(step), () -> poll.take(1, step));
            assertReverts(new NotATrustee(), () -> poll.send(1, poll.message(4, step)));
            poll.take(4, step);
        }
        assertReverts(new WrongPhase(Phase.CEREMONY), () -> poll.take(1, Step.ENDORSEMENT));
        poll.all(Step.VERIFICATION_KEY);

        assertThat(poll.head().phase()).isEqualTo(Phase.KEYED);
    }

    @Test
    void aCertificateIsForOnePlaceInOneKindOfCeremony() throws Exception {
        Bytes own = poll.trustee(1).certificate();
        List<Bytes> certificates = List.of(
                poll.trustee(2).certificate(),
                new PlainTrustee(4, 2, 1, 0).certificate(),
                new PlainTrustee(5, 3, 1, 0).certificate(),
                withWord(own, 0, PollReverts::outsideGroup),
                withWord(own, 1, PollReverts::outsideGroup),
                own.slice(0, own.size() - 1),
                Bytes.EMPTY);
        for (Bytes certificate : certificates) {
            assertReverts(PollFault.TRUSTEES, () -> poll.send(1, new Certify(poll.id, 1, 1, certificate)));
        }
        for (int number : List.of(-1, 0, 5)) {
            assertReverts(new NotATrustee(), () -> poll.send(1, new Certify(poll.id, 1, number, own)));
        }
    }

    @Test
    void theLastTrusteeCannotChooseItsPolynomialAfterSeeingTheOthers() throws Exception {
        poll.all(Step.CERTIFICATE, Step.PROMISE);
        Bytes rogue =
                poll.trustee(4).commitments(poll.certificates(), poll.trustee(1).points());

        assertReverts(new BrokenPromise(), () -> poll.send(4, new Deal(poll.id, 1, 4, rogue, PollFixture.shares(4))));
        for (int count : List.of(3, 5)) {
            Deal deal = new Deal(poll.id, 1, 4, poll.commitments(4), PollFixture.shares(count));
            assertReverts(PollFault.MALFORMED, () -> poll.send(4, deal));
        }
    }

    @Test
    void promisedCommitmentsNeedTheRightDegreeGroupAndCertificates() throws Exception {
        poll.all(Step.CERTIFICATE);
        List<Bytes> points = poll.trustee(1).points();
        List<Bytes> seen = poll.certificates();
        List<Bytes> otherView =
                List.of(new PlainTrustee(4, 3, 1, 0).certificate(), seen.get(1), seen.get(2), seen.get(3));
        List<Bytes> spoiled = List.of(
                poll.trustee(1).commitments(seen, points.subList(0, 2)),
                poll.trustee(2).commitments(seen, Collections.nCopies(4, points.get(0))),
                poll.trustee(3).commitments(seen, List.of(points.get(0), points.get(1), outsideGroup(points.get(2)))),
                poll.trustee(4).commitments(otherView, points));
        for (int trustee = 1; trustee <= 4; trustee++) {
            poll.send(trustee, new Commit(poll.id, 1, trustee, Sha256.hash(spoiled.get(trustee - 1))));
        }

        for (int trustee : List.of(1, 2, 3, 4)) {
            Deal deal = new Deal(poll.id, 1, trustee, spoiled.get(trustee - 1), PollFixture.shares(4));
            assertReverts(PollFault.TRUSTEES, () -> poll.send(trustee, deal));
        }
    }

    @Test
    void aVerificationKeyMustBeTheOneThatThePolynomialsGive() throws Exception {
        poll.all(Step.CERTIFICATE, Step.PROMISE, Step.POLYNOMIAL);
        Bytes right = poll.trustee(1).verificationKey(poll.share(1));
        List<Bytes> keys = List.of(
                poll.trustee(1).verificationKey(poll.share(2)),
                poll.trustee(2).verificationKey(poll.share(1)),
                withWord(right, 0, PollReverts::outsideGroup),
                withWord(right, 2, response -> word(BigInteger.ONE)),
                Bytes.EMPTY);

        for (Bytes key : keys) {
            assertReverts(PollFault.TRUSTEES, () -> poll.send(1, new Confirm(poll.id, 1, 1, key)));
        }
    }

    @Test
    void aComplaintStartsAnAttemptThatOldMessagesDoNotReach() throws Exception {
        poll.all(Step.CERTIFICATE, Step.PROMISE);
        Complain complaint = new Complain(poll.id, 1, 1, 2);
        Call<Void> old = poll.message(1, Step.CERTIFICATE);
        assertReverts(new Awaiting(Step.POLYNOMIAL), () -> poll.send(1, complaint));
        poll.take(2, Step.POLYNOMIAL);
        assertReverts(new NotATrustee(), () -> poll.send(complaint));

        poll.send(1, complaint);

        assertThat(poll.harness.events()).containsExactly(new AttemptEnded(poll.id, 1, Optional.of(1), List.of(2)));
        assertReverts(new OtherAttempt(2), () -> poll.send(1, complaint));
        assertReverts(new OtherAttempt(2), () -> poll.send(1, old));
        assertThat(poll.reach(Phase.OPEN).vote(0, 1)).isEqualTo(1);
    }

    @Test
    void silenceEndsAnAttemptAnHourAfterTheLastCertificate() throws Exception {
        poll.take(1, Step.CERTIFICATE);
        assertThat(poll.deadline()).isEqualTo(poll.terms.closes());
        poll.take(2, Step.CERTIFICATE);
        poll.take(3, Step.CERTIFICATE);
        Instant end = poll.harness.now().plus(Duration.ofHours(1));
        poll.take(4, Step.CERTIFICATE);
        poll.take(2, Step.PROMISE);
        poll.take(3, Step.PROMISE);
        assertReverts(new TooEarly(end), () -> poll.send(new Close(poll.id)));
        poll.harness.advanceTo(end);
        assertReverts(new TooLate(end), () -> poll.take(1, Step.PROMISE));

        poll.send(new Close(poll.id));

        assertThat(poll.harness.events())
                .containsExactly(new AttemptEnded(poll.id, 1, Optional.empty(), List.of(1, 4)));
        assertThat(poll.head().attempt()).isEqualTo(2);
    }

    @Test
    void attemptsHaveAnEnd() throws Exception {
        for (int attempt = 1; attempt <= TrusteeRecords.MAX_ATTEMPTS; attempt++) {
            poll.take(1, Step.CERTIFICATE);
            poll.send(1, new Complain(poll.id, attempt, 1, 1));
        }

        assertThat(poll.head().phase()).isEqualTo(Phase.FAILED);
    }

    @Test
    void aThresholdOpensThePollOnceTheListIsWhole() throws Exception {
        poll.reach(Phase.KEYED);
        assertReverts(new ListIncomplete(0), () -> poll.take(1, Step.ENDORSEMENT));
        poll.list();
        assertReverts(new OtherTerms(), () -> poll.send(1, new Endorse(poll.id, 1, Hash.ZERO)));
        assertReverts(new NotATrustee(), () -> poll.send(1, poll.message(2, Step.ENDORSEMENT)));
        poll.take(4, Step.ENDORSEMENT);
        poll.take(2, Step.ENDORSEMENT);
        assertReverts(new AlreadySent(Step.ENDORSEMENT), () -> poll.take(2, Step.ENDORSEMENT));
        assertThat(poll.harness.query(new ElectionOf(poll.id))).isEmpty();

        poll.take(1, Step.ENDORSEMENT);

        assertThat(poll.head().phase()).isEqualTo(Phase.OPEN);
        assertThat(poll.harness
                        .query(new OverviewOf(poll.id))
                        .election()
                        .orElseThrow()
                        .json()
                        .toUtf8())
                .contains("\"uuid\":\"" + poll.id + "\"", poll.election().key().toHex());
    }

    @Test
    void aPollThatHasNotOpenedByItsEndFails() throws Exception {
        poll.reach(Phase.KEYED).list();
        poll.harness.advanceTo(poll.terms.closes());

        assertReverts(new TooLate(poll.terms.closes()), () -> poll.take(1, Step.ENDORSEMENT));
        assertThat(poll.harness.runDue()).isEqualTo(1);
        assertThat(poll.head().phase()).isEqualTo(Phase.FAILED);
    }
}
