package org.tallystick.gateway.internal.shares;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Tells from the height of the chain whether consensus is busy. Pending transactions would be a worse sign: some engines hold
 * them for a block interval while the machine is idle. Thread-safe; a race only moves the end of a busy period slightly.
 */
final class ConsensusActivity {
    /** Consensus counts as busy for this long after each block: always at 20 blocks a second, and hardly ever at one. */
    private static final long BUSY_NANOS_PER_BLOCK = Duration.ofMillis(50).toNanos();

    private final LongSupplier height;
    private volatile long lastHeight;
    private volatile long busyUntilNanos;

    ConsensusActivity(LongSupplier height, long nowNanos) {
        this.height = height;
        this.busyUntilNanos = nowNanos;
    }

    boolean isBusy(long nowNanos) {
        long current = height.getAsLong();
        if (current != lastHeight) {
            lastHeight = current;
            busyUntilNanos = nowNanos + BUSY_NANOS_PER_BLOCK;
        }
        return nowNanos - busyUntilNanos < 0;
    }
}
