package org.tallystick.consensus.bft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.spi.consensus.CheckResult;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.ProposedBlock;

/** The rules Backdating and Slow clock, seen by validator 0 of 7, of which two may be faulty. */
class BackdatingTest {
    private static final long MINUTE = 60_000;
    private static final long HOUR = 60 * MINUTE;

    private final Probe probe = Probe.running(7, 0);
    private final ProposedBlock genesis = probe.ledger.head();

    @ParameterizedTest
    @CsvSource({"20000,true", "20001,false"})
    void aProposalMayBeAsOldAsTheClockSkewAndTheLongestView(long ageMillis, boolean getsVote) {
        propose(1, ageMillis);
        assertThat(hasVotedIn(1)).isEqualTo(getsVote);
    }

    @ParameterizedTest
    @CsvSource({"20000,true", "20001,false"})
    void aProposalAgesUntilItsViewBegins(long waitMillis, boolean getsVote) {
        propose(2, 0);
        probe.now += waitMillis;
        nullify(1);
        assertThat(hasVotedIn(2)).isEqualTo(getsVote);
    }

    @ParameterizedTest
    @CsvSource({"20000,true", "20001,false"})
    void aProposalAgesUntilItsParentIsJustified(long waitMillis, boolean getsVote) {
        nullify(2);
        propose(3, 0);
        probe.now += waitMillis;
        nullify(1);
        assertThat(hasVotedIn(3)).isEqualTo(getsVote);
    }

    @ParameterizedTest
    @CsvSource({"20000,true", "20001,false"})
    void aProposalAgesUntilTheStartIsConfirmed(long waitMillis, boolean getsVote) {
        probe.start();
        propose(1, 0);
        probe.now += waitMillis;
        probe.confirmStart();
        assertThat(hasVotedIn(1)).isEqualTo(getsVote);
    }

    @ParameterizedTest
    @CsvSource({"20000,true", "20001,false"})
    void aProposalAgesUntilItsSignatureIsVerified(long waitMillis, boolean getsVote) {
        probe.autoVerify = false;
        propose(1, 0);
        probe.now += waitMillis;
        probe.effects(Effect.Verify.class).forEach(verify -> probe.handle(probe.respond(verify)));
        assertThat(hasVotedIn(1)).isEqualTo(getsVote);
    }

    @Test
    void aBlockAgesUntilItsLeaderProposesItAgain() {
        ProposedBlock block = propose(1, 0);
        IntStream.rangeClosed(1, 7).forEach(this::nullify);
        probe.now += HOUR;
        probe.receive(1, probe.proposal(8, 0, block));
        assertThat(hasVotedIn(8)).isFalse();
    }

    @Test
    void proposalsThatAgedWhileWaitingSayNothingAboutTheirLeadersClocks() {
        propose(2, 0);
        propose(3, 0);
        probe.now += HOUR;
        IntStream.rangeClosed(1, 3).forEach(this::nullify);
        propose(4, HOUR);
        assertThat(probe.votes(VoteKind.NOTARIZE)).isEmpty();
    }

    @Test
    void anEarlyProposalIsJudgedByTheOtherClocksIfTheLocalOneIsAhead() {
        for (int view = 1; view <= 3; view++) {
            propose(view, HOUR);
            nullify(view);
        }
        propose(5, HOUR);
        probe.now += 5_000;
        nullify(4);
        assertThat(hasVotedIn(5)).isTrue();
    }

    @Test
    void aRefusedProposalIsNotCheckedAgain() {
        propose(2, 0);
        probe.now += HOUR;
        nullify(1);
        probe.effects.clear();
        probe.work(9);
        assertThat(probe.effects(Effect.Check.class)).isEmpty();
    }

    @Test
    void theViewOfABackdatedProposalTimesOut() {
        propose(1, HOUR);
        probe.fire(Timers.VIEW);
        assertThat(probe.votes(VoteKind.NULLIFY)).hasSize(1);
    }

    @Test
    void theNextLeaderAdvancesLedgerTimeWithAnEmptyBlock() {
        IntStream.rangeClosed(1, 5).forEach(this::nullify);
        propose(6, HOUR);
        nullify(6);
        assertThat(probe.items(BftProposal.class)).singleElement().satisfies(proposal -> {
            assertThat(proposal.block().header().transactionCount()).isZero();
            assertThat(proposal.block().header().timestamp()).isEqualTo(probe.now);
        });
    }

    @Test
    void anHonestVoteOverridesTheLocalClock() {
        ProposedBlock block = propose(1, HOUR);
        probe.receive(2, probe.vote(2, Probe.notarize(1, block)));
        assertThat(hasVotedIn(1)).isFalse();
        probe.receive(3, probe.vote(3, Probe.notarize(1, block)));
        assertThat(hasVotedIn(1)).isTrue();
    }

