package org.tallystick.internal.attachment;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Limits calls that a node pays for and that another organisation can cause. Without a limit, that organisation could use up the
 * node's reserved room, and then the quota of the node's own organisation. For one thread.
 */
final class CallAllowance {
    private final long intervalNanos;
    private final long burstNanos;
    private final LongSupplier nanoTime;
    private long fullAt; // when all calls so far have been earned back

    /** Allows {@code burst} calls at once, and then one in each interval. */
    CallAllowance(int burst, Duration interval, LongSupplier nanoTime) {
        this.intervalNanos = interval.toNanos();
        this.burstNanos = burst * intervalNanos;
        this.nanoTime = nanoTime;
        this.fullAt = nanoTime.getAsLong();
    }

    /** Counts a call, if one is allowed now. */
    boolean tryTake() {
        long now = nanoTime.getAsLong();
        long owed = Math.max(0, fullAt - now) + intervalNanos;
        if (owed > burstNanos) {
            return false;
        }
        fullAt = now + owed;
        return true;
    }
}
