package org.tallystick.application.internal;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.tallystick.model.AccountId;

/**
 * Daily limits on how much of the organisation's quota the service spends for non-staff callers, whether the transactions
 * succeed or revert. Limits apply per key, per origin of unknown keys, to all unknown keys, and to all known keys. Thread-safe.
 *
 * <p>Each limit is a fraction of the quota remaining on the ledger, so a restart, which resets the counters, grants only
 * fractions of the remainder. The minimum allowance is counted per operation, so an attacker with a stolen key cannot exhaust
 * the operation that blocks that key. The rest does not grow with the number of operations.
 */
final class CallerTransactionQuotas {
    /** Keys and origins below this usage, about twenty small transactions, are throttled last. */
    static final long MIN_BYTES = 64 << 10;

    /** Above the minimum, a key gets the remaining quota divided by this per operation, and twice that in total. */
    static final int KEY_DIVISOR = 64;

    /** The divisor for an origin, across all operations. */
    private static final int ORIGIN_DIVISOR = 16;

    /** No operation has this name. */
    private static final String ALL_OPERATIONS = "*";

    /** Beyond this many counters, the least recently used is evicted. */
    private static final int MAX_SENDERS = 100_000;

    /**
     * A key's use of one operation.
     *
     * @param origin the origin of an unknown key, since keys are free to generate; empty for a key that the organisation knows
     */
    record OperationUser(AccountId key, List<String> origin, String operation) {
        boolean isUnknown() {
            return !origin.isEmpty();
        }
    }

    /** Counter key: a key or an origin level, for one operation or for all. */
    private record CountedSender(Object keyOrName, String operation) {}

    private final LongSupplier bytesLeft;

    // Guarded by this.
    private final Map<CountedSender, Long> used = new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);
    private long usedByUnknown;
    private long usedByKnown;
    private Instant day = Instant.MIN;

    /** @param bytesLeft supplies the service's remaining quota; may block */
    CallerTransactionQuotas(LongSupplier bytesLeft) {
        this.bytesLeft = bytesLeft;
    }

    boolean hasCapacity(OperationUser user, Instant now) {
        long left = bytesLeft.getAsLong();
        synchronized (this) {
            startDay(now.truncatedTo(ChronoUnit.DAYS));
            long usedByKey = usedBy(user.key(), user.operation());
            boolean hasItsPart =
                    usedByKey >= left / KEY_DIVISOR || usedBy(user.key(), ALL_OPERATIONS) >= 2 * (left / KEY_DIVISOR);
            if (usedByKey >= MIN_BYTES && hasItsPart) {
                return false;
            }
            return user.isUnknown() ? hasCapacityForUnknown(user, left) : hasCapacityForKnown(usedByKey, left);
        }
    }

    /** Unknown keys share a third of the quota; those from low-usage origins may continue until half is used. */
    private boolean hasCapacityForUnknown(OperationUser unknown, long left) {
        return usedByOrigin(unknown, unknown.operation()) < MIN_BYTES
                ? usedByUnknown <= left
                : usedByOrigin(unknown, ALL_OPERATIONS) * ORIGIN_DIVISOR < left && usedByUnknown <= left / 2;
    }

    private double usedByOrigin(OperationUser unknown, String operation) {
        return unknown.origin().stream()
                .mapToLong(name -> usedBy(name, operation))
                .average()
                .orElseThrow();
    }

    /** Known keys share half of what others have left; low-usage keys may continue until three quarters are used. */
    private boolean hasCapacityForKnown(long usedByKey, long left) {
        return usedByKey < MIN_BYTES ? usedByKnown / 3 <= left : usedByKnown <= left;
    }

    private long usedBy(Object keyOrName, String operation) {
        return used.getOrDefault(new CountedSender(keyOrName, operation), 0L);
    }

    /** Yesterday can come from a request that raced midnight; an earlier day means that the clock was set back. */
    private void startDay(Instant today) {
        if (today.isAfter(day) || today.plus(1, ChronoUnit.DAYS).isBefore(day)) {
            day = today;
            used.clear();
            usedByUnknown = 0;
            usedByKnown = 0;
        }
    }

    synchronized void charge(OperationUser user, long bytes) {
        if (user.isUnknown()) {
            usedByUnknown += bytes;
        } else {
            usedByKnown += bytes;
        }
        for (String operation : List.of(user.operation(), ALL_OPERATIONS)) {
            used.merge(new CountedSender(user.key(), operation), bytes, Long::sum);
            user.origin().forEach(name -> used.merge(new CountedSender(name, operation), bytes, Long::sum));
        }
        while (used.size() > MAX_SENDERS) {
            used.remove(used.keySet().iterator().next());
        }
    }
}
