package org.example.counter;

import org.tallystick.contract.Call;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateValue;

/** A contract whose call reads and writes one entry. */
public final class Counter extends RecordContract {
    /** Adds one to the count. */
    public record Increment() implements Call<Void> {}

    private final StateValue<Long> count = value("count", Long.class);

    /** Creates the contract. */
    public Counter() {
        super("counter", 1);
        voidCall(
                Increment.class,
                (call, context) -> count.set(context, count.get(context).orElse(0L) + 1));
    }
}
