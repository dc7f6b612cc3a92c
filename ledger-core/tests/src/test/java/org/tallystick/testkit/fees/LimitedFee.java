package org.tallystick.testkit.fees;

import org.tallystick.contract.Event;
import org.tallystick.contract.Label;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateValue;

/** Version 2 of {@link Fee}, with an event and a reason that the first lacks. */
public final class LimitedFee extends RecordContract {
    /** Comes before each {@link Paid}. */
    public record Checked() implements Event {}

    /** As in version 1. */
    public record Paid(long cents, long fee) implements Event {}

    /** The sale is too large. */
    @Label(in = "en", value = "At most {cents} cents.")
    public record TooMuch(long cents) implements Reason {}

    private final StateValue<Long> total = value("total", Long.class);

    public LimitedFee() {
        super("fee", 2);
        call(Fee.Sell.class, (sell, context) -> {
            require(sell.cents() <= 500, new TooMuch(500));
            context.emit(new Checked());
            context.emit(new Paid(sell.cents(), 0));
            return 0L;
        });
        query(Fee.Total.class, (all, state) -> total.get(state).orElse(0L));
    }
}
