package org.tallystick.attachments.internal;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Token bucket for calls that this node pays for but another organisation can trigger. Without it, that organisation could
 * exhaust the node's reserved capacity and then its organisation's quota. Not thread-safe.
 */
final class CustodianCallRateLimiter {
    private final long intervalNanos;
    private final long burstNanos;
    private final LongSupplier nanoTime;
    private long fullAt; // when the bucket will be full again

    /** Allows a burst of {@code burst} calls, and then one per interval. */
    CustodianCallRateLimiter(int burst, Duration interval, LongSupplier nanoTime) {
        this.intervalNanos = interval.toNanos();
        this.burstNanos = burst * intervalNanos;
        this.nanoTime = nanoTime;
        this.fullAt = nanoTime.getAsLong();
    }

    /** Takes a token if one is available. */
    boolean tryAcquire() {
        long now = nanoTime.getAsLong();
        long owed = Math.max(0, fullAt - now) + intervalNanos;
        if (owed > burstNanos) {
            return false;
        }
        fullAt = now + owed;
        return true;
    }
}
