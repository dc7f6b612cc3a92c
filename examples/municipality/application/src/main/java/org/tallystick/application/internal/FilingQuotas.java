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
 * Fair-share quotas on the service's capacity for unreferenced deposits. A caller gets a fraction of the free capacity, so some
 * remains for later callers. A failed filing's deposit counts until it is erased, which {@link ServiceTransactions} requests
 * immediately. After that it counts only against its own key, for an hour, since a caller can make filings revert deliberately.
 * Thread-safe.
 */
final class FilingQuotas {
    /** Higher than the worker limit per key, so that only failed filings can exhaust it. */
    static final int MAX_PER_KEY = 20;

    static final long MAX_BYTES_PER_KEY = 8 << 20;

    /**
     * Total for non-staff callers: about half of the service's capacity, as is the byte limit. The rest is for staff and
     * background tasks.
     */
    static final int MAX_NON_STAFF = 240;

    static final long MAX_NON_STAFF_BYTES = 64 << 20;

    /** A custodian's limit per account. */
    static final int MAX_TOTAL = 500;

    private static final long MAX_TOTAL_BYTES = 128 << 20;

    /** A key may use the free capacity divided by this; the next constant is the divisor for a staff member. */
    private static final long KEY_DIVISOR = 8;

    private static final int PERSON_DIVISOR = 2;

    /** The window in which a key's failures count, from its first failure. */
    static final Duration FAILURE_WINDOW = Duration.ofHours(1);

    /** Beyond this many keys with failures, the oldest is evicted. */
    private static final int MAX_FAILING_KEYS = 50_000;

    /** The attachment of a version, with its file size. */
    record FiledSheet(Attachment<?> sheet, long bytes) {}

    /** The party whose quota a filing is charged to. */
    sealed interface FilingPayer {}

    /** A staff member, across all of their keys. */
    record StaffPayer(Hash person) implements FilingPayer {}

    /** A key that the organisation has admitted, or reserves capacity for. */
    record KnownPayer(AccountId key) implements FilingPayer {}

    /** Any other key. Keys are free to generate, so its origin has a quota too. */
    record UnknownPayer(AccountId key, List<String> origin) implements FilingPayer {}

    private record FilingCharge(FilingPayer payer, FiledSheet filed) {}

    private record KeyFailures(Instant until, int count, long bytes) {
        KeyFailures plus(KeyFailures later) {
            return new KeyFailures(until, count + later.count, bytes + later.bytes);
        }
    }

    private final Predicate<Hash> isUnreferenced;
    private final Supplier<Instant> clock;

    // Guarded by this.
    private final List<FilingCharge> inFlight = new ArrayList<>();
    private final List<FilingCharge> failed = new ArrayList<>();
    private final Map<FilingPayer, KeyFailures> failures = new LinkedHashMap<>();

    /** @param isUnreferenced whether this node still stores a deposit that no finalised call references */
    FilingQuotas(Predicate<Hash> isUnreferenced, Supplier<Instant> clock) {
        this.clock = clock;
        this.isUnreferenced = isUnreferenced;
    }

    /**
     * Runs a filing, which deposits and references versions, within the payer's quota.
     *
     * @throws LedgerBusyException if the quota is exhausted
     */
    <T> T within(FilingPayer payer, List<FiledSheet> versions, Supplier<T> filing) {
        List<FilingCharge> charges =
                versions.stream().map(filed -> new FilingCharge(payer, filed)).toList();
        // Staff import thousands of versions, which become referenced as the filing progresses.
        int concurrent = payer instanceof StaffPayer ? DossierWriter.VERSIONS_PER_TRANSACTION : charges.size();
        List<FilingCharge> first = charges.stream().limit(concurrent).toList();
        acquire(payer, first);
        boolean hasFailed = true;
        try {
            T result = filing.get();
            hasFailed = false;
            return result;
        } finally {
            release(first, hasFailed ? charges : List.of());
        }
    }

    private synchronized void acquire(FilingPayer payer, List<FilingCharge> charges) {
        failed.removeIf(charge -> !usesCapacity(charge.filed().sheet()));
        List<FilingCharge> all = new ArrayList<>(inFlight);
        all.addAll(failed);
        boolean hasCapacity = payer instanceof StaffPayer
                ? hasCapacityForStaff(payer, all)
                : hasCapacityForKey(payer, bytesOf(charges), all);
        if (!hasCapacity || hasFailedTooOften(payer)) {
            throw new LedgerBusyException("too many filings are in flight, or have failed within an hour");
        }
        inFlight.addAll(charges);
    }