    @Test
    void oldProposalsOfMoreThanFLeadersOverrideTheLocalClock() {
        for (int view = 1; view <= 2; view++) {
            propose(view, HOUR);
            assertThat(hasVotedIn(view)).as("view %d", view).isFalse();
            nullify(view);
        }
        propose(3, HOUR);
        assertThat(hasVotedIn(3)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"0,3600000,false", "60000,80000,true", "60000,80001,false"})
    void failedProposalsExcuseOnlyTheirOwnAge(long failedAgeMillis, long ageMillis, boolean getsVote) {
        for (int view = 1; view <= 3; view++) {
            propose(view, failedAgeMillis);
            nullify(view);
        }
        propose(4, ageMillis);
        assertThat(hasVotedIn(4)).isEqualTo(getsVote);
    }

    @Test
    void anOldParentDoesNotExcuseAnOlderChild() {
        for (int view = 1; view <= 3; view++) {
            propose(view, MINUTE);
            nullify(view);
        }
        ProposedBlock parent = propose(4, MINUTE);
        probe.receive(1, probe.certificate(Probe.finalize(4, parent), 1, 2, 3, 4, 5));
        probe.now++;
        ProposedBlock child = probe.block(5, parent, 5);
        probe.now += HOUR;
        probe.receive(5, probe.proposal(5, 4, child));
        assertThat(hasVotedIn(5)).isFalse();
    }

    @Test
    void onlyTheLatestProposalOfALeaderCounts() {
        propose(1, HOUR);
        nullify(1);
        propose(2, HOUR);
        IntStream.rangeClosed(2, 7).forEach(this::nullify);
        propose(8, 0);
        IntStream.rangeClosed(8, 9).forEach(this::nullify);
        propose(10, HOUR);
        assertThat(hasVotedIn(10)).isFalse();
    }

    @Test
    void viewsThatFailWithoutAProposalExcuseNothing() {
        IntStream.rangeClosed(1, 5).forEach(this::nullify);
        propose(6, HOUR);
        assertThat(hasVotedIn(6)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"7,3,true", "7,2,false", "5,3,false"})
    void aBlockFromTheFutureNeedsHonestSupportAndAFailedViewPerValidator(int failed, int votes, boolean getsVote) {
        IntStream.rangeClosed(1, failed).forEach(this::nullify);
        int view = failed + 1;
        ProposedBlock block = propose(view, -HOUR);
        IntStream.range(2, votes + 1).forEach(i -> probe.receive(i, probe.vote(i, Probe.notarize(view, block))));
        assertThat(hasVotedIn(view)).isEqualTo(getsVote);
    }

    @Test
    void oneFastClockOfThreeCannotAdvanceLedgerTime() {
        Probe small = Probe.running(3, 0);
        IntStream.rangeClosed(1, 3)
                .forEach(view -> small.receive(1, small.certificate(Subject.nullify(view), 0, 1, 2)));
        ProposedBlock block = small.block(4, small.ledger.head(), 4);
        small.now -= HOUR;
        small.receive(1, small.proposal(4, 0, block));
        assertThat(small.status().view()).isEqualTo(4);
        assertThat(small.votes(VoteKind.NOTARIZE)).isEmpty();
    }

    @Test
    void honestSupportDoesNotReplaceExecution() {
        IntStream.rangeClosed(1, 7).forEach(this::nullify);
        probe.autoCheck = false;
        ProposedBlock block = propose(8, 0);
        probe.handle(new EngineEvent.Checked(block.hash(), new CheckResult.UnknownParent()));
        IntStream.of(2, 3).forEach(i -> probe.receive(i, probe.vote(i, Probe.notarize(8, block))));
        assertThat(hasVotedIn(8)).isFalse();
    }

    @Test
    void aLeaderCountsOnceHoweverOftenItsProposalsFail() {
        for (int view = 1; view <= 22; view++) {
            if (view % 7 == 1) {
                propose(view, HOUR);
                assertThat(hasVotedIn(view)).as("view %d", view).isFalse();
            }
            nullify(view);
        }
    }

    private ProposedBlock propose(int view, long ageMillis) {
        ProposedBlock block = probe.block(view, genesis, view);
        probe.now += ageMillis;
        probe.receive(view % 7, probe.proposal(view, 0, block));
        return block;
    }

    private void nullify(int view) {
        probe.receive(1, probe.certificate(Subject.nullify(view), 1, 2, 3, 4, 5));
    }

    private boolean hasVotedIn(int view) {
        return probe.votes(VoteKind.NOTARIZE).stream()
                .anyMatch(vote -> vote.subject().view() == view);
    }
}
