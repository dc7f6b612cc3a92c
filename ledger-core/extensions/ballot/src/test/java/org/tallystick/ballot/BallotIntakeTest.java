package org.tallystick.ballot;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.tallystick.ballot.Relay.Verdict;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.ballot.contract.PollDraft;
import org.tallystick.ballot.contract.PollFixture;
import org.tallystick.ballot.contract.PollRecords.AlreadyUsed;
import org.tallystick.ballot.contract.PollRecords.Cast;
import org.tallystick.ballot.contract.PollRecords.CredentialCancelled;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.TooEarly;
import org.tallystick.ballot.contract.PollRecords.TooLate;
import org.tallystick.ballot.contract.PollRecords.Withdraw;
import org.tallystick.ballot.contract.PollRecords.WrongPhase;
import org.tallystick.ballot.internal.record.HarnessPollQueries;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Payer;
import org.tallystick.contract.Reason;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.members.QuotaRecords.Quota;
import org.tallystick.contract.members.QuotaRecords.QuotaUse;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerException;

/** A new intake for each test, with one open poll on a test harness. Only voter 0 ever reaches the harness. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BallotIntakeTest {
    private static final int CAPACITY = 2;

    private final Queue<Runnable> proofChecks = new ArrayDeque<>();
    private final List<Cast> submitted = new ArrayList<>();
    private PollFixture poll;
    private BallotIntake intake;
    private Instant now;
    private List<QuotaUse> quotas;
    private Function<Cast, CompletableFuture<Optional<Reason>>> ledgerResponse;

    @BeforeAll
    void openAPoll() throws ContractRevert {
        poll = new PollFixture().reach(Phase.OPEN);
    }

    @BeforeEach
    void makeIntake() {
        proofChecks.clear();
        submitted.clear();
        quotas = List.of();
        now = poll.harness.now();
        ledgerResponse = cast -> CompletableFuture.completedFuture(Optional.empty());
        intake = new BallotIntake(
                new HarnessPollQueries(poll.harness),
                () -> now,
                () -> now,
                () -> quotas,
                proofChecks::add,
                CAPACITY,
                cast -> {
                    submitted.add(cast);
                    return ledgerResponse.apply(cast);
                });
    }

    @Test
    void aValidBallotIsSubmittedOnceHoweverOftenItIsSent() throws ContractRevert {
        Bytes ballot = poll.ballot(1, 0);
        CompletableFuture<Verdict> first = intake.cast(poll.id, ballot);
        CompletableFuture<Verdict> again = intake.cast(poll.id, ballot);
        assertThat(intake.cast(poll.id, poll.ballot(1, 1))).isCompletedWithValue(Verdict.BUSY);

        runProofChecks();

        assertThat(List.of(first.join(), again.join())).containsOnly(Verdict.RECORDED);
        assertThat(submitted).containsExactly(new Cast(poll.id, ballot));
    }

    @Test
    void aRecordedBallotIsDistinguishedFromAnotherOfItsCodeAlsoAfterTheEnd() throws ContractRevert {
        Bytes ballot = poll.ballot(0, 0);
        poll.cast(ballot);
        now = poll.deadline();

        assertRejectedCheaply(ballot, Verdict.RECORDED);
        assertRejectedCheaply(poll.ballot(0, 0), Verdict.ALREADY_USED);
    }

    @Test
    void anUnauthenticatedBallotCostsNoProofAndDoesNotPenaliseTheVoter() throws ContractRevert {
        Bytes ballot = poll.ballot(1, 0);
        byte[] otherPoint = ballot.toArray();
        otherPoint[40] ^= 1;
        byte[] hugeScalar = ballot.toArray();
        Arrays.fill(hugeScalar, ballot.size() - 32, ballot.size(), (byte) 0xff);

        for (int round = 0; round <= BallotIntake.MAX_INVALID_BALLOTS; round++) {
            assertRejectedCheaply(Bytes.wrap(otherPoint), Verdict.FALSE_SIGNATURE);
            assertRejectedCheaply(Bytes.wrap(hugeScalar), Verdict.MALFORMED);
        }
        assertRejectedCheaply(Bytes.EMPTY, Verdict.MALFORMED);
        assertRejectedCheaply(ballot.slice(0, ballot.size() - 32), Verdict.MALFORMED);
        assertRejectedCheaply(poll.ballot(99, 0), Verdict.NOT_LISTED);

        assertThat(judged(ballot)).isEqualTo(Verdict.RECORDED);
    }

    @Test
    void aCodeHasFewTriesAtFalseProofsAndNoneReachesTheLedger() throws ContractRevert {
        Bytes twoChoices = poll.maker().encrypt(PollDraft.code(1), List.of(List.of(0, 1, 1)));
        for (int tries = 0; tries < BallotIntake.MAX_INVALID_BALLOTS; tries++) {
            assertThat(judged(twoChoices)).isEqualTo(Verdict.FALSE_PROOF);
        }

        assertRejectedCheaply(twoChoices, Verdict.TOO_MANY_TRIES);
        assertThat(submitted).isEmpty();
        assertThat(judged(poll.ballot(2, 0))).isEqualTo(Verdict.RECORDED);
    }

    @Test
    void anotherOrganisationsPollGetsHalfOfTheBytesOfADay() throws ContractRevert {
        quotas = List.of(use("relay", 0, 0), use("relay", 500, 0)); // the second is the account's own limit
        assertThat(judged(poll.ballot(1, 0))).isEqualTo(Verdict.BUSY);
        assertThat(submitted).isEmpty();
        assertThat(intake.warning().orElseThrow()).contains("half of its quota", poll.terms.organiser());

        now = now.plus(Duration.ofMinutes(2)); // refills a byte
        assertThat(judged(poll.ballot(1, 0))).isEqualTo(Verdict.RECORDED);
    }

    @Test
    void anotherOrganisationsPollGetsHalfOfTheState() throws ContractRevert {
        quotas = List.of(use("relay", 0, 500));
        assertThat(judged(poll.ballot(1, 0))).isEqualTo(Verdict.BUSY);
    }

    @Test
    void aPollOfTheRelaysOrganisationGetsAll() throws ContractRevert {
        quotas = List.of(use(poll.terms.organiser(), 999, 999));
        assertThat(judged(poll.ballot(1, 0))).isEqualTo(Verdict.RECORDED);
    }

    private QuotaUse use(String organisation, long bytes, long state) {
        return new QuotaUse(Payer.of(organisation), new Quota(1_000, 1_000), bytes, state, 0, now);
    }

    @Test
    void ballotsCountFromTheOpeningAndBeforeTheDeadline() throws ContractRevert {
        Bytes ballot = poll.ballot(1, 0);
        now = poll.terms.opens().minusMillis(1);
        assertRejectedCheaply(ballot, Verdict.NOT_OPEN_YET);
        now = poll.deadline();
        assertRejectedCheaply(ballot, Verdict.CLOSED);
        now = now.minusMillis(1);
        assertThat(judged(ballot)).isEqualTo(Verdict.RECORDED);
    }

    @Test
    void aPollWithoutAnElectionTakesNoBallot() throws ContractRevert {
        PollDraft draft = new PollDraft();
        draft.id = "Another2345678";
        PollFixture other = new PollFixture(poll.harness, draft).reach(Phase.PROPOSED);
        assertThat(intake.cast(other.id, Bytes.EMPTY)).isCompletedWithValue(Verdict.NOT_OPEN_YET);
        poll.harness.order(PollFixture.ORGANISER, new Withdraw(other.id));
        assertThat(intake.cast(other.id, Bytes.EMPTY)).isCompletedWithValue(Verdict.CLOSED);
    }

    @Test
    void aRaceThatOneVoterLosesDelaysNoOther() throws ContractRevert {
        Bytes ballot = poll.ballot(1, 0);
        assertThat(judgedAfter(new AlreadyUsed(), ballot)).isEqualTo(Verdict.ALREADY_USED);
        assertThat(judgedAfter(new CredentialCancelled(), ballot)).isEqualTo(Verdict.CANCELLED);
        assertThat(judgedAfter(new TooEarly(now), ballot)).isEqualTo(Verdict.NOT_OPEN_YET);
        assertThat(judgedAfter(new TooLate(now), ballot)).isEqualTo(Verdict.CLOSED);
        assertThat(judgedAfter(new WrongPhase(Phase.VOID), ballot)).isEqualTo(Verdict.CLOSED);
        assertThat(intake.warning()).isEmpty();
    }

    @Test
    void duringAStopOneBallotIsTriedAfterEachPause() throws ContractRevert {
        assertThat(judgedAfter(new AccessContract.Stopped("fault", now), poll.ballot(1, 0)))
                .isEqualTo(Verdict.STOPPED);
        assertRejectedCheaply(poll.ballot(2, 0), Verdict.STOPPED);

        now = now.plus(BallotIntake.BACKOFF);
        ledgerResponse = cast -> CompletableFuture.completedFuture(Optional.empty());
        assertThat(judged(poll.ballot(1, 0))).isEqualTo(Verdict.RECORDED);
    }

    @Test
    void anAccountThatCannotSubmitIsNamedInHealthForAMinute() throws ContractRevert {
        ledgerResponse = cast -> CompletableFuture.failedFuture(new LedgerException("QUOTA_EXCEEDED"));

        assertThat(judged(poll.ballot(1, 0))).isEqualTo(Verdict.BUSY);

        assertThat(intake.warning().orElseThrow()).contains("QUOTA_EXCEEDED");
        now = now.plus(Duration.ofMinutes(1));
        assertThat(intake.warning()).isEmpty();
    }

    @Test
    void theQueueIsBoundedAndClosingCompletesAllEntries() throws ContractRevert {
        List<CompletableFuture<Verdict>> waiting =
                List.of(intake.cast(poll.id, poll.ballot(1, 0)), intake.cast(poll.id, poll.ballot(2, 0)));
        assertThat(intake.cast(poll.id, poll.ballot(3, 0))).isCompletedWithValue(Verdict.BUSY);
        assertThat(waiting).noneMatch(CompletableFuture::isDone);

        intake.close();
        runProofChecks();

        assertThat(waiting).allSatisfy(verdict -> assertThat(verdict).isCompletedWithValue(Verdict.BUSY));
        assertRejectedCheaply(poll.ballot(3, 0), Verdict.BUSY);
        assertThat(submitted).isEmpty();
    }

    @Test
    void anOrganiserThatFillsTheQueueLeavesOthersAPlaceAndTheNextTurn() throws ContractRevert {
        PollDraft draft = new PollDraft();
        draft.id = "Another3456789";
        draft.organiser = "town-2/polls";
        poll.harness.grant(PollFixture.ORGANISER.account(), Poll.ORGANISER, "town-2");
        PollFixture hostile = new PollFixture(poll.harness, draft).reach(Phase.OPEN);
        now = poll.harness.now();
        List<CompletableFuture<Verdict>> flood = new ArrayList<>();
        for (int voter = 0; voter <= CAPACITY; voter++) { // false proofs cost no quota
            Bytes twoChoices = hostile.maker().encrypt(PollDraft.code(voter), List.of(List.of(0, 1, 1)));
            flood.add(intake.cast(hostile.id, twoChoices));
        }
        assertThat(flood.get(CAPACITY)).isCompletedWithValue(Verdict.BUSY);

        CompletableFuture<Verdict> honest = intake.cast(poll.id, poll.ballot(1, 0));
        assertThat(honest).isNotDone();
        proofChecks.remove().run();
        proofChecks.remove().run();

        assertThat(honest).isCompletedWithValue(Verdict.RECORDED);
        runProofChecks();
        assertThat(flood.subList(0, CAPACITY))
                .allSatisfy(verdict -> assertThat(verdict).isCompletedWithValue(Verdict.FALSE_PROOF));
    }

    private void assertRejectedCheaply(Bytes ballot, Verdict expected) {
        assertThat(intake.cast(poll.id, ballot)).isCompletedWithValue(expected);
        assertThat(proofChecks).isEmpty();
    }

    private Verdict judgedAfter(Reason revert, Bytes ballot) {
        ledgerResponse = cast -> CompletableFuture.completedFuture(Optional.of(revert));
        return judged(ballot);
    }

    private Verdict judged(Bytes ballot) {
        CompletableFuture<Verdict> verdict = intake.cast(poll.id, ballot);
        runProofChecks();
        return verdict.getNow(null);
    }

    private void runProofChecks() {
        while (!proofChecks.isEmpty()) {
            proofChecks.remove().run();
        }
    }
}
