package org.tallystick.consensus.bft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.spi.consensus.ProposedBlock;

/** The rule Backdating, seen by validator 0 of 7, of which two may be faulty. */
class BackdatingTest {
    private static final long HOUR = 3_600_000;

    private final Probe probe = Probe.running(7, 0);
    private final ProposedBlock genesis = probe.ledger.head();

    @ParameterizedTest
    @CsvSource({"20000,true", "20001,false"})
    void aProposalMayBeAsOldAsTheClockSkewAndTheLongestView(long ageMillis, boolean getsVote) {
        propose(1, ageMillis);
        assertThat(hasVotedIn(1)).isEqualTo(getsVote);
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
    void theRuleIsSuspendedOnceMoreThanFProposalsHaveFailed() {
        for (int view = 1; view <= 3; view++) {
            propose(view, HOUR);
            assertThat(hasVotedIn(view)).as("view %d", view).isFalse();
            nullify(view);
        }
        propose(4, HOUR);
        assertThat(hasVotedIn(4)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"3600000,true", "0,false"})
    void theSuspensionEndsWithATimelyBlock(long parentAgeMillis, boolean getsVote) {
        for (int view = 1; view <= 3; view++) {
            propose(view, HOUR);
            nullify(view);
        }
        ProposedBlock parent = propose(4, parentAgeMillis);
        probe.receive(1, probe.certificate(Probe.finalize(4, parent), 1, 2, 3, 4, 5));
        probe.now++;
        ProposedBlock child = probe.block(5, parent, 5);
        probe.now += HOUR;
        probe.receive(5, probe.proposal(5, 4, child));
        assertThat(hasVotedIn(5)).isEqualTo(getsVote);
    }

    @Test
    void viewsThatFailWithoutAProposalDoNotSuspendTheRule() {
        IntStream.rangeClosed(1, 5).forEach(this::nullify);
        propose(6, HOUR);
        assertThat(hasVotedIn(6)).isFalse();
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
