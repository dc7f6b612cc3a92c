package org.tallystick.testkit.sim;

import org.tallystick.contract.Call;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateValue;

/** A contract whose versions behave differently on every call, so a node that runs the wrong version diverges immediately. */
public final class SimCounter extends RecordContract {
    /** Adds the version number to a sum, and returns the version. */
    public record Count() implements Call<Integer> {}

    /** The execution limit that a call exceeds. */
    public enum Limit {
        STEPS,
        ALLOCATION,
        DEPTH
    }

    /** Changes the sum, and then exceeds a limit in little real time. */
    public record Exhaust(Limit limit) implements Call<Void> {}

    /** Selects the contract version. */
    public record Settings(int version) {}

    private final StateValue<Long> sum = value("sum", Long.class);

    /** Creates the version that the settings name. */
    public SimCounter(Settings settings) {
        super("counter", settings.version(), settings);
        int version = settings.version();
        call(Count.class, (count, context) -> {
            sum.set(context, sum.get(context).orElse(0L) + version);
            return version;
        });
        voidCall(Exhaust.class, (exhaust, context) -> {
            sum.set(context, 0L);
            exceed(exhaust.limit());
        });
    }

    private static void exceed(Limit limit) {
        if (limit == Limit.DEPTH) {
            exceed(limit);
        }
        byte[] bytes = new byte[limit == Limit.ALLOCATION ? Integer.MAX_VALUE : 100_000];
        for (int i = 0; i < bytes.length; i++) {
            System.arraycopy(bytes, 0, bytes, i, 1); // billed for the whole array
        }
    }
}