    private boolean hasFailedTooOften(FilingPayer payer) {
        KeyFailures own = failures.computeIfPresent(
                keyOf(payer), (key, known) -> clock.get().isBefore(known.until()) ? known : null);
        return own != null && (own.count() >= MAX_PER_KEY || own.bytes() >= MAX_BYTES_PER_KEY);
    }

    /** A person with no current usage is limited only by the custodian's own limit. */
    private static boolean hasCapacityForStaff(FilingPayer person, List<FilingCharge> all) {
        List<FilingCharge> own = of(all, person::equals);
        return own.isEmpty()
                || (PERSON_DIVISOR * own.size() < MAX_TOTAL - all.size()
                        && PERSON_DIVISOR * bytesOf(own) < MAX_TOTAL_BYTES - bytesOf(all));
    }

    private static boolean hasCapacityForKey(FilingPayer key, long bytes, List<FilingCharge> all) {
        List<FilingCharge> own = of(all, payer -> keyOf(payer).equals(keyOf(key)));
        if (own.size() >= MAX_PER_KEY || bytesOf(own) >= MAX_BYTES_PER_KEY) {
            return false;
        }
        List<FilingCharge> others = of(all, payer -> !(payer instanceof StaffPayer));
        long freeSlots = capacityOf(key, MAX_NON_STAFF) - others.size();
        long freeBytes = capacityOf(key, MAX_NON_STAFF_BYTES) - bytesOf(others);
        boolean isWithinSlots =
                KEY_DIVISOR * own.size() < freeSlots && heldByOrigin(key, others, List::size) < freeSlots;
        boolean isWithinBytes = KEY_DIVISOR * bytesOf(own) < freeBytes
                && heldByOrigin(key, others, FilingQuotas::bytesOf) < freeBytes
                && (2 * bytes <= freeBytes || bytesOf(others) == 0); // large files leave capacity for small ones
        return isWithinSlots && (bytes == 0 || isWithinBytes);
    }

    /** The last third is reserved for known keys. */
    private static long capacityOf(FilingPayer key, long total) {
        return key instanceof UnknownPayer ? total - total / 3 : total;
    }

    /** Returns the average usage across the levels of an unknown caller's origin, as in {@link OriginPermits}. */
    private static double heldByOrigin(
            FilingPayer key, List<FilingCharge> all, ToLongFunction<List<FilingCharge>> amount) {
        return originOf(key).stream()
                .mapToLong(name ->
                        amount.applyAsLong(of(all, payer -> originOf(payer).contains(name))))
                .average()
                .orElse(0);
    }

    private static List<String> originOf(FilingPayer payer) {
        return payer instanceof UnknownPayer unknownPayer ? unknownPayer.origin() : List.of();
    }

    /** A key has one quota, regardless of origin. */
    private static FilingPayer keyOf(FilingPayer payer) {
        return payer instanceof UnknownPayer unknownPayer ? new KnownPayer(unknownPayer.key()) : payer;
    }

    private static List<FilingCharge> of(List<FilingCharge> charges, Predicate<FilingPayer> payers) {
        return charges.stream().filter(charge -> payers.test(charge.payer())).toList();
    }

    private synchronized void release(List<FilingCharge> ended, List<FilingCharge> left) {
        inFlight.removeAll(ended);
        failed.addAll(left);
        left.stream()
                .filter(charge -> !(charge.payer() instanceof StaffPayer))
                .filter(charge -> charge.filed().sheet().draft().isEmpty())
                .forEach(this::countFailure);
    }

    private void countFailure(FilingCharge charge) {
        KeyFailures one = new KeyFailures(
                clock.get().plus(FAILURE_WINDOW), 1, charge.filed().bytes());
        failures.merge(keyOf(charge.payer()), one, KeyFailures::plus);
        if (failures.size() > MAX_FAILING_KEYS) {
            failures.remove(failures.keySet().iterator().next());
        }
    }

    private boolean usesCapacity(Attachment<?> sheet) {
        return sheet.draft().isEmpty() && isUnreferenced.test(sheet.commitment());
    }

    private static long bytesOf(List<FilingCharge> charges) {
        return charges.stream().mapToLong(charge -> charge.filed().bytes()).sum();
    }
}
