package org.tallystick.cli.internal.governance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.contract.staking.StakingRecords.BondedStake;
import org.tallystick.contract.staking.StakingRecords.Stakes;
import org.tallystick.contract.staking.StakingRecords.Unbond;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

class UnbondingTest {
    private final AccountId founder = new AccountId(Hash.ZERO);

    @ParameterizedTest
    @CsvSource({"900, 1000", "450, 500", "1, 2"})
    void afterAConvictionAnAmountIsStillTokensAndNotShares(long amount, long shares) {
        Stakes stakes =
                new Stakes(List.of(new BondedStake(founder, Amount.of(1_000), Amount.of(900), Amount.ZERO)), List.of());
        assertThat(StakeCommand.unbonding(founder, Amount.of(amount), stakes))
                .isEqualTo(new Unbond(founder, Amount.of(shares)));
    }
}
