package org.tallystick.internal.node.chain;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.execution.KeyWrite;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StoreReader;

/**
 * A row of {@link ColumnFamily#KEY_WRITES}: part of the writes of one block, sorted by key and then newest first.
 *
 * @param isLast whether the block has no further page
 * @param bytes the size of the row's value
 */
record KeyHistoryPage(List<KeyWrite> writes, boolean isLast, int bytes) {
    static final int KEY_BYTES = Long.BYTES + Integer.BYTES;

    private static final int WRITE_OVERHEAD = Hash.SIZE + 2 * Integer.BYTES;
    private static final int TRAILER_BYTES = 1 + Integer.BYTES;
    private static final int REMOVED = Integer.MAX_VALUE; // in place of a size

    static byte[] key(long height, int number) {
        return ByteBuffer.allocate(KEY_BYTES).putLong(height).putInt(number).array();
    }

    static int sizeOf(KeyWrite write) {
        return WRITE_OVERHEAD + (write.value().isPresent() ? write.value().get().size() : 0);
    }

    /** @param writeBytes the sum of {@link #sizeOf} over the writes */
    static byte[] encode(byte[] key, List<KeyWrite> writes, int writeBytes, boolean isLast) {
        byte[] row = new byte[writeBytes + TRAILER_BYTES];
        ByteBuffer out = ByteBuffer.wrap(row);
        int at = 0;
        for (KeyWrite write : writes) {
            Bytes value = write.value().orElse(null);
            write.key().copyTo(row, at);
            out.putInt(at + Hash.SIZE, write.position());
            out.putInt(at + Hash.SIZE + Integer.BYTES, value == null ? REMOVED : value.size());
            at += WRITE_OVERHEAD;
            if (value != null) {
                value.copyTo(row, at);
                at += value.size();
            }
        }
        out.put(at, (byte) (isLast ? 1 : 0)).putInt(at + 1, checksum(key, row));
        return row;
    }

    private static int checksum(byte[] key, byte[] row) {
        CRC32C crc = new CRC32C();
        crc.update(key);
        crc.update(row, 0, row.length - Integer.BYTES);
        return (int) crc.getValue();
    }

    /** Reads a page that must exist; throws CORRUPT if it is missing or modified. */
    static KeyHistoryPage read(StoreReader store, long height, int number) {
        byte[] key = key(height, number);
        byte[] row = store.get(ColumnFamily.KEY_WRITES, key);
        try {
            if (row == null) {
                throw new MalformedException("page " + number + " is missing");
            }
            return decode(key, row);
        } catch (MalformedException e) {
            throw ChainReader.corrupt("key history of block " + height, e);
        }
    }

    static KeyHistoryPage decode(byte[] key, byte[] row) throws MalformedException {
        if (row.length < TRAILER_BYTES
                || ByteBuffer.wrap(row).getInt(row.length - Integer.BYTES) != checksum(key, row)) {
            throw new MalformedException("checksum mismatch");
        }
        CanonicalReader in = new CanonicalReader(row);
        List<KeyWrite> writes = new ArrayList<>();
        while (in.remaining() > TRAILER_BYTES) {
            Hash hashedKey = in.hash("key");
            int position = in.u32("position", Integer.MAX_VALUE);
            int size = in.u32("size", REMOVED);
            Optional<Bytes> value = size == REMOVED ? Optional.empty() : Optional.of(in.raw("value", size));
            writes.add(new KeyWrite(hashedKey, value, position));
        }
        return new KeyHistoryPage(writes, in.u8("last page") == 1, row.length);
    }
}
