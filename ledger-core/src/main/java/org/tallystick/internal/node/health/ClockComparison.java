package org.tallystick.internal.node.health;

import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.LongStream;
import org.tallystick.api.Metrics.Connection;
import org.tallystick.internal.node.health.Observations.ObservedValidator;
import org.tallystick.internal.node.lifecycle.LedgerClock;

/**
 * Compares clocks with the median of the validators' clocks. Between two middle clocks, the time closest to this node's counts, so a
 * single dishonest validator cannot make another validator's clock appear wrong.
 *
 * @param referenceMillis how far the median is ahead of this node's clock
 */
record ClockComparison(long referenceMillis) {
    /** Skew is rounded to this step, so that jitter does not change the health status. */
    private static final Duration STEP = Duration.ofSeconds(10);

    static ClockComparison of(Observations observed) {
        long[] offsets = observed.validators().stream()
                .flatMapToLong(validator -> validator.connection() == Connection.SELF
                        ? LongStream.of(0)
                        : validator.peer().clockOffsetMillis().stream())
                .toArray();
        if (offsets.length == 0) {
            return new ClockComparison(0);
        }
        Arrays.sort(offsets);
        long lower = offsets[(offsets.length - 1) / 2];
        long upper = offsets[offsets.length / 2];
        return new ClockComparison(Math.max(lower, Math.min(upper, 0)));
    }

    /** How far this node's clock is ahead; empty within the tolerance. */
    Optional<Duration> ownSkew() {
        return skew(0);
    }

    /** How far a peer's clock is ahead; empty within the tolerance, or if it is unknown. */
    Optional<Duration> skewOf(ObservedValidator validator) {
        return validator.peer().clockOffsetMillis().stream().boxed().findAny().flatMap(this::skew);
    }

    private Optional<Duration> skew(long offsetMillis) {
        long ahead = offsetMillis - referenceMillis;
        return Math.abs(ahead) <= LedgerClock.MAX_AHEAD_MS
                ? Optional.empty()
                : Optional.of(STEP.multipliedBy(Math.round(ahead / (double) STEP.toMillis())));
    }
}
