package org.tallystick.benchmarks.soak.hostile;

import java.util.Locale;

/**
 * Scales the attacks to the measured capacity, so that they are equally strong relative to a slow machine and a fast one.
 *
 * @param capacity the peak honest throughput before the attack, in calls per second; must be positive
 * @param strength the user's additional factor
 */
record AttackScale(double capacity, double strength) {
    /** The capacity, in calls per second, of the machine for which the base rates in {@link Attacks} were chosen. */
    private static final int REFERENCE_CAPACITY = 1_600;

    AttackScale {
        if (capacity <= 0) {
            throw new IllegalArgumentException("no call became final while measuring the capacity; increase --seconds");
        }
    }

    /** Returns the multiplier for the base rate of every attack. */
    double factor() {
        return strength * capacity / REFERENCE_CAPACITY;
    }

    /** Returns the factor and its derivation, as one line of output. */
    String describe() {
        return String.format(
                Locale.ROOT,
                "attack scale %.2f = measured capacity %,.0f calls/s / reference %,d calls/s x strength %s",
                factor(),
                capacity,
                REFERENCE_CAPACITY,
                strength);
    }
}
