package org.tallystick.internal.attachment;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.tallystick.model.PublicKey;

/**
 * The holders that have lately kept this node waiting. A holder that answers just before each timeout never fails, and could hold a
 * thread for ever. So waiting counts as a debt that time repays, and a holder in debt is asked last or not at all. Thread-safe.
 */
final class SlowHolders {
    /** An answer within this time costs nothing. */
    private static final long FREE_NANOS = Duration.ofMillis(250).toNanos();

    private static final int DEBT_FACTOR = 4;
    private static final long TOLERATED_NANOS = Duration.ofSeconds(8).toNanos();
    private static final long MAX_DEBT_NANOS = Duration.ofSeconds(30).toNanos();

    private final LongSupplier nanoTime;
    private final Map<PublicKey, Long> repaidAt = new HashMap<>();

    SlowHolders(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** A request that was sent at a time, in nanoseconds, has now been answered or has failed. */
    synchronized void waitedFor(PublicKey holder, long sentAt) {
        long now = nanoTime.getAsLong();
        long excess = now - sentAt - FREE_NANOS;
        if (excess > 0) {
            long debt = Math.max(0, repaidAt.getOrDefault(holder, now) - now) + DEBT_FACTOR * excess;
            repaidAt.put(holder, now + Math.min(debt, MAX_DEBT_NANOS));
        }
    }

    /** The holders that count as slow at this moment. */
    synchronized Set<PublicKey> now() {
        long now = nanoTime.getAsLong();
        repaidAt.values().removeIf(at -> at - now <= 0);
        return repaidAt.keySet().stream()
                .filter(holder -> repaidAt.get(holder) - now > TOLERATED_NANOS)
                .collect(Collectors.toSet());
    }
}
