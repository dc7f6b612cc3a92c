package org.tallystick.testkit.sim;

import org.tallystick.contract.Call;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateValue;

/** A contract whose versions behave differently on every call, so a node that runs the wrong version diverges immediately. */
public final class SimCounter extends RecordContract {
    /** Adds the version number to a sum, and returns the version. */
    public record Count() implements Call<Integer> {}

    /** Selects the contract version. */
    record Settings(int version) {}

    private final StateValue<Long> sum = value("sum", Long.class);

    SimCounter(Settings settings) {
        super("counter", settings.version(), settings);
        int version = settings.version();
        call(Count.class, (count, context) -> {
            sum.set(context, sum.get(context).orElse(0L) + version);
            return version;
        });
    }
}
