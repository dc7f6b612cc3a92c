package org.tallystick.internal.node.chain;

import java.util.ArrayDeque;
import java.util.Queue;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StoreReader;

/**
 * Paged cursor over a column, so that two columns can be scanned in step. Each page is bounded in records and bytes. Skips keys
 * of unexpected length. Not thread-safe.
 */
final class ColumnCursor {
    private static final int PAGE = 4_096;

    /** Soft page size limit: the record that reaches it is the last in the page. */
    private static final long BYTES_PER_PAGE = 1 << 20;

    private final StoreReader store;
    private final ColumnFamily column;
    private final int keyLength;
    private final Queue<Row> page = new ArrayDeque<>();
    private byte[] from = {};
    private long skippedKeys;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Row(byte[] key, byte[] value) {}

    ColumnCursor(StoreReader store, ColumnFamily column, int keyLength) {
        this.store = store;
        this.column = column;
        this.keyLength = keyLength;
    }

    /** Returns the next record without advancing; null at the end. */
    Row peek() {
        while (page.isEmpty() && from != null) {
            readPage();
        }
        return page.peek();
    }

    private void readPage() {
        int[] seen = new int[1];
        long[] bytes = new long[1];
        byte[][] resumeKey = new byte[1][];
        store.scan(column, from, null, (key, value) -> {
            if (seen[0]++ == PAGE || bytes[0] >= BYTES_PER_PAGE) {
                resumeKey[0] = key;
                return false;
            }
            bytes[0] += key.length + value.length;
            if (key.length == keyLength) {
                page.add(new Row(key, value));
            } else {
                skippedKeys++;
            }
            return true;
        });
        from = resumeKey[0];
    }

    /** Returns the number of keys skipped because of their length. */
    long skippedKeys() {
        return skippedKeys;
    }

    /** The next record; null at the end. */
    Row next() {
        peek();
        return page.poll();
    }
}
