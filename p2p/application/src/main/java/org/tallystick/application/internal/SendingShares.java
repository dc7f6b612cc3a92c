package org.tallystick.application.internal;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.tallystick.model.AccountId;

/**
 * Bounds what callers who are not staff have the service spend of its organisation's quota in a day, whether the transactions succeed
 * or revert: for each key, for each origin of guests, for all guests, and for all known keys. Each bound is a part of what the ledger
 * says is left, so a restart, which forgets the counts, gives only parts of the rest. The first bytes count for each operation apart,
 * so a thief who has a key cannot use up the operation that stops it. The rest does not grow with the number of operations.
 * Safe for use by several threads.
 */
final class SendingShares {
    /** A key or origin that has used less, some twenty small transactions, goes on longest. */
    static final long MIN_BYTES = 64 << 10;

    /** Beyond that a key gets one of this many parts of what the quota has left at one operation, and two at all together. */
    static final int PARTS = 64;

    /** At all operations together. */
    private static final int PARTS_FOR_AN_ORIGIN = 16;

    /** No operation has this name. */
    private static final String ALL_OPERATIONS = "*";

    /** Beyond this many counts, the one that was idle longest is forgotten. */
    private static final int MAX_SENDERS = 100_000;

    /**
     * A key at one operation.
     *
     * @param origin of a guest, whose key costs nothing to make; empty for a key that the organisation knows
     */
    record OperationUser(AccountId key, List<String> origin, String operation) {
        boolean isGuest() {
            return !origin.isEmpty();
        }
    }

    /** A key, or one name of an origin, at one operation or at all. */
    private record CountedSender(Object keyOrName, String operation) {}

    private final LongSupplier bytesLeft;

    // Guarded by this.
    private final Map<CountedSender, Long> used = new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);
    private long usedByGuests;
    private long usedByKnown;
    private Instant day = Instant.MIN;

    /** @param bytesLeft what the service may still be charged; may block */
    SendingShares(LongSupplier bytesLeft) {
        this.bytesLeft = bytesLeft;
    }

    boolean hasRoom(OperationUser user, Instant now) {
        long left = bytesLeft.getAsLong();
        synchronized (this) {
            beginDay(now.truncatedTo(ChronoUnit.DAYS));
            long ofKey = usedBy(user.key(), user.operation());
            boolean hasItsPart = ofKey >= left / PARTS || usedBy(user.key(), ALL_OPERATIONS) >= 2 * (left / PARTS);
            if (ofKey >= MIN_BYTES && hasItsPart) {
                return false;
            }
            return user.isGuest() ? hasRoomForGuest(user, left) : hasRoomForKnown(ofKey, left);
        }
    }

    /** Guests together get a third of the quota, and those of modest origins go on until half is used. */
    private boolean hasRoomForGuest(OperationUser guest, long left) {
        return usedByOrigin(guest, guest.operation()) < MIN_BYTES
                ? usedByGuests <= left
                : usedByOrigin(guest, ALL_OPERATIONS) * PARTS_FOR_AN_ORIGIN < left && usedByGuests <= left / 2;
    }

    private double usedByOrigin(OperationUser guest, String operation) {
        return guest.origin().stream()
                .mapToLong(name -> usedBy(name, operation))
                .average()
                .orElseThrow();
    }

    /** Known keys together get half of what others have left, and modest ones go on until three quarters are used. */
    private boolean hasRoomForKnown(long ofKey, long left) {
        return ofKey < MIN_BYTES ? usedByKnown / 3 <= left : usedByKnown <= left;
    }

    private long usedBy(Object keyOrName, String operation) {
        return used.getOrDefault(new CountedSender(keyOrName, operation), 0L);
    }

    private void beginDay(Instant today) {
        if (today.isAfter(day)) {
            day = today;
            used.clear();
            usedByGuests = 0;
            usedByKnown = 0;
        }
    }

    synchronized void charge(OperationUser user, long bytes) {
        if (user.isGuest()) {
            usedByGuests += bytes;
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
