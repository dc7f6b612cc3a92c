package org.tallystick.storage.rocksdb;

import java.util.Arrays;

/**
 * The index of one column family's changes in a {@link CommitBuffer}. A row is a {@code long} with the offset of a change, the
 * offset of its key within the change, and the key's length, so a later change has a higher number. Rows are sorted only when they
 * are read: by key, and the newest first. Not thread-safe.
 */
final class BufferedRows {
    private static final long[] NONE = {};
    private static final int MIN_SIZE = 8;

    private long[] sorted = NONE; // replaced, never modified
    private long[] added = NONE;
    private int addedCount;

    /** Indexes the serialized change at an offset, whose family has been read, and returns the offset after it. */
    int add(byte[] data, int start, int keyLengthAt) {
        int keyLength = SerializedBatch.varintAt(data, keyLengthAt);
        int keyOffset = keyLengthAt + SerializedBatch.varintSize(keyLength) - start;
        long row = (long) start << 32 | (long) keyOffset << 16 | keyLength;
        if (addedCount == added.length) {
            added = Arrays.copyOf(added, Math.max(MIN_SIZE, 2 * addedCount));
        }
        added[addedCount++] = row;
        return end(data, row);
    }

    /** Returns all rows in order. The array is never modified. */
    long[] sorted(byte[] data) {
        if (addedCount > 0) {
            sort(data, added, new long[addedCount / 2], 0, addedCount);
            sorted = merge(data);
            addedCount = 0;
        }
        return sorted;
    }

    /** Merge sort, which is fast here because the changes of each batch mostly arrive in order. */
    private static void sort(byte[] data, long[] rows, long[] spare, int from, int to) {
        if (to - from < 2) {
            return;
        }
        int middle = (from + to) >>> 1;
        sort(data, rows, spare, from, middle);
        sort(data, rows, spare, middle, to);
        if (precedes(data, rows[middle - 1], rows[middle])) {
            return;
        }
        System.arraycopy(rows, from, spare, 0, middle - from);
        int left = 0;
        int right = middle;
        for (int at = from; left < middle - from; at++) {
            rows[at] = right < to && precedes(data, rows[right], spare[left]) ? rows[right++] : spare[left++];
        }
    }

    private static boolean precedes(byte[] data, long row, long other) {
        int order = compare(data, row, data, keyStart(other), keyEnd(other));
        return order == 0 ? row > other : order < 0;
    }

    /** Uses binary search, so that a read after each small batch does not compare all rows. */
    private long[] merge(byte[] data) {
        long[] merged = new long[sorted.length + addedCount];
        int from = 0;
        for (int i = 0; i < addedCount; i++) {
            int to = search(data, sorted, from, data, keyStart(added[i]), keyEnd(added[i]));
            System.arraycopy(sorted, from, merged, from + i, to - from);
            merged[to + i] = added[i];
            from = to;
        }
        System.arraycopy(sorted, from, merged, from + addedCount, sorted.length - from);
        return merged;
    }

    /** Returns the first index, at least {@code first}, of a row whose key is not below the given one. */
    static int search(byte[] data, long[] rows, int first, byte[] key, int keyFrom, int keyTo) {
        int low = first;
        int high = rows.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (compare(data, rows[middle], key, keyFrom, keyTo) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    static int compare(byte[] data, long row, byte[] key, int keyFrom, int keyTo) {
        return Arrays.compareUnsigned(data, keyStart(row), keyEnd(row), key, keyFrom, keyTo);
    }

    static int start(long row) {
        return (int) (row >>> 32);
    }

    static int keyStart(long row) {
        return start(row) + ((int) row >>> 16);
    }

    static int keyEnd(long row) {
        return keyStart(row) + ((int) row & 0xFFFF);
    }

    /** Returns the offset after a row's change. */
    static int end(byte[] data, long row) {
        if (data[start(row)] == SerializedBatch.DELETE) {
            return keyEnd(row);
        }
        int length = SerializedBatch.varintAt(data, keyEnd(row));
        return keyEnd(row) + SerializedBatch.varintSize(length) + length;
    }

    /** Returns a copy of a row's value, or null for a deletion. */
    static byte[] value(byte[] data, long row) {
        if (data[start(row)] == SerializedBatch.DELETE) {
            return null;
        }
        int end = end(data, row);
        return Arrays.copyOfRange(data, end - SerializedBatch.varintAt(data, keyEnd(row)), end);
    }
}
