package org.tallystick.storage.rocksdb;

import java.util.Arrays;

/**
 * The batches in the {@link CommitLog}, in memory. Reads look here before they ask RocksDB. The batches stay serialized in one
 * reused array, so adding one sorts nothing and leaves no objects for the garbage collector to copy.
 *
 * <p>One thread at a time changes it; any thread may read. Holding its monitor prevents changes.
 */
final class CommitBuffer {
    /** The result of a lookup for a key that has no change here. Compared by identity. */
    static final byte[] UNCHANGED = new byte[0];

    private static final byte[] EMPTY = {};
    private static final byte[] LOWEST_KEY = {};
    private static final int MIN_BYTES = 4 << 10;

    private final int families;
    private Generation current; // guarded by this, like the fields of all generations

    /** The batches between two writes to RocksDB. */
    private static final class Generation {
        final BufferedRows[] rows;
        byte[] data;
        int end;
        int views;

        Generation(int families, byte[] data) {
            this.rows = new BufferedRows[families];
            this.data = data;
            for (int family = 0; family < families; family++) {
                rows[family] = new BufferedRows();
            }
        }

        BufferCursor cursor(int family, int upTo) {
            return new BufferCursor(data, rows[family].sorted(data), upTo);
        }

        byte[] get(int family, byte[] key, int upTo) {
            BufferCursor cursor = cursor(family, upTo);
            return cursor.seek(key) ? cursor.value() : UNCHANGED;
        }
    }

    /** Creates an empty buffer for the column families whose ids are below a bound. */
    CommitBuffer(int families) {
        this.families = families;
        this.current = new Generation(families, EMPTY);
    }

    /** Adds a {@link SerializedBatch}. */
    synchronized void add(byte[] batch) {
        Generation generation = current;
        int end = generation.end + batch.length - SerializedBatch.HEADER;
        if (end > generation.data.length) {
            generation.data = Arrays.copyOf(generation.data, Math.max(MIN_BYTES, 2 * Integer.highestOneBit(end - 1)));
        }
        byte[] data = generation.data;
        System.arraycopy(batch, SerializedBatch.HEADER, data, generation.end, end - generation.end);
        for (int at = generation.end; at < end; ) {
            int family = SerializedBatch.varintAt(data, at + 1);
            at = generation.rows[family].add(data, at, at + 1 + SerializedBatch.varintSize(family));
        }
        generation.end = end;
    }

    /** Adds a batch that was read from the commit log. Returns false, without a change, if it is malformed. */
    boolean addIfWellFormed(byte[] batch) {
        boolean isWellFormed = SerializedBatch.isWellFormed(batch, families);
        if (isWellFormed) {
            add(batch);
        }
        return isWellFormed;
    }

    synchronized boolean isEmpty() {
        return current.end == 0;
    }

    /** Returns a copy of a key's value, null if it is deleted, or {@link #UNCHANGED}. */
    synchronized byte[] get(int family, byte[] key) {
        return current.get(family, key, current.end);
    }

    /** Returns one {@link SerializedBatch} with the newest change of each key, in the order that RocksDB inserts fastest. */
    byte[] coalesce() {
        try (View view = view()) {
            long[] newest = new long[MIN_BYTES / Long.BYTES];
            int count = 0;
            int bytes = 0;
            for (int family = 0; family < families; family++) {
                BufferCursor cursor = view.cursor(family);
                for (cursor.seek(LOWEST_KEY); cursor.isValid(); cursor.next()) {
                    newest = count < newest.length ? newest : Arrays.copyOf(newest, 2 * count);
                    newest[count++] = cursor.row();
                    bytes += BufferedRows.end(view.data, cursor.row()) - BufferedRows.start(cursor.row());
                }
            }
            return copy(view.data, newest, count, bytes);
        }
    }

    private static byte[] copy(byte[] data, long[] rows, int count, int bytes) {
        byte[] batch = SerializedBatch.allocate(count, bytes);
        int at = SerializedBatch.HEADER;
        for (int i = 0; i < count; i++) {
            int length = BufferedRows.end(data, rows[i]) - BufferedRows.start(rows[i]);
            System.arraycopy(data, BufferedRows.start(rows[i]), batch, at, length);
            at += length;
        }
        return batch;
    }

    /** Removes all batches, which RocksDB must have. Open views keep them. */
    synchronized void clear() {
        current = new Generation(families, current.views == 0 ? current.data : EMPTY);
    }

    /** Frees the memory of an empty buffer. */
    synchronized void shrink() {
        current = new Generation(families, EMPTY);
    }

    /** Returns the current content. */
    synchronized View view() {
        current.views++;
        return new View(current);
    }

    /** The content at one time. Thread-safe. Close it once, after which neither it nor its cursors may be used. */
    final class View implements AutoCloseable {
        private final Generation generation;
        private final byte[] data;
        private final int end;

        private View(Generation generation) {
            this.generation = generation;
            this.data = generation.data;
            this.end = generation.end;
        }

        /** Like {@link CommitBuffer#get}. */
        byte[] get(int family, byte[] key) {
            synchronized (CommitBuffer.this) {
                return generation.get(family, key, end);
            }
        }

        BufferCursor cursor(int family) {
            synchronized (CommitBuffer.this) {
                return generation.cursor(family, end);
            }
        }

        @Override
        public void close() {
            synchronized (CommitBuffer.this) {
                generation.views--;
            }
        }
    }
}
