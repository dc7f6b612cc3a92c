package org.tallystick.contract.staking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.contract.staking.StakedChain.STAKE;
import static org.tallystick.contract.staking.StakedChain.TERMS;
import static org.tallystick.contract.staking.StakedChain.id;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.staking.StakingRecords.Bond;
import org.tallystick.contract.staking.StakingRecords.Unbond;
import org.tallystick.contract.staking.StakingRecords.Withdraw;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.Amount;

class StakeRulesTest {
    private static final int DELEGATOR = 7;

    private final StakedChain chain = new StakedChain();

    private Optional<Instant> release() {
        return chain.stakes(DELEGATOR).unbonding().get(0).releasedAt();
    }

    @Test
    void stakeWaitsTheWholeDelayAfterItLastCarriedPower() {
        chain.bond(DELEGATOR, 0, STAKE);
        chain.settle();
        chain.unbond(DELEGATOR, 0, STAKE);

        chain.advance(TERMS.unbonding().multipliedBy(2));
        assertThat(chain.powers()).containsEntry(0, 2L);
        assertThat(release()).isEmpty();
        assertThat(chain.offer(DELEGATOR, new Withdraw(id(0)))).isEqualTo("NothingReleased");

        chain.round();
        Instant lastPower = chain.now();
        chain.takeStep();
        assertThat(chain.powers()).containsEntry(0, 1L);
        assertThat(release().orElseThrow()).isAfterOrEqualTo(lastPower.plus(TERMS.unbonding()));

        chain.advance(Duration.between(chain.now(), release().orElseThrow()).minusMillis(2));
        assertThat(chain.offer(DELEGATOR, new Withdraw(id(0)))).isEqualTo("NothingReleased");
        assertThat(chain.payout(DELEGATOR, new Withdraw(id(0)))).isEqualTo(STAKE);
        assertThat(chain.stakes(DELEGATOR).unbonding()).isEmpty();
    }

    @Test
    void stakeThatAnotherReplacesStillEndsItsEra() {
        chain.bond(DELEGATOR, 0, STAKE);
        chain.settle();

        chain.unbond(DELEGATOR, 0, STAKE);
        chain.bond(8, 0, STAKE);
        chain.settle();

        assertThat(release()).isPresent();
    }

    @Test
    void stakeOfACandidateWithoutASeatWaitsOnlyForTheDelay() {
        chain.register(4, STAKE);
        chain.bond(DELEGATOR, 4, 5);
        chain.unbond(DELEGATOR, 4, 5);

        assertThat(release()).contains(chain.now().plus(TERMS.unbonding()));
    }

    @Test
    void stakeIsReleasedAlsoAfterItsEraIsForgotten() {
        chain.bond(DELEGATOR, 0, STAKE);
        chain.unbond(DELEGATOR, 0, STAKE);
        for (int i = 0; i < 4; i++) {
            chain.bond(8, 1, 1_000);
            chain.settle();
            chain.advance(TERMS.unbonding());
        }

        assertThat(chain.contract().tables().eras().entries(chain.staking()).first(10))
                .hasSize(2);
        assertThat(chain.payout(DELEGATOR, new Withdraw(id(0)))).isEqualTo(STAKE);
    }

    @Test
    void noneBondsOrUnbondsWhatItDoesNotHave() {
        chain.bond(DELEGATOR, 0, 5);

        assertThat(chain.offer(DELEGATOR, new Unbond(id(0), Amount.of(6)))).isEqualTo("TooFewShares");
        assertThat(chain.offer(8, new Unbond(id(0), Amount.of(1)))).isEqualTo("TooFewShares");
        assertThat(chain.offer(8, new Bond(id(0), StakedChain.BALANCE))).isEqualTo("AmountBelowZero");
        assertThat(chain.offer(8, new Bond(id(9), Amount.of(1)))).isEqualTo("UnknownCandidate");
    }

    @Test
    void aGiftToTheContractTakesNothingFromALaterDelegator() {
        chain.register(4, STAKE);
        chain.unbond(4, 4, STAKE - 1);
        chain.call(4, new TokenContract.Transfer(chain.asset, StakingContract.ACCOUNT, Amount.of(100 * STAKE)));

        chain.bond(DELEGATOR, 4, 7);

        assertThat(chain.stakes(DELEGATOR).bonded().get(0).amount()).isEqualTo(Amount.of(7));
    }
}
