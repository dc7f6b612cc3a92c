package org.tallystick.internal.node.chain;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StoreReader;

/**
 * Row format of {@link ColumnFamily#OLD_STATE}: maps a key hash and the height of a block that changed the key to its previous
 * value. The value after a block is in the key's first row above that height or, if there is none, in the current state.
 */
final class StateHistoryValues {
    static final int KEY = Hash.SIZE + Long.BYTES;

    private static final byte NONE = 0;
    private static final byte SOME = 1;

    private StateHistoryValues() {}

    static byte[] key(Hash key, long height) {
        byte[] row = new byte[KEY];
        key.copyTo(row, 0);
        ByteBuffer.wrap(row).putLong(Hash.SIZE, height);
        return row;
    }

    static long heightIn(byte[] row) {
        if (row.length != KEY) {
            throw ChainReader.corrupt("key of an old value, of " + row.length + " bytes,", null);
        }
        return ByteBuffer.wrap(row).getLong(Hash.SIZE);
    }

    /** Encodes a previous value; null means absent. */
    static byte[] value(Bytes before) {
        if (before == null) {
            return new byte[] {NONE};
        }
        byte[] value = new byte[1 + before.size()];
        value[0] = SOME;
        before.copyTo(value, 1);
        return value;
    }

    /** Decodes the previous value in a row. */
    static Optional<Bytes> valueIn(byte[] value) throws MalformedException {
        if (value.length == 1 && value[0] == NONE) {
            return Optional.empty();
        }
        if (value.length == 0 || value[0] != SOME) {
            throw new MalformedException("invalid value marker");
        }
        return Optional.of(Bytes.copyOf(value, 1, value.length - 1));
    }

    /** Returns a row's checksum. The sum over all rows detects missing or modified rows. */
    static long rowChecksum(byte[] key, byte[] value) {
        CRC32C crc = new CRC32C();
        crc.update(key);
        crc.update(value);
        return crc.getValue();
    }

    /** Returns a key's value after a block if it changed later; empty if the current value applies. */
    static Optional<Optional<Bytes>> after(StoreReader store, Hash key, long height) {
        byte[][] found = new byte[1][];
        store.scan(ColumnFamily.OLD_STATE, key(key, height + 1), key(key, Long.MAX_VALUE), (row, value) -> {
            found[0] = value;
            return false;
        });
        try {
            return found[0] == null ? Optional.empty() : Optional.of(valueIn(found[0]));
        } catch (MalformedException e) {
            throw ChainReader.corrupt("old value of key " + key, e);
        }
    }
}
