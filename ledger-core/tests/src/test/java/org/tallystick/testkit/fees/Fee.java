package org.tallystick.testkit.fees;

import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateValue;

/** Takes a percentage of each sale; the settings select the percentage and the version. */
public final class Fee extends RecordContract {
    /** What a release fixes. */
    public record Settings(int version, int percent) {}

    /** Returns the fee. */
    public record Sell(long cents) implements Call<Long> {}

    /** All fees so far. */
    public record Total() implements Query<Long> {}

    /** Announced for each sale. */
    public record Paid(long cents, long fee) implements Event {}

    private final StateValue<Long> total = value("total", Long.class);

    public Fee(Settings settings) {
        super("fee", settings.version(), settings);
        call(Sell.class, (sell, context) -> {
            long fee = sell.cents() * settings.percent() / 100;
            total.set(context, total.get(context).orElse(0L) + fee);
            context.emit(new Paid(sell.cents(), fee));
            return fee;
        });
        query(Total.class, (all, state) -> total.get(state).orElse(0L));
    }
}
