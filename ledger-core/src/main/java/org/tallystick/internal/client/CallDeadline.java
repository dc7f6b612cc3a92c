package org.tallystick.internal.client;

import java.util.concurrent.TimeUnit;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * When a client stops waiting for a call, on the monotonic clock. A valid-until time alone cannot decide that: ledger time
 * barely advances while it is ahead of the validators' clocks, and the host's clock can be set back.
 *
 * <p>A passed deadline does not show that a signed transaction can no longer run.
 *
 * @param validUntil the same moment in Unix milliseconds, as far as that was known at the start
 */
public record CallDeadline(NodeRuntime runtime, long validUntil, long endNanos) {
    /** Keeps the nanoseconds far from overflow. */
    private static final long MAX_MILLIS = TimeUnit.DAYS.toMillis(3_650);

    /** Starts the wait from {@code now} to {@code validUntil}, both in Unix milliseconds. */
    public static CallDeadline between(NodeRuntime runtime, long now, long validUntil) {
        long millis = Math.max(-MAX_MILLIS, Math.min(validUntil - now, MAX_MILLIS));
        return new CallDeadline(runtime, validUntil, runtime.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis));
    }

    /** Negative once the deadline has passed. */
    public long remainingMillis() {
        return TimeUnit.NANOSECONDS.toMillis(endNanos - runtime.nanoTime());
    }

    public boolean hasPassed() {
        return remainingMillis() < 0;
    }
}
