package org.tallystick.support.internal;

import java.util.Random;
import java.util.function.Consumer;

/** Runs a property with many seeds. A failure names its seed, which {@code -Dtallystick.seed} repeats. */
public final class SeededRuns {
    private static final int RUNS = 100;

    private SeededRuns() {}

    public static void check(Consumer<Random> property) {
        long first = Long.getLong("tallystick.seed", new Random().nextLong());
        for (int run = 0; run < RUNS; run++) {
            long seed = first + run;
            try {
                property.accept(new Random(seed));
            } catch (AssertionError | RuntimeException failure) {
                throw new AssertionError("the property fails with seed " + seed, failure);
            }
        }
    }
}
