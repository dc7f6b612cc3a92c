package org.tallystick.ballot.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.ballot.contract.PollReverts.assertReverts;
import static org.tallystick.ballot.contract.PollReverts.revertOf;
import static org.tallystick.ballot.contract.PollReverts.stop;
import static org.tallystick.ballot.contract.PollReverts.withWord;
import static org.tallystick.ballot.contract.PollReverts.word;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.ballot.contract.PollRecords.AlreadyUsed;
import org.tallystick.ballot.contract.PollRecords.BallotOf;
import org.tallystick.ballot.contract.PollRecords.BallotsOf;
import org.tallystick.ballot.contract.PollRecords.Cast;
import org.tallystick.ballot.contract.PollRecords.Close;
import org.tallystick.ballot.contract.PollRecords.NotListed;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.QuestionResult;
import org.tallystick.ballot.contract.PollRecords.Result;
import org.tallystick.ballot.contract.PollRecords.TooEarly;
import org.tallystick.ballot.contract.PollRecords.TooLate;
import org.tallystick.ballot.contract.PollRecords.Vote;
import org.tallystick.ballot.contract.PollRecords.Voter;
import org.tallystick.ballot.contract.PollRecords.VoterOf;
import org.tallystick.ballot.contract.PollRecords.WrongPhase;
import org.tallystick.ballot.contract.TrusteeRecords.AlreadySent;
import org.tallystick.ballot.contract.TrusteeRecords.Announce;
import org.tallystick.ballot.contract.TrusteeRecords.Awaiting;
import org.tallystick.ballot.contract.TrusteeRecords.Decrypt;
import org.tallystick.ballot.contract.TrusteeRecords.NotATrustee;
import org.tallystick.ballot.contract.TrusteeRecords.Step;
import org.tallystick.ballot.contract.internal.Decryptions;
import org.tallystick.ballot.contract.internal.Election;
import org.tallystick.ballot.contract.internal.SigmaProof;
import org.tallystick.ballot.contract.internal.Words;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.ballot.internal.record.BallotEncryptor;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.group.Group;
import org.tallystick.contract.group.Group.Element;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.testkit.ContractTestHarness;

@Tag("slow")
class VotingRulesTest {
    private static final BigInteger ORDER =
            BigInteger.TWO.pow(252).add(new BigInteger("27742317777372353535851937790883648493"));
    private static final String CODE = PollDraft.code(0);
    private static final int YES = 0;
    private static final int NO = 1;

    private final PollFixture poll = new PollFixture();
    private final ContractTestHarness harness = poll.harness;

    @BeforeEach
    void open() throws Exception {
        poll.reach(Phase.OPEN);
    }

    private void voteAndClose() throws ContractRevert {
        poll.vote(0, YES);
        poll.vote(1, YES);
        poll.vote(2);
        poll.close();
    }

    private void announce(List<Integer> trustees, Integer... counts) throws ContractRevert {
        poll.send(new Announce(poll.id, trustees, List.of(counts)));
    }

    @Test
    void theFirstBallotIsFinalAndSendingItAgainIsHarmless() throws Exception {
        poll.vote(1, NO);
        Bytes first = poll.ballot(0, YES);
        Vote vote = new Vote(
                2, poll.election().write(Group.unmetered(), first).orElseThrow().tracker(), harness.now());
        poll.cast(first);
        Map<Bytes, Bytes> state = harness.state();

        assertThat(harness.call(harness.account("another relay"), new Cast(poll.id, first)))
                .isEqualTo(2);
        assertReverts(new AlreadyUsed(), () -> poll.vote(0, NO));
        assertReverts(new AlreadyUsed(), () -> poll.cast(poll.maker().sign(CODE, first)));

        assertThat(harness.state()).isEqualTo(state);
        assertThat(harness.query(new VoterOf(poll.id, poll.draft.credential(0))))
                .contains(new Voter(Optional.of(vote), Optional.empty()));
        assertThat(harness.query(new BallotsOf(poll.id, 1))).containsExactly(first);
        assertThat(harness.query(new BallotsOf(poll.id, Integer.MAX_VALUE))).isEmpty();
        poll.close();
        assertThat(poll.cast(first)).isEqualTo(2);
    }

    @Test
    void aBallotThatBreaksTheQuestionsRulesIsRevertedAndLeavesItsCodeUnused() throws Exception {
        Map<List<Integer>, PollFault> faults = Map.of(
                List.of(0, 100, 0), PollFault.CHOICE_PROOF,
                List.of(0, 2, -1), PollFault.CHOICE_PROOF,
                List.of(0, 1, 1), PollFault.OVERALL_PROOF,
                List.of(0, 0, 0), PollFault.OVERALL_PROOF,
                List.of(1, 1, 0), PollFault.BLANK_PROOF);

        faults.forEach((values, fault) ->
                assertReverts(fault, () -> poll.cast(poll.maker().encrypt(CODE, List.of(values)))));
        assertThat(poll.vote(0, YES)).isEqualTo(1);
    }

