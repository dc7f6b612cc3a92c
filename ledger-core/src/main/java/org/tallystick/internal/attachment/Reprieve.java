package org.tallystick.internal.attachment;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The time that an operator has to notice a restore from the wrong backup. It begins when a round first asks for it: until the
 * node is current it shows no warning, and a call to keep an attachment would not become final. Thread-safe.
 */
final class Reprieve {
    private static final Duration LENGTH = Duration.ofHours(1);

    private final LongSupplier nanoTime;
    private boolean isAboutToBegin;
    private long endsAt; // in nanoseconds

    Reprieve(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.endsAt = nanoTime.getAsLong();
    }

    synchronized void grant() {
        isAboutToBegin = true;
    }

    /** Only while the node is current. */
    synchronized boolean lasts() {
        long now = nanoTime.getAsLong();
        if (isAboutToBegin) {
            isAboutToBegin = false;
            endsAt = now + LENGTH.toNanos();
        }
        return now - endsAt < 0;
    }
}
