package org.tallystick.internal.node.staking;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Health;
import org.tallystick.contract.Call;
import org.tallystick.contract.staking.StakedChain;
import org.tallystick.contract.staking.StakingRecords.AnnounceReady;
import org.tallystick.contract.staking.StakingRecords.OpenRound;
import org.tallystick.contract.staking.StakingRecords.Report;
import org.tallystick.contract.staking.StakingRecords.Resume;
import org.tallystick.internal.common.codec.EvidenceCodec;
import org.tallystick.model.Evidence;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.Parameters;
import org.tallystick.spi.consensus.EngineStatus;
import org.tallystick.spi.consensus.EngineStatus.Role;

/** Four founders with the numbers 0 to 3, and what the node of one of them decides. */
class StakingCallPlannerTest {
    private static final long VIEW_TIMEOUT_MS = Parameters.DEFAULT.viewTimeoutMs();

    private StakedChain chain = new StakedChain();
    private final List<Evidence> evidence = new ArrayList<>();
    private Optional<LedgerConfig> configOfEvidence = Optional.of(chain.config());
    private EngineStatus engine = status(Role.VALIDATOR, true);
    private long steadyMs;

    private static EngineStatus status(Role role, boolean votesNext) {
        return new EngineStatus(0, 1, role, false, List.of(), "", 0, votesNext, false);
    }

    private StakingCallPlanner node(int number) {
        return new StakingCallPlanner(StakedChain.validator(number).node(), epoch -> configOfEvidence);
    }

    private Optional<Call<Void>> next(StakingCallPlanner node, int key) {
        StakingCallPlanner.Situation situation = new StakingCallPlanner.Situation(
                chain.state(), chain.nextHeight(), chain.config(), engine, evidence, chain.now(), steadyMs);
        return node.nextCall(situation, StakedChain.validator(key).key());
    }

    private Optional<String> warning(int key) {
        return StakingCallPlanner.warning(
                        chain.state(), StakedChain.validator(key).key())
                .map(Health.Finding::text);
    }

    private void payAFee() {
        chain.bond(5, 0, 1);
    }

    @Test
    void anUnusedLedgerNeedsNoCallAndGivesNoWarning() {
        assertThat(next(node(0), 0)).isEmpty();
        assertThat(warning(0)).isEmpty();
        assertThat(warning(9)).as("no candidate").isEmpty();
    }

    @Test
    void aLaterSeatStepsInOnlyWhenThoseBeforeItHaveNot() {
        payAFee();
        StakingCallPlanner third = node(2);
        assertThat(next(node(0), 0)).contains(new OpenRound(1));
        assertThat(next(third, 2)).isEmpty();
        steadyMs += 2 * VIEW_TIMEOUT_MS - 1;
        assertThat(next(third, 2)).isEmpty();
        steadyMs++;
        assertThat(next(third, 2)).contains(new OpenRound(1));
    }

    @Test
    void aValidatorWithoutARecentBlockDelaysNoOtherSender() {
        chain.setOffline(0);
        chain.addBlocks(4);
        payAFee();
        assertThat(next(node(0), 0)).isEmpty();
        assertThat(next(node(1), 1)).contains(new OpenRound(1));
    }

    @Test
    void aSmallValidatorThatDoesNotVoteIsNotReady() {
        chain = new StakedChain(chain.terms(), 100_000, 1_000);
        payAFee();
        chain.openRound();
        assertThat(next(node(1), 1)).containsInstanceOf(AnnounceReady.class);
        for (Role role : List.of(Role.OBSERVER, Role.CONFIRMING, Role.LOST_JOURNAL)) {
            engine = status(role, true);
            assertThat(next(node(1), 1)).isEmpty();
        }
    }

    @Test
    void aCopyOfAVotingKeyOnAnotherNodeDoesNothing() {
        chain.register(4, 5_000);
        assertThat(next(node(0), 1)).isEmpty();
        assertThat(next(node(7), 0)).isEmpty();
        chain.openRound();
        assertThat(next(node(0), 1)).isEmpty();
        assertThat(next(node(7), 4)).isEmpty();
    }

    @Test
    void aCandidateIsReadyOnlyIfItWouldVoteAndHasNoOtherTask() {
        chain.register(4, 5_000);
        evidence.add(chain.evidence(3, 0));
        engine = status(Role.OBSERVER, true);
        assertThat(next(node(4), 4)).isEmpty();
        chain.openRound();
        assertThat(next(node(4), 4)).containsInstanceOf(AnnounceReady.class);
        engine = status(Role.OBSERVER, false);
        assertThat(next(node(4), 4)).isEmpty();
    }

    @Test
    void evidenceKeepsNoNodeFromAnnouncingAndIsReportedOnce() {
        chain = new StakedChain(chain.terms(), 1_000, 100_000, 100_000, 100_000);
        configOfEvidence = Optional.of(chain.config());
        payAFee();
        chain.openRound();
        evidence.add(chain.evidence(3, 0));
        StakingCallPlanner node = node(0);
        assertThat(next(node, 0)).containsInstanceOf(AnnounceReady.class);
        chain.announce(0);
        assertThat(next(node, 0)).as("those with a recent block go first").isEmpty();
        steadyMs += 3 * VIEW_TIMEOUT_MS;

        assertThat(chain.asNode(0, next(node, 0).orElseThrow())).isEqualTo("done");

        evidence.add(chain.evidence(3, 0));
        assertThat(next(node, 0)).as("the same offence").isEmpty();
    }

    @Test
    void evidenceThatBurnsNothingHidesNoneThatDoes() {
        Evidence convicting = chain.evidence(3, 0);
        evidence.addAll(List.of(chain.evidence(0, 0), chain.evidence(9, 0), convicting));
        assertThat(next(node(0), 0)).contains(new Report(EvidenceCodec.encode(convicting)));
    }

    @Test
    void everNewEvidenceDoesNotPutOffARound() {
        payAFee();
        StakingCallPlanner second = node(1);
        evidence.add(chain.evidence(2, 0));
        assertThat(next(second, 1)).isEmpty();
        evidence.set(0, chain.evidence(3, 0));
        steadyMs += VIEW_TIMEOUT_MS;
        assertThat(next(second, 1)).contains(new OpenRound(1));
    }

    @Test
    void evidenceOfAnEpochThatWasNotKnownIsLookedAtAgain() {
        StakingCallPlanner node = node(0);
        evidence.add(chain.evidence(3, 0));
        configOfEvidence = Optional.empty();
        assertThat(next(node, 0)).isEmpty();
        configOfEvidence = Optional.of(chain.config());
        steadyMs += StakingCallPlanner.REVIEW_MS + 1;
        assertThat(next(node, 0)).containsInstanceOf(Report.class);
    }

    @Test
    void aSuspensionIsAWarningUntilItsOperatorResumes() {
        payAFee();
        chain.settle(3);
        assertThat(warning(3).orElseThrow()).contains("v3 is suspended", "missed", "tallystick stake resume");
        assertThat(warning(2)).isEmpty();
        chain.call(3, new Resume());
        assertThat(warning(3)).isEmpty();
    }

    @Test
    void aConvictionIsAWarning() {
        chain.report(chain.evidence(3, 0));
        assertThat(warning(3).orElseThrow()).contains("v3 is convicted", "conflicting votes", "new keys");
    }
}
