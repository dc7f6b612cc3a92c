package org.tallystick.contract.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import org.junit.jupiter.api.Test;
import org.tallystick.contract.AmountBelowZero;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.RecordContract;
import org.tallystick.model.Amount;
import org.tallystick.testkit.ContractTestHarness;
import org.tallystick.testkit.NativeHarness;

/** An amount that cannot be reverts the call, also where it came from another contract. */
class AmountsTest {
    /** Has no amount in its own records. */
    public static final class Spender extends RecordContract {
        /** Takes units from five. */
        public record Spend(long units) implements Call<Long> {}

        /** The rule. */
        public Spender() {
            super("spender", 1);
            call(
                    Spend.class,
                    (spend, context) ->
                            Amount.of(5).minus(Amount.of(spend.units())).units());
        }
    }

    @Test
    void anAmountBelowZeroRevertsTheCall() {
        ContractTestHarness harness = NativeHarness.of(new Spender());
        assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(() -> harness.call(harness.account("sender"), new Spender.Spend(6)))
                .satisfies(revert ->
                        assertThat(revert.reason()).contains(new AmountBelowZero(Amount.of(5), Amount.of(6))));
    }
}
