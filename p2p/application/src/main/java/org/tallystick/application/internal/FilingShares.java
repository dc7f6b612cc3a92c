package org.tallystick.application.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.contract.Attachment;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * Bounds what callers who are not staff take of the service's room for deposits that no final call names. The deposit of a filing that
 * reverts stays there for an hour, and a caller can have filings revert at will. Safe for use by several threads.
 */
final class FilingShares {
    /** More than the workers of one key, so that only failed filings use it up. */
    static final int MAX_OF_A_KEY = 20;

    static final long MAX_BYTES_OF_A_KEY = 8 << 20;

    /** About half of the service's room, as are the bytes. The rest is for staff and tasks. */
    static final int MAX_OF_ALL = 240;

    static final long MAX_BYTES_OF_ALL = 64 << 20;

    /** The attachment of a version, with the bytes of its file. */
    record FiledSheet(Attachment<?> sheet, long bytes) {}

    private record FilingCharge(AccountId caller, FiledSheet filed) {}

    private final Predicate<Hash> isUnnamed;

    // Guarded by this.
    private final List<FilingCharge> underWay = new ArrayList<>();
    private final List<FilingCharge> failed = new ArrayList<>();

    /** @param isUnnamed whether this node still has a deposit that no final call names */
    FilingShares(Predicate<Hash> isUnnamed) {
        this.isUnnamed = isUnnamed;
    }

    /**
     * Does the work that deposits some versions and names them.
     *
     * @throws LedgerBusyException if the caller's share is used up, or that of all callers
     */
    <T> T within(AccountId caller, List<FiledSheet> versions, Supplier<T> filing) {
        List<FilingCharge> charges =
                versions.stream().map(filed -> new FilingCharge(caller, filed)).toList();
        begin(caller, charges);
        boolean hasFailed = true;
        try {
            T result = filing.get();
            hasFailed = false;
            return result;
        } finally {
            end(charges, hasFailed);
        }
    }

    private synchronized void begin(AccountId caller, List<FilingCharge> charges) {
        failed.removeIf(charge -> !takesRoom(charge.filed().sheet()));
        List<FilingCharge> all = new ArrayList<>(underWay);
        all.addAll(failed);
        List<FilingCharge> own =
                all.stream().filter(charge -> charge.caller().equals(caller)).toList();
        if (own.size() >= MAX_OF_A_KEY || bytesOf(own) >= MAX_BYTES_OF_A_KEY) {
            throw new LedgerBusyException("too many filings of this key are under way, or have failed within an hour");
        } else if (all.size() >= MAX_OF_ALL || bytesOf(all) >= MAX_BYTES_OF_ALL) {
            throw new LedgerBusyException("too many filings are under way, or have failed within an hour");
        }
        underWay.addAll(charges);
    }

    private synchronized void end(List<FilingCharge> charges, boolean hasFailed) {
        underWay.removeAll(charges);
        if (hasFailed) {
            failed.addAll(charges);
        }
    }

    private boolean takesRoom(Attachment<?> sheet) {
        return sheet.draft().isEmpty() && isUnnamed.test(sheet.commitment());
    }

    private static long bytesOf(List<FilingCharge> charges) {
        return charges.stream().mapToLong(charge -> charge.filed().bytes()).sum();
    }
}
