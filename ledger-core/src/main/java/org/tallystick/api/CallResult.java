package org.tallystick.api;

import java.util.List;
import org.tallystick.contract.Event;
import org.tallystick.model.Outcome;
import org.tallystick.model.Receipt;

/**
 * A call that is final and has succeeded: its return value, events and receipt. Immutable.
 *
 * @param <R> the call's return type
 */
public final class CallResult<R> {
    private final CallOutcome<R> outcome;

    CallResult(CallOutcome<R> outcome) {
        this.outcome = outcome;
    }

    /**
     * Returns the contract's return value; null for a {@code Call<Void>}.
     *
     * @throws org.tallystick.model.LedgerException if this application's classes cannot decode it. The call has still succeeded.
     */
    public R value() {
        return outcome.resultOrThrow();
    }

    /**
     * Whether an earlier call with the same {@linkplain AccountClient#withIdempotencyKey idempotency key} had already succeeded. The
     * value is then that call's, and there are no events.
     */
    public boolean isRepeat() {
        return receipt().outcome() instanceof Outcome.Repeated;
    }

    /** Returns the receipt, which has the transaction id, the block height and the fee. */
    public Receipt receipt() {
        return outcome.receiptOrThrow();
    }

    /** Returns, in order, the emitted events for which this application has record classes. */
    public List<Event> events() {
        return outcome.events();
    }

    /** Returns this call as an outcome, for code that also handles unsuccessful calls. */
    public CallOutcome<R> outcome() {
        return outcome;
    }

    @Override
    public String toString() {
        return outcome.toString();
    }
}
