package org.tallystick.storage.rocksdb;

import java.util.Arrays;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.tallystick.spi.storage.StoreReader;

/** Iterates over one column family in a {@link CommitBuffer}: the newest change of each key, in key order. Not thread-safe. */
final class BufferCursor {
    private final byte[] data;
    private final long[] rows;
    private final int end;
    private int index;

    /** Creates a cursor that ignores the changes at or after the offset {@code end}. */
    BufferCursor(byte[] data, long[] rows, int end) {
        this.data = data;
        this.rows = rows;
        this.end = end;
    }

    /** Moves to the first key that is not below the given one, and returns whether it is equal. */
    boolean seek(byte[] key) {
        index = BufferedRows.search(data, rows, 0, key, 0, key.length);
        skipLaterChanges();
        return isValid() && compareTo(key) == 0;
    }

    boolean isValid() {
        return index < rows.length;
    }

    /** Moves to the next key. */
    void next() {
        int from = BufferedRows.keyStart(rows[index]);
        int to = BufferedRows.keyEnd(rows[index]);
        do {
            index++;
        } while (isValid() && BufferedRows.compare(data, rows[index], data, from, to) == 0);
        skipLaterChanges();
    }

    private void skipLaterChanges() {
        while (isValid() && BufferedRows.start(rows[index]) >= end) {
            index++;
        }
    }

    private int compareTo(byte[] key) {
        return BufferedRows.compare(data, rows[index], key, 0, key.length);
    }

    long row() {
        return rows[index];
    }

    /** Returns a copy of the value, or null if the key is deleted. */
    byte[] value() {
        return BufferedRows.value(data, rows[index]);
    }

    /** Scans a range of the database with these changes applied, as {@link StoreReader#scan} does. */
    void scanOver(RocksIterator stored, byte[] from, byte[] to, StoreReader.Visitor visitor) throws RocksDBException {
        seek(from);
        stored.seek(from);
        byte[] storedKey = keyBelow(stored, to);
        while (true) {
            boolean hasChange = isValid() && (to == null || compareTo(to) < 0);
            if (!hasChange && storedKey == null) {
                return;
            }
            int order = !hasChange ? 1 : storedKey == null ? -1 : compareTo(storedKey);
            boolean continues = order > 0 ? visitor.visit(storedKey, stored.value()) : visitChange(visitor);
            if (!continues) {
                return;
            }
            if (order >= 0) {
                stored.next();
                storedKey = keyBelow(stored, to);
            }
        }
    }

    private boolean visitChange(StoreReader.Visitor visitor) {
        byte[] key = Arrays.copyOfRange(data, BufferedRows.keyStart(row()), BufferedRows.keyEnd(row()));
        byte[] value = value();
        next();
        return value == null || visitor.visit(key, value);
    }

    /** Returns the iterator's key, or null at the end of the range. */
    private static byte[] keyBelow(RocksIterator stored, byte[] to) throws RocksDBException {
        if (!stored.isValid()) {
            stored.status();
            return null;
        }
        byte[] key = stored.key();
        return to == null || Arrays.compareUnsigned(key, to) < 0 ? key : null;
    }
}
