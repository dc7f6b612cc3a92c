package org.tallystick.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import org.junit.jupiter.api.Test;
import org.tallystick.contract.AmountBelowZero;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.contract.token.TokenContract.BalanceOf;
import org.tallystick.contract.token.TokenContract.Issue;
import org.tallystick.contract.token.TokenContract.Transfer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Several calls in one transaction, and calls that are due, on the bench. */
class BenchBatchTest {
    private final ContractBench bench = new ContractBench(new TokenContract());
    private final AccountId alice = bench.account("alice");

    @Test
    void severalCallsHaveTypedAnswersAndARevertHasItsPlace() throws ContractRevert {
        Issue euros = new Issue("EUR", alice, Amount.of(5));
        Hash asset = bench.callAll(alice, new Issue("USD", alice, Amount.of(1)), euros)
                .of(euros);
        Transfer three = new Transfer(asset, bench.account("bob"), Amount.of(3), Bytes.EMPTY);

        ContractRevert revert = catchThrowableOfType(ContractRevert.class, () -> bench.callAll(alice, three, three));

        assertThat(revert.call()).hasValue(1);
        assertThat(revert.reason()).containsInstanceOf(AmountBelowZero.class);
        assertThat(bench.query(new BalanceOf(asset, alice))).isEqualTo(Amount.of(5));
    }

    @Test
    void withoutAQueryForKeepersTheBenchSaysWhatToDeclare() {
        assertThatThrownBy(bench::runDue).hasMessageContaining("record Due(Instant now)");
    }
}
