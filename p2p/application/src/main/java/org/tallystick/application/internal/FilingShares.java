package org.tallystick.application.internal;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.contract.Attachment;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * Divides the service's room for deposits that no final call names. A caller gets a part of what is still free, so later callers find
 * room. The deposit of a failed filing counts until it is erased, which {@link Transactions} asks for at once. After that it counts
 * only against its own key, for an hour, since a caller can have filings revert at will. Safe for use by several threads.
 */
final class FilingShares {
    /** More than the workers of one key, so that only failed filings use it up. */
    static final int MAX_OF_A_KEY = 20;

    static final long MAX_BYTES_OF_A_KEY = 8 << 20;

    /** For callers who are not staff: about half of the service's room, as are the bytes. The rest is for staff and tasks. */
    static final int MAX_OF_ALL = 240;

    static final long MAX_BYTES_OF_ALL = 64 << 20;

    /** What a holder allows one account. */
    static final int MAX_OF_SERVICE = 500;

    private static final long MAX_BYTES_OF_SERVICE = 128 << 20;

    /** A key may hold what is free, divided by this; a member of staff, divided by the next. */
    private static final long PARTS_FOR_A_KEY = 8;

    private static final int PARTS_FOR_A_PERSON = 2;

    /** For how long the failures of a key count, from its first. */
    static final Duration FAILURE_TIME = Duration.ofHours(1);

    /** Beyond this many keys with failures, the first is forgotten. */
    private static final int MAX_FAILING_KEYS = 50_000;

    /** The attachment of a version, with the bytes of its file. */
    record FiledSheet(Attachment<?> sheet, long bytes) {}

    /** Whose share a filing takes. */
    sealed interface FilingPayer {}

    /** A member of staff, with all keys. */
    record StaffPayer(Hash person) implements FilingPayer {}

    /** A key that the organisation has admitted, or keeps room for. */
    record KnownPayer(AccountId key) implements FilingPayer {}

    /** Any other key. It costs nothing to make, so its origin has a share too. */
    record GuestPayer(AccountId key, List<String> origin) implements FilingPayer {}

    private record FilingCharge(FilingPayer payer, FiledSheet filed) {}

    private record KeyFailures(Instant until, int count, long bytes) {
        KeyFailures plus(KeyFailures later) {
            return new KeyFailures(until, count + later.count, bytes + later.bytes);
        }
    }

    private final Predicate<Hash> isUnnamed;
    private final Supplier<Instant> clock;

    // Guarded by this.
    private final List<FilingCharge> underWay = new ArrayList<>();
    private final List<FilingCharge> failed = new ArrayList<>();
    private final Map<FilingPayer, KeyFailures> failures = new LinkedHashMap<>();

    /** @param isUnnamed whether this node still has a deposit that no final call names */
    FilingShares(Predicate<Hash> isUnnamed, Supplier<Instant> clock) {
        this.clock = clock;
        this.isUnnamed = isUnnamed;
    }

    /**
     * Does the work that deposits some versions and names them.
     *
     * @throws LedgerBusyException if the payer's share is used up
     */
    <T> T within(FilingPayer payer, List<FiledSheet> versions, Supplier<T> filing) {
        List<FilingCharge> charges =
                versions.stream().map(filed -> new FilingCharge(payer, filed)).toList();
        // Staff import thousands of versions, which are named as the filing goes on.
        int atOnce = payer instanceof StaffPayer ? Filing.VERSIONS_PER_TRANSACTION : charges.size();
        List<FilingCharge> first = charges.stream().limit(atOnce).toList();
        begin(payer, first);
        boolean hasFailed = true;
        try {
            T result = filing.get();
            hasFailed = false;
            return result;
        } finally {
            end(first, hasFailed ? charges : List.of());
        }
    }

    private synchronized void begin(FilingPayer payer, List<FilingCharge> charges) {
        failed.removeIf(charge -> !takesRoom(charge.filed().sheet()));
        List<FilingCharge> all = new ArrayList<>(underWay);
        all.addAll(failed);
        boolean hasRoom =
                payer instanceof StaffPayer ? hasRoomForStaff(payer, all) : hasRoomForKey(payer, bytesOf(charges), all);
        if (!hasRoom || hasFailedTooOften(payer)) {
            throw new LedgerBusyException("too many filings are under way, or have failed within an hour");
        }
        underWay.addAll(charges);
    }

