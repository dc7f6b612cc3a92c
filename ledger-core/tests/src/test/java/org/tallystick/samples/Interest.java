package org.tallystick.samples;

import org.tallystick.contract.Call;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateValue;

/** A contract whose cost depends on its state. */
public final class Interest extends RecordContract {
    /** Computes the interest for the days that the previous call has set, and sets those of the next. */
    public record Accrue(int nextDays) implements Call<Long> {}

    private final StateValue<Integer> days = value("days", Integer.class);

    /** Registers the rule. */
    public Interest() {
        super("interest", 1);
        call(Accrue.class, (accrue, context) -> {
            long balance = 1_000_000;
            for (int left = days.get(context).orElse(0); left > 0; left--) {
                balance += balance / 1_000_000;
            }
            days.set(context, accrue.nextDays());
            return balance;
        });
    }
}
