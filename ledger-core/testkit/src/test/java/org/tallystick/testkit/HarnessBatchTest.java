package org.tallystick.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.api.CallBatch;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateValue;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.contract.token.TokenContract.BalanceOf;
import org.tallystick.contract.token.TokenContract.InsufficientBalance;
import org.tallystick.contract.token.TokenContract.Issue;
import org.tallystick.contract.token.TokenContract.Transfer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Tests batches and scheduled calls in the test harness. */
class HarnessBatchTest {
    private final ContractTestHarness harness = new ContractTestHarness(new TokenContract());
    private final AccountId alice = harness.account("alice");

    @Test
    void aBatchHasTypedResultsAndARevertHasItsIndex() throws ContractRevert {
        Issue euros = new Issue("EUR", alice, Amount.of(5));
        Hash asset = harness.call(alice, CallBatch.of(new Issue("USD", alice, Amount.of(1)), euros))
                .of(euros);
        Transfer three = new Transfer(asset, harness.account("bob"), Amount.of(3), Bytes.EMPTY);

        ContractRevert revert =
                catchThrowableOfType(ContractRevert.class, () -> harness.call(alice, CallBatch.of(three, three)));

        assertThat(revert.call()).hasValue(1);
        assertThat(revert.reason()).containsInstanceOf(InsufficientBalance.class);
        assertThat(harness.query(new BalanceOf(asset, alice))).isEqualTo(Amount.of(5));
    }

    /** Rings once, years after the harness's start time. */
    public static final class Alarm extends RecordContract {
        static final Instant TIME = Instant.ofEpochSecond(2_000_000_000);

        public record Ring() implements Call<Void> {}

        public record Due(Instant now) implements Query<Optional<Ring>> {}

        private final StateValue<Boolean> hasRung = value("rung", Boolean.class);

        public Alarm() {
            super("alarm", 1);
            voidCall(Ring.class, (ring, context) -> hasRung.set(context, true));
            query(
                    Due.class,
                    (due, state) ->
                            due.now().isBefore(TIME) || hasRung.get(state).isPresent()
                                    ? Optional.empty()
                                    : Optional.of(new Ring()));
        }
    }

    @Test
    void dueCallsAreMadeOnALedgerWithMembersToo() throws ContractRevert {
        ContractTestHarness closed = new ContractTestHarness(new Alarm());
        closed.admit(closed.account("alice"), "town");
        closed.advanceTo(Alarm.TIME.minusMillis(1));
        assertThat(closed.runDue()).isZero();

        closed.advanceTo(Alarm.TIME);

        assertThat(closed.runDue()).isOne();
        assertThat(closed.runDue()).isZero();
    }

    @Test
    void theTimeStartsWhereTheGuideSaysAndDoesNotGoBack() {
        assertThat(harness.now()).isEqualTo("2023-11-14T22:13:21Z");
        assertThatThrownBy(() -> harness.advanceTo(Instant.EPOCH)).hasMessageContaining("cannot go back");
    }

    @Test
    void withoutADueQueryTheHarnessReportsWhatToDeclare() {
        assertThatThrownBy(harness::runDue).hasMessageContaining("record Due(Instant now)");
    }
}
