package org.tallystick.testkit.sim.conform;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The source of one attack's faults. Each has a key, such as {@code partition in view 3}, and is drawn from the seed and that key
 * alone. So disabling one fault leaves the others as they are, which is what shrinking needs. Not thread-safe.
 */
final class AttackFaults {

    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    private final long seed;
    private final Predicate<String> isEnabled;
    private final Map<String, String> injected = new LinkedHashMap<>();

    AttackFaults(long seed, Predicate<String> isEnabled) {
        this.seed = seed;
        this.isEnabled = isEnabled;
    }

    /** Returns a new generator, which depends only on the seed and the key. */
    RandomGenerator random(String key) {
        return new SplittableRandom(new SplittableRandom(seed).nextLong() + MULTIPLIER * (MULTIPLIER * key.hashCode()));
    }

    /** Returns whether a fault is enabled, and if so records that it has taken effect. */
    boolean inject(String key, Supplier<String> description) {
        if (!isEnabled.test(key)) {
            return false;
        }
        injected.computeIfAbsent(key, unused -> description.get());
        return true;
    }

    /** Returns the descriptions of the faults that have taken effect, by key and in order. */
    Map<String, String> injected() {
        return injected;
    }
}
