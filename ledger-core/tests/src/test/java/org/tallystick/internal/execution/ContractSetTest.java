package org.tallystick.internal.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.RecordContract;
import org.tallystick.model.AccountId;
import org.tallystick.testkit.ContractTestHarness;
import org.tallystick.testkit.MockVerifier;
import org.tallystick.testkit.NativeHarness;

/** A record belongs to one contract of a ledger, also when contracts have a class in common. */
class ContractSetTest {
    /** What two contracts have in common. */
    abstract static class Purse extends RecordContract {
        record Pay(long amount) implements Call<Void> {}

        record Paid(long amount) implements Event {}

        Purse(String id) {
            super(id, 1);
            voidCall(Pay.class, (pay, context) -> context.emit(new Paid(pay.amount())));
        }
    }

    static final class Mine extends Purse {
        Mine() {
            super("mine");
        }
    }

    static final class Yours extends Purse {
        Yours() {
            super("yours");
        }
    }

    @Test
    void aCallThatTwoContractsTakeIsRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ContractSet.of(List.of(new Mine(), new Yours()), new MockVerifier()))
                .withMessageContaining("contracts mine and yours both have the record");
    }

    @Test
    void aContractHasTheEventsOfTheClassThatItExtends() throws Exception {
        ContractTestHarness harness = NativeHarness.of(new Mine());
        AccountId sender = harness.account("sender");
        harness.call(sender, new Purse.Pay(3));
        assertThat(harness.events()).containsExactly(new Purse.Paid(3));
    }
}
