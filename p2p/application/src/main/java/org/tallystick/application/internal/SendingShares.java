package org.tallystick.application.internal;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.tallystick.model.AccountId;

/**
 * Bounds what a key that is not staff has the service spend of its organisation's quota in a day, whether the transactions succeed or
 * revert. Each operation counts apart, so a thief who has a key cannot use up the operation that stops it. Safe for use by several
 * threads.
 */
final class SendingShares {
    /** Every key gets this much, some twenty small transactions. */
    static final long MIN_BYTES = 64 << 10;

    /** Beyond that it gets one of this many parts of what the quota has left. */
    static final int PARTS = 64;

    /** Beyond this many, the one that was idle longest is forgotten. */
    private static final int MAX_SENDERS = 50_000;

    /** A key at one operation. */
    record OperationUser(AccountId key, String operation) {}

    private final LongSupplier bytesLeft;

    // Guarded by this.
    private final Map<OperationUser, Long> used = new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);
    private Instant day = Instant.MIN;

    /** @param bytesLeft what the service may still be charged; may block */
    SendingShares(LongSupplier bytesLeft) {
        this.bytesLeft = bytesLeft;
    }

    boolean hasRoom(OperationUser user, Instant now) {
        long bytes = usedBy(user, now);
        return bytes < MIN_BYTES || bytes < bytesLeft.getAsLong() / PARTS;
    }

    private synchronized long usedBy(OperationUser user, Instant now) {
        Instant today = now.truncatedTo(ChronoUnit.DAYS);
        if (today.isAfter(day)) {
            day = today;
            used.clear();
        }
        return used.getOrDefault(user, 0L);
    }

    synchronized void charge(OperationUser user, long bytes) {
        used.merge(user, bytes, Long::sum);
        if (used.size() > MAX_SENDERS) {
            used.remove(used.keySet().iterator().next());
        }
    }
}