    private boolean hasFailedTooOften(FilingPayer payer) {
        KeyFailures own = failures.computeIfPresent(
                keyOf(payer), (key, known) -> clock.get().isBefore(known.until()) ? known : null);
        return own != null && (own.count() >= MAX_OF_A_KEY || own.bytes() >= MAX_BYTES_OF_A_KEY);
    }

    /** Only the holder's own limit stops a person who holds nothing. */
    private static boolean hasRoomForStaff(FilingPayer person, List<FilingCharge> all) {
        List<FilingCharge> own = of(all, person::equals);
        return own.isEmpty()
                || (PARTS_FOR_A_PERSON * own.size() < MAX_OF_SERVICE - all.size()
                        && PARTS_FOR_A_PERSON * bytesOf(own) < MAX_BYTES_OF_SERVICE - bytesOf(all));
    }

    private static boolean hasRoomForKey(FilingPayer key, long bytes, List<FilingCharge> all) {
        List<FilingCharge> own = of(all, payer -> keyOf(payer).equals(keyOf(key)));
        if (own.size() >= MAX_OF_A_KEY || bytesOf(own) >= MAX_BYTES_OF_A_KEY) {
            return false;
        }
        List<FilingCharge> others = of(all, payer -> !(payer instanceof StaffPayer));
        long freePlaces = roomOf(key, MAX_OF_ALL) - others.size();
        long freeBytes = roomOf(key, MAX_BYTES_OF_ALL) - bytesOf(others);
        boolean isWithinPlaces =
                PARTS_FOR_A_KEY * own.size() < freePlaces && heldByOrigin(key, others, List::size) < freePlaces;
        boolean isWithinBytes = PARTS_FOR_A_KEY * bytesOf(own) < freeBytes
                && heldByOrigin(key, others, FilingShares::bytesOf) < freeBytes
                && (2 * bytes <= freeBytes || bytesOf(others) == 0); // large files leave room for small ones
        return isWithinPlaces && (bytes == 0 || isWithinBytes);
    }

    /** Guests leave the last third to known keys. */
    private static long roomOf(FilingPayer key, long ofAll) {
        return key instanceof GuestPayer ? ofAll - ofAll / 3 : ofAll;
    }

    /** What the names of a guest's origin hold on average, as in {@link OriginShares}. */
    private static double heldByOrigin(
            FilingPayer key, List<FilingCharge> all, ToLongFunction<List<FilingCharge>> amount) {
        return originOf(key).stream()
                .mapToLong(name ->
                        amount.applyAsLong(of(all, payer -> originOf(payer).contains(name))))
                .average()
                .orElse(0);
    }

    private static List<String> originOf(FilingPayer payer) {
        return payer instanceof GuestPayer guest ? guest.origin() : List.of();
    }

    /** A key has one share, from whatever origin it calls. */
    private static FilingPayer keyOf(FilingPayer payer) {
        return payer instanceof GuestPayer guest ? new KnownPayer(guest.key()) : payer;
    }

    private static List<FilingCharge> of(List<FilingCharge> charges, Predicate<FilingPayer> payers) {
        return charges.stream().filter(charge -> payers.test(charge.payer())).toList();
    }

    private synchronized void end(List<FilingCharge> ended, List<FilingCharge> left) {
        underWay.removeAll(ended);
        failed.addAll(left);
        left.stream()
                .filter(charge -> !(charge.payer() instanceof StaffPayer))
                .filter(charge -> charge.filed().sheet().draft().isEmpty())
                .forEach(this::countFailure);
    }

    private void countFailure(FilingCharge charge) {
        KeyFailures one = new KeyFailures(
                clock.get().plus(FAILURE_TIME), 1, charge.filed().bytes());
        failures.merge(keyOf(charge.payer()), one, KeyFailures::plus);
        if (failures.size() > MAX_FAILING_KEYS) {
            failures.remove(failures.keySet().iterator().next());
        }
    }

    private boolean takesRoom(Attachment<?> sheet) {
        return sheet.draft().isEmpty() && isUnnamed.test(sheet.commitment());
    }

    private static long bytesOf(List<FilingCharge> charges) {
        return charges.stream().mapToLong(charge -> charge.filed().bytes()).sum();
    }
}
