package org.tallystick.spi.storage;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A batch of changes that become visible and durable atomically. Arrays are not copied and must not be modified until the batch
 * is committed. A batch may be committed more than once. Not thread-safe.
 */
public final class WriteBatch {
    /** The maximum key size in bytes. Keys must not be empty. */
    public static final int MAX_KEY = 1 << 10;

    /** The maximum value size in bytes. Values may be empty. */
    public static final int MAX_VALUE = 64 << 20;

    /** The maximum total size of a batch's keys and values, in bytes. */
    public static final int MAX_BATCH = 512 << 20;

    /**
     * A put or delete.
     *
     * @param column the column family
     * @param key the key
     * @param value the new value, or null to delete the key
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared; avoids copies on the commit path
    public record Change(ColumnFamily column, byte[] key, byte @Nullable [] value) {}

    private final List<Change> changes = new ArrayList<>();
    private long bytes;

    /**
     * Sets a key. Within a batch, the last write to a key wins.
     *
     * @throws IllegalArgumentException if the key, value or batch would exceed its size limit
     */
    public WriteBatch put(ColumnFamily column, byte[] key, byte[] value) {
        Objects.requireNonNull(value, "value");
        if (value.length > MAX_VALUE) {
            throw new IllegalArgumentException("a value has at most " + MAX_VALUE + " bytes, not " + value.length);
        }
        return add(new Change(column, key, value), value.length);
    }

    /**
     * Deletes a key if present.
     *
     * @throws IllegalArgumentException if the key or batch would exceed its size limit
     */
    public WriteBatch delete(ColumnFamily column, byte[] key) {
        return add(new Change(column, key, null), 0);
    }

    private WriteBatch add(Change change, int valueBytes) {
        Objects.requireNonNull(change.column(), "column");
        int keyBytes = change.key().length;
        if (keyBytes == 0 || keyBytes > MAX_KEY) {
            throw new IllegalArgumentException("a key has 1 to " + MAX_KEY + " bytes, not " + keyBytes);
        }
        if (bytes + keyBytes + valueBytes > MAX_BATCH) {
            throw new IllegalArgumentException("a batch holds at most " + MAX_BATCH + " bytes: commit it in parts");
        }
        bytes += keyBytes + valueBytes;
        changes.add(change);
        return this;
    }

    /** Returns an unmodifiable live view of the changes, in order. */
    public List<Change> changes() {
        return Collections.unmodifiableList(changes);
    }

    /** Returns the total size of all keys and values, in bytes. */
    public long sizeInBytes() {
        return bytes;
    }
}
