package org.tallystick.internal.state;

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
 * The layout of the state in the store. The row of a key is its record, {@link StateRecords}; but that of a value above
 * {@value #MAX_CONCURRENT} bytes is in {@link ColumnFamily#LARGE_VALUES}, and the row has only the hash of the value, so
 * that the neighbours of a large value, which are read with it, are read without it.
 *
 * <p>A change of a small value need not know whether it was large before: for each beginning of a key within its subtree it is
 * kept in memory whether any large value has it, and if so the store is asked. Changes come from one thread, which commits them before it
 * brings others, and none has a key twice.
 */
public final class StateRows {
    /** The most bytes of a value that stands in the row of its key. */
    public static final int MAX_CONCURRENT = 1 << 10;

    /** Only who is overtaken by a commit each time would need more. */
    private static final int LOOKS = 8;

    private static final int BEGINNING_BITS = 12;

    /** How many bits of the first word of a key follow its beginning. */
    private static final int BITS_AFTER_BEGINNING = Long.SIZE - StateKeys.SUBTREE_BITS - BEGINNING_BITS;

    /** What no record begins with, as the name of a name space is not that long. */
    private static final byte ELSEWHERE = (byte) 0xFF;

    private final StoreReader store;
    private final boolean[] large = new boolean[1 << BEGINNING_BITS];

    /** Of a store that has no large values. */
    public StateRows(StoreReader store) {
        this.store = store;
    }

    /** Of a store as it is; looks for at most one large value for each beginning of a key in each subtree. */
    public static StateRows of(StoreReader store) {
        StateRows rows = new StateRows(store);
        byte[] from = {};
        while (from != null) {
            byte[][] found = new byte[1][];
            store.scan(ColumnFamily.LARGE_VALUES, from, null, (key, value) -> {
                found[0] = key;
                return false;
            });
            if (found[0] != null && found[0].length != Hash.SIZE) {
                throw new StorageException(
                        StorageException.Kind.CORRUPT, "a large value has a key of " + found[0].length + " bytes");
            }
            from = found[0] == null ? null : rows.note(Hash.of(found[0]));
        }
        return rows;
    }

    /** Notes a large value; returns where the next beginning is, or null after the last. */
    private byte[] note(Hash key) {
        large[beginningOf(key)] = true;
        long next = ((key.word(0) >>> BITS_AFTER_BEGINNING) + 1) << BITS_AFTER_BEGINNING;
        return next == 0 ? null : ByteBuffer.allocate(Long.BYTES).putLong(next).array();
    }

    private static int beginningOf(Hash key) {
        return (int) (key.word(0) >>> BITS_AFTER_BEGINNING) & ((1 << BEGINNING_BITS) - 1);
    }

    /** Sets a key to a record of it, or removes it with null. */
    public void put(WriteBatch batch, Hash key, byte[] record) {
        byte[] row = key.toArray();
        boolean beside = record == null || record.length - StateRecords.valueAt(record) <= MAX_CONCURRENT;
        if (!beside) {
            note(key);
            batch.put(ColumnFamily.LARGE_VALUES, row, record);
            batch.put(ColumnFamily.STATE, row, elsewhere(record));
            return;
        }
        if (large[beginningOf(key)] && store.get(ColumnFamily.LARGE_VALUES, row) != null) {
            batch.delete(ColumnFamily.LARGE_VALUES, row);
        }
        if (record == null) {
            batch.delete(ColumnFamily.STATE, row);
        } else {
            batch.put(ColumnFamily.STATE, row, record);
        }
    }

    private static byte[] elsewhere(byte[] record) {
        byte[] row = new byte[2 + Hash.SIZE];
        Arrays.fill(row, 0, 2, ELSEWHERE);
        int value = StateRecords.valueAt(record);
        Sha256.hash(Bytes.copyOf(record, value, record.length - value)).copyTo(row, 2);
        return row;
    }

    public static boolean isElsewhere(byte[] row) {
        return row.length == 2 + Hash.SIZE && row[0] == ELSEWHERE && row[1] == ELSEWHERE;
    }

    /** The record that a key's row stands for; null when the row says that it is elsewhere, and it is not there. */
    public static byte[] record(StoreReader store, byte[] key, byte[] row) {
        return isElsewhere(row) ? store.get(ColumnFamily.LARGE_VALUES, key) : row;
    }

    /**
     * The stored value of a key, or null. When the key is changed meanwhile, it is what the key had before or has then: of a
     * large value its row and its record are read one after the other, and read again when they do not belong together.
     */
    public static Bytes read(StoreReader store, HashedKey key) {
        byte[] hashed = key.hash().toArray();
        for (int look = 0; look < LOOKS; look++) {
            byte[] row = store.get(ColumnFamily.STATE, hashed);
            if (row == null) {
                return null;
            }
            byte[] record = record(store, hashed, row);
            if (record == row || (record != null && isOf(row, record))) {
                return value(key, record);
            }
        }
        throw corrupt(key, null);
    }

    private static boolean isOf(byte[] row, byte[] record) {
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

    /** The hash of a row's value, or null when it is no row. */
    public static Hash valueHash(byte[] row) {
        if (isElsewhere(row)) {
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
