package org.tallystick.contract.staking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.contract.staking.StakedChain.STAKE;
import static org.tallystick.contract.staking.StakedChain.TERMS;
import static org.tallystick.contract.staking.StakedChain.id;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Call;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.contract.staking.StakingRecords.Resume;
import org.tallystick.contract.staking.StakingRecords.Standing;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.model.Validator;

class ElectionRulesTest {
    private static final int GOVERNOR = StakedChain.GOVERNOR;

    private final StakedChain chain = new StakedChain();

    private String propose(Call<?> call) {
        Proposal proposal = Proposal.of(
                chain.config().epoch(), chain.now().plus(Duration.ofDays(1)), List.of(StakedChain.encode(call)));
        return chain.offer(GOVERNOR, new GovernanceContract.Propose(proposal));
    }

    private Change.SetParameters heartbeat(Duration every) {
        return new Change.SetParameters(
                chain.config().parameters().toBuilder().heartbeat(every).build());
    }

    @Test
    void theLargestStakesAreElected() {
        chain.register(4, 2 * STAKE);
        chain.register(5, 2 * STAKE);
        chain.bond(7, 3, STAKE);

        chain.settle();

        assertThat(chain.powers()).isEqualTo(Map.of(0, 1L, 1, 1L, 3, 2L, 4, 2L, 5, 2L));
    }

    @Test
    void aCandidateThatRegistersDuringARoundIsCalledInTheNext() {
        chain.collect(STAKE);
        chain.takeStep();
        chain.register(4, STAKE);
        chain.addBlocks(4);
        chain.closeRound();

        chain.settle();

        assertThat(chain.powers()).containsKey(4);
    }

    @Test
    void epochsAreAnIntervalApartAndNoRoundsAreHeldWhileWaiting() {
        chain.bond(7, 0, STAKE);
        chain.takeStep();
        chain.addBlocks(4);
        chain.closeRound();

        assertThat(chain.config().epoch()).isZero();
        assertThat(chain.step()).isEmpty();

        chain.round();
        assertThat(chain.config().epoch()).isEqualTo(1);
    }

    @Test
    void onlyRoundsMissedInARowSuspendAndNoStakeIsLost() {
        chain.collect(STAKE);
        chain.round(3);
        chain.round(3);
        chain.round();
        assertThat(chain.profile(3).candidate().missedRounds()).isZero();

        chain.collect(STAKE);
        chain.settle(3);
        assertThat(chain.standing(3)).isEqualTo(Standing.SUSPENDED);
        assertThat(chain.powers()).containsOnlyKeys(0, 1, 2);
        assertThat(chain.profile(3).stake()).isEqualTo(Amount.of(STAKE));

        chain.call(3, new Resume());
        chain.round(3);
        assertThat(chain.powers()).as("it must be ready first").containsOnlyKeys(0, 1, 2);
        chain.settle();
        assertThat(chain.powers()).containsOnlyKeys(0, 1, 2, 3);
    }

    @Test
    void anElectionThatWouldLeaveNoQuorumIsPutOff() {
        chain.unbond(0, 0, STAKE);

        chain.round(3);
        assertThat(chain.config().epoch()).isZero();

        chain.settle(3);
        assertThat(chain.powers()).containsOnlyKeys(1, 2);
    }

    @Test
    void theLastValidatorsStayAndSoDoesTheirStake() {
        IntStream.range(0, 4).forEach(founder -> chain.unbond(founder, founder, STAKE));

        chain.settle();
        assertThat(chain.powers()).hasSize(4);
        assertThat(chain.stakes(0).unbonding().get(0).releasedAt()).isEmpty();

        chain.register(4, STAKE);
        chain.settle();
        assertThat(chain.powers()).containsOnlyKeys(4);
        assertThat(chain.stakes(0).unbonding().get(0).releasedAt()).isPresent();
    }

