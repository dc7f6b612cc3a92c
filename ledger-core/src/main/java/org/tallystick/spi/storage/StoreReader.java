package org.tallystick.spi.storage;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Read access to a ledger store. Thread-safe; methods may block. Argument arrays are not retained, and the caller owns returned
 * arrays.
 */
public interface StoreReader {
    /**
     * Returns a key's value, or null if it is absent. An empty value is distinct from an absent one.
     *
     * @throws StorageException of kind IO, CORRUPT or CLOSED
     */
    byte @Nullable [] get(ColumnFamily column, byte[] key);

    /**
     * Visits keys in unsigned lexicographic order until the visitor returns false, from {@code from} (inclusive; empty for the
     * first key) to {@code to} (exclusive; null for no upper bound). Uses a snapshot taken at the call, even if the visitor
     * commits to the store. An exception from the visitor aborts the scan and propagates.
     *
     * @throws StorageException of kind IO, CORRUPT or CLOSED
     */
    void scan(ColumnFamily column, byte[] from, byte @Nullable [] to, Visitor visitor);

    /**
     * A key range.
     *
     * @param from the inclusive lower bound
     * @param to the exclusive upper bound, or null for none
     */
    @SuppressWarnings("ArrayRecordComponent") // compared nowhere
    record Range(byte[] from, byte @Nullable [] to) {}

    /**
     * Scans several ranges of a column sequentially, each in ascending order. At a minimum, each range is read from a
     * consistent view as of the call. An exception from the visitor aborts the scan and propagates to the caller.
     *
     * @param ranges the ranges in any order; ascending order may be faster
     * @throws StorageException of kind IO, CORRUPT or CLOSED
     */
    default void scanAll(ColumnFamily column, List<Range> ranges, RangeVisitor visitor) {
        for (int i = 0; i < ranges.size(); i++) {
            int index = i;
            scan(column, ranges.get(i).from(), ranges.get(i).to(), (key, value) -> {
                visitor.visit(index, key, value);
                return true;
            });
        }
    }

    /** Callback for the entries of a multi-range scan. */
    @FunctionalInterface
    interface RangeVisitor {
        /** Receives an entry and the index of its range, on the scanning thread. The visitor owns the arrays. */
        void visit(int range, byte[] key, byte[] value);
    }

    /** Callback for the entries of a scan. */
    @FunctionalInterface
    interface Visitor {
        /** Receives an entry on the scanning thread, and returns whether to continue. The visitor owns the arrays. */
        boolean visit(byte[] key, byte[] value);
    }
}
