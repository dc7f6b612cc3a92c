package org.tallystick.internal.execution.state;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Objects;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.StateKeys;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.StoreReader;
import org.tallystick.spi.storage.WriteBatch;

/**
 * Storage layout of the state. A key's row is its {@linkplain StateRecords record}. For a value above {@link #MAX_INLINE_BYTES}
 * bytes, the record is in {@link ColumnFamily#LARGE_VALUES} and the row holds only the value's hash, so reading neighbouring
 * keys does not load it.
 *
 * <p>Writers need not know whether the previous value was large. An in-memory bitmap records, per key prefix within a subtree,
 * whether any large value has that prefix; only then is the store read. Changes come from a single thread, which commits each
 * batch before the next, and no batch contains a key twice.
 */
public final class StateRows {
    /** Maximum size of a value that is stored inline in its key's row. */
    public static final int MAX_INLINE_BYTES = 1 << 10;

    /** Exceeded only if every attempt races with a commit. */
    private static final int MAX_READ_ATTEMPTS = 8;

    private static final int PREFIX_BITS = 12;
    private static final int PREFIXES_SCANNED_AT_START = 64;

    /** Number of bits after the prefix in the first word of a key. */
    private static final int BITS_AFTER_PREFIX = Long.SIZE - StateKeys.SUBTREE_BITS - PREFIX_BITS;

    /** No record starts with this byte, since no namespace is that long. */
    private static final byte LARGE_VALUE_MARKER = (byte) 0xFF;

    private final StoreReader store;
    private final boolean[] large = new boolean[1 << PREFIX_BITS];
    private byte[] unscannedFrom; // null once the bitmap is complete

    /** Creates the layout for a store without large values. */
    public StateRows(StoreReader store) {
        this.store = store;
    }

    /**
     * Creates the layout for an existing store. Filling the bitmap takes a read per key prefix with a large value. Only the first
     * few are done here, and one more with each change, so that startup time does not grow with the state.
     */
    public static StateRows of(StoreReader store) {
        StateRows rows = new StateRows(store);
        rows.unscannedFrom = new byte[0];
        for (int i = 0; i < PREFIXES_SCANNED_AT_START; i++) {
            rows.scanNextPrefix();
        }
        return rows;
    }

    private void scanNextPrefix() {
        if (unscannedFrom == null) {
            return;
        }
        byte[][] found = new byte[1][];
        store.scan(ColumnFamily.LARGE_VALUES, unscannedFrom, null, (key, value) -> {
            found[0] = key;
            return false;
        });
        if (found[0] != null && found[0].length != Hash.SIZE) {
            throw new StorageException(
                    StorageException.Kind.CORRUPT, "a large value has a key of " + found[0].length + " bytes");
        }
        unscannedFrom = found[0] == null ? null : markLarge(Hash.of(found[0]));
    }

    /** Marks a large value's prefix; returns the start of the next prefix, or null after the last. */
    private byte[] markLarge(Hash key) {
        large[prefixOf(key)] = true;
        long next = ((key.word(0) >>> BITS_AFTER_PREFIX) + 1) << BITS_AFTER_PREFIX;
        return next == 0 ? null : ByteBuffer.allocate(Long.BYTES).putLong(next).array();
    }

    private static int prefixOf(Hash key) {
        return (int) (key.word(0) >>> BITS_AFTER_PREFIX) & ((1 << PREFIX_BITS) - 1);
    }

    /** Writes a key's record, or removes the key if the record is null. */
    public void put(WriteBatch batch, Hash key, byte[] record) {
        byte[] row = key.toArray();
        boolean beside = record == null || record.length - StateRecords.valueAt(record) <= MAX_INLINE_BYTES;
        if (!beside) {
            markLarge(key);
            batch.put(ColumnFamily.LARGE_VALUES, row, record);
            batch.put(ColumnFamily.STATE, row, referenceRow(valueHash(record)));
            return;
        }
        scanNextPrefix();
        boolean mayHaveBeenLarge = unscannedFrom != null || large[prefixOf(key)];
        if (mayHaveBeenLarge && store.get(ColumnFamily.LARGE_VALUES, row) != null) {
            batch.delete(ColumnFamily.LARGE_VALUES, row);
        }
        if (record == null) {
            batch.delete(ColumnFamily.STATE, row);
        } else {
            batch.put(ColumnFamily.STATE, row, record);
        }
    }

    /** Returns the row that has only a value's hash. */
    public static byte[] referenceRow(Hash valueHash) {
        byte[] row = new byte[2 + Hash.SIZE];
        Arrays.fill(row, 0, 2, LARGE_VALUE_MARKER);
        valueHash.copyTo(row, 2);
        return row;
    }

    public static boolean isReference(byte[] row) {
        return row.length == 2 + Hash.SIZE && row[0] == LARGE_VALUE_MARKER && row[1] == LARGE_VALUE_MARKER;
    }

    /** Resolves a row to its record; null if the row references a large value that is missing. */
    public static byte[] record(StoreReader store, byte[] key, byte[] row) {
        return isReference(row) ? store.get(ColumnFamily.LARGE_VALUES, key) : row;
    }

    /**
     * Returns a key's stored value, or null. During a concurrent change, returns either the old or the new value: a large
     * value's row and record are read separately, and reread if they do not match.
     */
    public static Bytes read(StoreReader store, HashedKey key) {
        byte[] hashed = key.hash().toArray();
        for (int look = 0; look < MAX_READ_ATTEMPTS; look++) {
            byte[] row = store.get(ColumnFamily.STATE, hashed);
            if (row == null) {
                return null;
            }
            byte[] record = record(store, hashed, row);
            if (record == row) {
                return value(key, record);
            } else if (record != null && matches(row, record)) {
                int start = StateRecords.valueAt(record); // valid, since the value has a hash
                return Bytes.wrap(record).view(start, record.length - start);
            }
        }
        throw corrupt(key, null);
    }

    private static boolean matches(byte[] row, byte[] record) {
        return Objects.equals(valueHash(record), valueHash(row));
    }

    private static Bytes value(HashedKey key, byte[] record) {
        try {
            return StateRecords.valueIn(record);
        } catch (MalformedException e) {
            throw corrupt(key, e);
        }
    }

    private static StorageException corrupt(HashedKey key, Throwable cause) {
        return new StorageException(
                StorageException.Kind.CORRUPT, "the stored state of key " + key.hash() + " cannot be read", cause);
    }

    /** Returns the hash of a row's value, or null if the row is malformed. */
    public static Hash valueHash(byte[] row) {
        if (isReference(row)) {
            return Hash.of(row, 2);
        }
        int value = StateRecords.valueAt(row);
        if (value < 0) {
            return null;
        }
        MessageDigest digest = Sha256.digest();
        digest.update(row, value, row.length - value);
        return Hash.of(digest.digest());
    }
}