    @Test
    void governorsChangeNeitherValidatorsNorWhatStakeReliesOn() {
        assertThat(propose(new Change.AddValidator(StakedChain.validator(4)))).isEqualTo("StakeElects");
        assertThat(propose(new Change.RemoveValidator(StakedChain.validator(0).key())))
                .isEqualTo("StakeElects");
        assertThat(propose(heartbeat(Duration.ZERO))).isEqualTo("UnfitParameters");
        assertThat(propose(heartbeat(TERMS.maxHeartbeat().plusMillis(1)))).isEqualTo("UnfitParameters");
    }

    @Test
    void aProposalOutlivesElectionsAndItsEpochReleasesNoStake() {
        assertThat(propose(heartbeat(Duration.ofMinutes(1)))).isEqualTo("done");
        Hash proposal = chain.receipt().transactionId();
        chain.bond(7, 0, 2 * STAKE);
        chain.settle();
        chain.unbond(7, 0, STAKE);
        chain.advance(Duration.ofMinutes(10));

        chain.call(7, new GovernanceContract.Execute(id(GOVERNOR), proposal));
        chain.takeStep();

        assertThat(chain.config().epoch()).isEqualTo(2);
        assertThat(chain.config().parameters().heartbeatMs()).isEqualTo(60_000);
        assertThat(chain.powers()).containsEntry(0, 3L);
        assertThat(chain.stakes(7).unbonding().get(0).releasedAt()).isEmpty();
        assertThat(chain.report(chain.evidence(0, 2))).isEqualTo("done");
    }

    @Test
    void afterARecoveryStakeElectsAgainAmongThoseThatAreOnline() {
        chain.collect(STAKE);
        chain.takeStep();

        chain.recover(StakedChain.validator(0), StakedChain.validator(9));
        chain.register(9, STAKE);
        chain.round(2, 3);
        chain.settle(2, 3);

        assertThat(chain.powers()).isEqualTo(Map.of(0, 1L, 1, 1L, 9, 1L));
        assertThat(chain.report(chain.evidence(3, 1))).isEqualTo("NotProven");
        assertThat(chain.report(chain.evidence(3, 0))).isEqualTo("done");
        assertThat(chain.report(chain.evidence(0, 1))).isEqualTo("done");
    }

    @Test
    void newKeysOfARecoveryKeepTheirSeatsUntilAQuorumOfThemHasStake() {
        chain.recover(IntStream.range(5, 9).mapToObj(StakedChain::validator).toArray(Validator[]::new));
        chain.register(4, TERMS.minStake().units());
        chain.settle(0, 1, 2, 3);
        assertThat(chain.powers()).as("a newcomer with the least stake").containsOnlyKeys(5, 6, 7, 8);

        chain.register(5, STAKE);
        chain.register(6, STAKE);
        chain.settle(0, 1, 2, 3);
        assertThat(chain.powers()).as("the first to register").containsOnlyKeys(5, 6, 7, 8);

        chain.register(7, STAKE);
        chain.settle(0, 1, 2, 3);
        assertThat(chain.powers()).isEqualTo(Map.of(4, 1L, 5, 1_000L, 6, 1_000L, 7, 1_000L));
    }

    @Test
    void suspendedValidatorsThatARecoveryBringsBackKeepTheirSeatsUntilTheyResume() {
        chain.collect(STAKE);
        chain.settle(3);
        chain.recover(StakedChain.validator(3));
        chain.round();
        chain.settle();
        assertThat(chain.powers()).containsOnlyKeys(3);

        chain.call(3, new Resume());
        chain.settle();
        assertThat(chain.powers()).containsOnlyKeys(0, 1, 2, 3);
    }

    @Test
    void noCandidateTakesTheNameOfAValidatorThatARecoveryHasNamed() {
        chain.recover(StakedChain.validator(5));

        assertThat(chain.offer(4, chain.registration(4, "v5", STAKE))).isEqualTo("NameTaken");
        assertThat(chain.offer(4, chain.registration(4, "V-5", STAKE))).isEqualTo("NameTaken");
        chain.register(5, STAKE);
    }
}
