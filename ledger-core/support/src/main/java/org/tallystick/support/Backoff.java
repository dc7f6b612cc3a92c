package org.tallystick.support;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Capped exponential backoff: the delay doubles with each consecutive failure, up to a maximum. The caller counts the failures.
 *
 * @param initial the delay after the first failure; not negative. It is capped like any other delay
 * @param max the longest delay; not negative, and at most 292 years
 */
@Experimental
public record Backoff(Duration initial, Duration max) {
    private static final Duration LONGEST = Duration.ofNanos(Long.MAX_VALUE);

    /**
     * Validates the delays.
     *
     * @throws IllegalArgumentException if one is out of range
     */
    public Backoff {
        if (initial.isNegative() || max.isNegative() || max.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException(
                    "backoff delays must be from zero to 292 years, not " + initial + " and " + max);
        }
        initial = initial.compareTo(max) < 0 ? initial : max;
    }

    /** Returns a backoff whose delay does not grow. */
    public static Backoff fixed(Duration delay) {
        return new Backoff(delay, delay);
    }

    /** Returns the delay after a number of consecutive failures; zero if that number is not positive. */
    public Duration delay(int failures) {
        if (failures <= 0) {
            return Duration.ZERO;
        }
        int doublings = Math.min(failures - 1, Long.SIZE - 1);
        long initialNanos = initial.toNanos();
        return initialNanos > max.toNanos() >> doublings ? max : Duration.ofNanos(initialNanos << doublings);
    }

    /** Returns between half and all of {@link #delay}, so that clients which failed together do not retry together. */
    public Duration jitteredDelay(int failures, RandomGenerator random) {
        return Duration.ofNanos((long) (delay(failures).toNanos() * (0.5 + 0.5 * random.nextDouble())));
    }
}