    @Test
    void answersOfAnotherVoterOrAnotherPollAreReverted() throws Exception {
        Bytes copied = withWord(poll.ballot(1, YES), 0, credential -> poll.draft.credential(0));
        Election own = poll.election();
        Election other = new Election(own.uuid(), Hash.ZERO, own.key(), own.questions());
        Bytes foreign = new BallotEncryptor(other, new Random(2)).createBallot(CODE, List.of(List.of(YES)));

        for (Bytes ballot : List.of(copied, foreign)) {
            assertReverts(PollFault.SIGNATURE, () -> poll.cast(ballot));
            assertReverts(PollFault.CHOICE_PROOF, () -> poll.cast(poll.maker().sign(CODE, ballot)));
        }
    }

    @Test
    void everyWordOfABallotHasOneForm() throws Exception {
        Bytes ballot = poll.ballot(0, YES);
        int firstScalar = 7;
        for (int index = 1; index < firstScalar; index++) {
            Bytes signed = poll.maker().sign(CODE, withWord(ballot, index, PollReverts::outsideGroup));
            assertReverts(PollFault.POINT, () -> poll.cast(signed));
        }
        for (int index = firstScalar; index < ballot.size() / Words.SIZE; index++) {
            Bytes larger = withWord(ballot, index, scalar -> word(new BigInteger(1, scalar.toArray()).add(ORDER)));
            assertReverts(PollFault.SCALAR, () -> poll.cast(larger));
        }
        for (Bytes other :
                List.of(Bytes.EMPTY, ballot.slice(0, ballot.size() - 1), Words.join(List.of(ballot, ballot)))) {
            assertReverts(PollFault.MALFORMED, () -> poll.cast(other));
        }
    }

    @Test
    void onlyListedCredentialsVote() throws Exception {
        Bytes ballot = poll.ballot(0, YES);

        assertReverts(new NotListed(), () -> poll.vote(99, YES));
        assertReverts(new NotListed(), () -> poll.cast(withWord(ballot, 0, credential -> word(BigInteger.ONE))));
        assertReverts(new NotListed(), () -> poll.cast(withWord(ballot, 0, PollReverts::outsideGroup)));
        assertReverts(PollFault.SIGNATURE, () -> poll.cast(poll.maker().sign(PollDraft.code(1), ballot)));
    }

    @Test
    void votingEndsAtTheDeadlineAlsoBeforeTheClose() throws Exception {
        Instant closes = poll.terms.closes();
        harness.advanceTo(closes.minusMillis(2_001));
        assertThat(harness.runDue()).isZero();
        poll.vote(0, YES);
        assertReverts(new TooEarly(closes), () -> poll.send(new Close(poll.id)));
        poll.vote(1, YES);

        assertReverts(new TooLate(closes), () -> poll.vote(2, YES));
        assertThat(harness.runDue()).isEqualTo(1);
        assertReverts(new WrongPhase(Phase.CLOSED), () -> poll.vote(2, YES));
    }

    @Test
    void aStopMovesTheEndAndNeverReopens() throws Exception {
        Instant before = harness.now();
        stop(harness, Duration.ofDays(2));
        assertThat(revertOf(() -> poll.vote(0, YES)).code()).isEqualTo("Stopped");
        harness.advanceTo(poll.terms.closes());
        poll.vote(0, YES);
        Instant moved = poll.head().deadline().at();
        assertThat(moved).isBetween(poll.terms.closes().plus(Duration.ofHours(47)), before.plus(Duration.ofDays(9)));
        assertThat(poll.deadline()).isEqualTo(moved);

        harness.advanceTo(moved);
        stop(harness, Duration.ofDays(1));
        harness.advance(Duration.ofDays(1));

        assertThat(revertOf(() -> poll.vote(1, YES)).code()).isEqualTo("TooLate");
    }

    @Test
    void nothingIsDecryptedEarlyOrBelowTheMinimumTurnout() throws Exception {
        poll.vote(0, YES);
        assertReverts(new WrongPhase(Phase.OPEN), () -> poll.take(1, Step.DECRYPTION));
        assertReverts(new WrongPhase(Phase.OPEN), () -> announce(List.of(1, 2, 3), 0, 1, 0));

        poll.close();

        assertReverts(new WrongPhase(Phase.VOID), () -> poll.take(1, Step.DECRYPTION));
        assertReverts(new WrongPhase(Phase.VOID), poll::close);
    }

    @Test
    void aDecryptionIsOfThisTallyAndThisTrustee() throws Exception {
        voteAndClose();
        Bytes right = poll.decryption(1, 0);
        Bytes oneBallot = Words.join(poll.election()
                .ciphertexts(harness.query(new BallotOf(poll.id, 1)).orElseThrow()));
        List<Bytes> decryptions = List.of(
                poll.decryption(2, 0),
                poll.trustee(1).decrypt(poll.share(1), poll.election(), oneBallot, 0),
                withWord(right, 6, PollReverts::outsideGroup),
                right.slice(0, 6 * Words.SIZE));
        for (Bytes decryption : decryptions) {
            assertReverts(PollFault.DECRYPTION, () -> poll.send(1, new Decrypt(poll.id, 1, decryption)));
        }
        assertReverts(new NotATrustee(), () -> poll.send(1, new Decrypt(poll.id, 5, right)));

        poll.send(1, new Decrypt(poll.id, 1, right));

        assertReverts(new AlreadySent(Step.DECRYPTION), () -> poll.take(1, Step.DECRYPTION));
    }

