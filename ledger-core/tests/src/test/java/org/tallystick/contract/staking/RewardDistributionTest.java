package org.tallystick.contract.staking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.contract.staking.StakedChain.STAKE;
import static org.tallystick.contract.staking.StakedChain.TERMS;
import static org.tallystick.contract.staking.StakedChain.id;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.staking.StakingRecords.Claim;
import org.tallystick.contract.staking.StakingRecords.Overview;
import org.tallystick.contract.staking.StakingRecords.TokenFigures;
import org.tallystick.contract.staking.StakingRecords.Unbond;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.Amount;

class RewardDistributionTest {
    private final StakedChain chain = new StakedChain();

    private void share(long fees, Integer... absent) {
        chain.collect(fees);
        chain.round(absent);
    }

    @Test
    void theOperatorTakesItsCommissionAndTheSharesTheRest() {
        chain.bond(7, 0, 3 * STAKE);

        share(16_000_000);

        assertThat(chain.profile(0).earned()).isEqualTo(Amount.of(4_000_000));
        assertThat(chain.payout(7, new Claim(id(0)))).isBetween(2_699_999L, 2_700_000L);
        assertThat(chain.payout(0, new Claim(id(0)))).isBetween(1_299_999L, 1_300_000L);
        assertThat(chain.payout(7, new Claim(id(0)))).isZero();
    }

    @Test
    void sharesEarnNothingFromBeforeTheyWereBondedOrAfterTheyLeft() {
        chain.bond(7, 0, STAKE);
        share(8_000_000);
        long earned = chain.payout(7, new Unbond(id(0), Amount.of(STAKE)));
        chain.bond(8, 0, STAKE);
        assertThat(chain.payout(8, new Claim(id(0)))).isZero();

        share(8_000_000);

        assertThat(earned).isBetween(899_999L, 900_000L);
        assertThat(chain.payout(7, new Claim(id(0)))).isZero();
    }

    @Test
    void noneEarnsMoreWhenAnotherIsKeptFromProposing() {
        share(4_000_003, 3);

        assertThat(chain.profile(0).earned()).isEqualTo(Amount.of(1_000_000));
        assertThat(chain.profile(3).earned()).isEqualTo(Amount.ZERO);
        TokenFigures token = chain.query(new Overview()).token();
        assertThat(token.burned()).isEqualTo(Amount.of(1_000_000));
        assertThat(token.collected()).as("what could not be divided").isEqualTo(Amount.of(3));
    }

    @Test
    @Tag("slow")
    void hugeRewardsOnOneShareDoNotOverflow() {
        StakedChain alone = new StakedChain(TERMS, STAKE);
        alone.unbond(0, 0, STAKE - 1);
        long fees = StakedChain.BALANCE.units() / 2;
        for (int i = 0; i < 300; i++) {
            alone.collect(fees);
            alone.round();
            assertThat(alone.payout(0, new Claim(id(0)))).isEqualTo(fees);
            alone.call(0, new TokenContract.Transfer(alone.asset, id(StakedChain.GOVERNOR), Amount.of(fees)));
        }
    }

    @Test
    void closingARoundCostsTheSameWithMoreDelegators() {
        share(STAKE);
        share(STAKE);
        long withNone = chain.receipt().resourcesUsed();
        for (int delegator = 4; delegator < 10; delegator++) {
            chain.bond(delegator, 0, 1);
        }
        chain.settle();

        share(STAKE);

        assertThat(chain.receipt().resourcesUsed()).isBetween(withNone - 10, withNone + 10);
    }
}
