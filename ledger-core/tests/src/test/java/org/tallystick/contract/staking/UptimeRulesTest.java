package org.tallystick.contract.staking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.contract.staking.StakedChain.STAKE;
import static org.tallystick.contract.staking.StakedChain.TERMS;

import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.staking.StakingRecords.Claim;
import org.tallystick.contract.staking.StakingRecords.CloseRound;
import org.tallystick.contract.staking.StakingRecords.OpenRound;
import org.tallystick.contract.staking.StakingRecords.Overview;
import org.tallystick.contract.staking.StakingRecords.Standing;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Economy;
import org.tallystick.testkit.ContractTestHarness;

class UptimeRulesTest {
    private StakedChain chain = new StakedChain();

    /** Validator 3 has one percent of the power, so its turn interval is 200 blocks. */
    private static StakedChain withSmallValidator() {
        return new StakedChain(TERMS, 33 * STAKE, 33 * STAKE, 33 * STAKE, STAKE);
    }

    /** Distributes fees in a round with the given number of extra blocks. Validator 3 sends every call that it can. */
    private void round(long fees, int blocks) {
        chain.collect(fees);
        chain.openRound();
        chain.announce(3);
        chain.addBlocks(blocks);
        chain.closeRound();
    }

    private long burned() {
        return chain.query(new Overview()).token().burned().units();
    }

    @Test
    void aSmallValidatorThatOnlySendsCallsEarnsNothingAndIsSuspended() {
        chain = withSmallValidator();
        chain.setOffline(3);

        for (int i = 0; i < UptimeRules.TOLERATED_TURNS + TERMS.maxMissedRounds(); i++) {
            assertThat(chain.standing(3)).isEqualTo(Standing.GOOD);
            round(100, 200);
        }

        assertThat(chain.standing(3)).isEqualTo(Standing.SUSPENDED);
        assertThat(chain.profile(3).earned()).isEqualTo(Amount.ZERO);
        assertThat(chain.powers()).containsOnlyKeys(0, 1, 2);
        assertThat(burned()).isEqualTo(5);
    }

    @Test
    void aSmallValidatorEarnsInFullThoughMostRoundsGiveItNoTurn() {
        chain = withSmallValidator();
        round(100, 0);
        assertThat(chain.profile(3).withheld()).isEqualTo(Amount.of(1));

        for (int i = 1; i < 30; i++) {
            round(100, 10);
            assertThat(chain.profile(3).candidate().missedRounds()).isZero();
        }

        assertThat(chain.profile(3).earned()).isEqualTo(Amount.of(30));
        assertThat(burned()).isZero();
    }

    @Test
    void aSmallValidatorGainsPowerWithoutWaitingForATurnOnlyIfItIsReady() {
        chain = withSmallValidator();
        chain.bond(7, 3, 32 * STAKE);
        chain.round(3);
        assertThat(chain.powers()).containsEntry(0, 33L);

        chain.setOffline(3);
        round(100, 0);

        assertThat(chain.powers().values()).containsOnly(1L);
    }

    @Test
    void twoMissedTurnsOnlyDelayTheReward() {
        chain.setOffline(3);
        round(400, 11);
        assertThat(chain.profile(3).withheld()).isEqualTo(Amount.of(100));

        chain.settle();

        assertThat(chain.profile(3).earned()).isEqualTo(Amount.of(100));
        assertThat(chain.profile(3).withheld()).isEqualTo(Amount.ZERO);
        assertThat(burned()).isZero();
    }

    @Test
    void anOldBlockEarnsNothingOnceATurnHasPassed() {
        round(400, 4);
        chain.setOffline(3);

        round(400, 4);
        chain.settle(3);

        assertThat(chain.profile(3).earned()).isEqualTo(Amount.of(100));
        assertThat(burned()).isEqualTo(100);
    }

    @Test
    void epochsThatEndBeforeAValidatorsTurnDoNotCountAgainstIt() {
        chain = withSmallValidator();
        chain.setOffline(3);

        for (int i = 0; i < 16; i++) {
            chain.bond(7, 0, 1);
            round(1_000, 50);
        }

        assertThat(chain.config().epoch()).isEqualTo(8);
        assertThat(chain.profile(3).candidate().missedRounds()).isZero();
        assertThat(burned()).isZero();
    }

    @Test
    void leavingBeforeTheFirstBlockForfeitsTheWithheldRewardsAndLeavesNoRow() {
        chain = withSmallValidator();
        chain.setOffline(3);
        chain.unbond(3, 3, STAKE);

        round(100, 0);
        chain.settle();

        assertThat(burned()).isEqualTo(1);
        assertThat(chain.contract()
                        .tables()
                        .downtimes()
                        .entries(chain.staking())
                        .first(1))
                .isEmpty();
    }

    @Test
    void inTheTestHarnessEveryValidatorEarns() throws ContractRevert {
        AccountId payer = new ContractTestHarness().account("payer");
        Economy economy = Economy.of("STAKE", Map.of(payer, StakedChain.BALANCE))
                .withStaking(TERMS, chain.genesis.staking().orElseThrow().initialStakes());
        ContractTestHarness harness =
                new ContractTestHarness(StakedChain.genesis(TERMS, Instant.EPOCH, STAKE, STAKE, STAKE, STAKE)
                        .economy(economy)
                        .build());

        harness.call(harness.account("payer"), new Claim(StakedChain.id(0)));
        harness.call(payer, new OpenRound(1));
        harness.advance(TERMS.round());
        harness.call(payer, new CloseRound(1));

        assertThat(harness.query(new Overview()).candidates())
                .hasSize(4)
                .noneMatch(profile -> profile.earned().isZero());
    }
}