    @Test
    void aDecryptionThatIsOverheardCannotBeSpoiledAndSentFirst() throws Exception {
        voteAndClose();
        Bytes right = poll.decryption(1, 0);
        Bytes spoiled = withFirstProofForSecondChoice(right);
        Bytes key = poll.trustee(1).verificationKey(poll.share(1));
        assertThat(spoiled).isNotEqualTo(right);
        assertThat(new Decryptions(Group.unmetered(), poll.election(), poll.tally())
                        .isProved(key, spoiled.slice(0, 3 * Decryptions.WORDS * Words.SIZE)))
                .isTrue();

        assertReverts(new NotATrustee(), () -> poll.send(new Decrypt(poll.id, 1, spoiled)));
        assertReverts(new NotATrustee(), () -> poll.send(2, new Decrypt(poll.id, 1, spoiled)));
        assertReverts(PollFault.DECRYPTION, () -> poll.send(1, new Decrypt(poll.id, 1, spoiled)));

        assertThat(poll.count(List.of(1, 2, 3)).trustees()).contains(1);
    }

    /** Needs no secret: a proof hashes neither alpha nor the factor, so it fits any alpha with some factor. */
    private Bytes withFirstProofForSecondChoice(Bytes decryption) throws ContractRevert {
        Group group = Group.unmetered();
        List<Element> tally = Words.elements(group, Words.split(poll.tally())).orElseThrow();
        SigmaProof proof = SigmaProof.read(group, decryption, 1).orElseThrow();
        Element shift = group.multiply(
                group.subtract(tally.get(0), tally.get(2)),
                group.multiply(proof.response(), group.invert(proof.challenge())));
        Element factor = group.add(group.element(Words.at(decryption, 0)).orElseThrow(), shift);
        List<Bytes> words = Words.split(decryption);
        words.set(3, group.encode(factor));
        words.set(4, words.get(1));
        words.set(5, words.get(2));
        return Words.join(words);
    }

    @Test
    void aWrongFactorWithAValidProofDoesNotStopTheCount() throws Exception {
        voteAndClose();
        assertReverts(PollFault.DECRYPTION, () -> poll.send(2, new Decrypt(poll.id, 2, poll.decryption(2, 1))));
        for (int trustee : List.of(1, 3, 4)) {
            poll.take(trustee, Step.DECRYPTION);
        }

        assertReverts(new Awaiting(Step.DECRYPTION), () -> announce(List.of(1, 2, 3), 1, 2, 0));
        announce(List.of(1, 3, 4), 1, 2, 0);

        Result result = poll.head().result().orElseThrow();
        assertThat(result.questions()).containsExactly(new QuestionResult(1, List.of(2, 0), List.of()));
        assertThat(result.trustees()).containsExactly(1, 3, 4);
        assertReverts(new WrongPhase(Phase.COUNTED), () -> announce(List.of(1, 3, 4), 1, 2, 0));
    }

    @Test
    void anAnnouncementNeedsAThresholdOfDifferentTrusteesAndTheirCounts() throws Exception {
        voteAndClose();
        poll.all(Step.DECRYPTION);

        assertReverts(PollFault.TOO_FEW_DECRYPTIONS, () -> announce(List.of(1, 2), 1, 2, 0));
        for (List<Integer> trustees :
                List.of(List.of(1, 1, 2), List.of(3, 2, 1), List.of(0, 1, 2), List.of(1, 2, 3, 4))) {
            assertReverts(PollFault.MALFORMED, () -> announce(trustees, 1, 2, 0));
        }
        assertReverts(new Awaiting(Step.DECRYPTION), () -> announce(List.of(1, 2, 5), 1, 2, 0));
        for (List<Integer> counts : List.of(List.of(1, 0, 2), List.of(1, 2), List.of(1, 2, 0, 0), List.of(1, 3, -1))) {
            assertReverts(PollFault.RESULT, () -> poll.send(new Announce(poll.id, List.of(1, 2, 3), counts)));
        }
    }

    @Test
    void withTwoSeedsOfFourThePollFailsAfterThirtyDays() throws Exception {
        voteAndClose();
        poll.take(1, Step.DECRYPTION);
        poll.take(2, Step.DECRYPTION);
        assertReverts(new Awaiting(Step.DECRYPTION), () -> announce(List.of(1, 2, 3), 1, 2, 0));
        assertThat(poll.deadline()).isEqualTo(poll.terms.closes().plus(Duration.ofDays(30)));

        poll.close();

        assertThat(poll.head().phase()).isEqualTo(Phase.FAILED);
        assertThat(poll.head().result()).isEmpty();
    }
}
