package org.tallystick.attachments.internal;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Grace period in which an operator can notice a restore from the wrong backup. It starts when a round first checks it, because
 * until the node is current, no warning is shown and a call to retain an attachment could not become final. Thread-safe.
 */
final class RestoreGracePeriod {
    private static final Duration LENGTH = Duration.ofHours(1);

    private final LongSupplier nanoTime;
    private boolean isPending;
    private long endsAt; // in nanoseconds

    RestoreGracePeriod(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.endsAt = nanoTime.getAsLong();
    }

    synchronized void grant() {
        isPending = true;
    }

    /** Whether the grace period is running. Call only while the node is in sync. */
    synchronized boolean isActive() {
        long now = nanoTime.getAsLong();
        if (isPending) {
            isPending = false;
            endsAt = now + LENGTH.toNanos();
        }
        return now - endsAt < 0;
    }
}
