package org.tallystick.storage.rocksdb;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.function.ToIntFunction;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.WriteBatch;

/**
 * Serialises a batch in RocksDB's native format (write_batch.cc; used in its write-ahead log, and stable since 3.0). The batch
 * then takes one JNI call instead of one per change, where call overhead would dominate.
 *
 * <p>Eight bytes for the sequence number and four for the number of changes, little-endian; then for each change its
 * kind, its column family, its key, and for a put its value, the last two with their lengths before them. Numbers after
 * the first twelve bytes are base-128 varints.
 */
final class SerializedBatch {
    static final int HEADER = 12;
    static final byte DELETE = 4;

    private static final int COUNT_AT = 8;
    private static final byte PUT = 5;

    private SerializedBatch() {}

    /** Serializes a batch; {@code familyOf} maps a column family to its id. */
    static byte[] of(WriteBatch batch, ToIntFunction<ColumnFamily> familyOf) {
        List<WriteBatch.Change> changes = batch.changes();
        byte[] out = allocate(changes.size(), size(batch, familyOf));
        int at = HEADER;
        for (int i = 0; i < changes.size(); i++) {
            WriteBatch.Change change = changes.get(i);
            byte[] value = change.value();
            out[at] = value == null ? DELETE : PUT;
            at = putVarint(out, at + 1, familyOf.applyAsInt(change.column()));
            at = putBytes(out, at, change.key());
            if (value != null) {
                at = putBytes(out, at, value);
            }
        }
        return out;
    }

    /** Returns a batch with only its header filled in. */
    static byte[] allocate(int changes, int changeBytes) {
        byte[] out = new byte[HEADER + changeBytes];
        ByteBuffer.wrap(out).order(ByteOrder.LITTLE_ENDIAN).putInt(COUNT_AT, changes);
        return out;
    }

    private static int size(WriteBatch batch, ToIntFunction<ColumnFamily> familyOf) {
        List<WriteBatch.Change> changes = batch.changes();
        long size = batch.sizeInBytes();
        for (int i = 0; i < changes.size(); i++) {
            WriteBatch.Change change = changes.get(i);
            size += 1
                    + varintSize(familyOf.applyAsInt(change.column()))
                    + varintSize(change.key().length)
                    + (change.value() == null ? 0 : varintSize(change.value().length));
        }
        return Math.toIntExact(size);
    }

    /** Returns whether bytes consist of a header and complete changes, in column families below a bound. */
    static boolean isWellFormed(byte[] batch, int familyBound) {
        if (batch.length < HEADER) {
            return false;
        }
        ByteBuffer in = ByteBuffer.wrap(batch).position(HEADER);
        while (in.hasRemaining()) {
            byte kind = in.get();
            boolean isChange = (kind == PUT || kind == DELETE)
                    && readVarint(in, familyBound - 1) >= 0
                    && skipBytes(in, WriteBatch.MAX_KEY)
                    && (kind == DELETE || skipBytes(in, batch.length));
            if (!isChange) {
                return false;
            }
        }
        return true;
    }

    private static boolean skipBytes(ByteBuffer in, int maxLength) {
        int length = readVarint(in, maxLength);
        if (length < 0 || length > in.remaining()) {
            return false;
        }
        in.position(in.position() + length);
        return true;
    }

    /** Returns -1 unless a number up to a maximum follows in its shortest form. */
    private static int readVarint(ByteBuffer in, int max) {
        long number = 0;
        for (int size = 1; size <= varintSize(max) && in.hasRemaining(); size++) {
            byte next = in.get();
            number |= (next & 0x7FL) << (7 * (size - 1));
            if (next >= 0) {
                return number <= max && size == varintSize((int) number) ? (int) number : -1;
            }
        }
        return -1;
    }

    /** One byte per seven significant bits, and one for zero. */
    static int varintSize(int number) {
        return (38 - Integer.numberOfLeadingZeros(number | 1)) / 7;
    }

    static int varintAt(byte[] bytes, int from) {
        int number = 0;
        for (int at = from; ; at++) {
            number |= (bytes[at] & 0x7F) << (7 * (at - from));
            if (bytes[at] >= 0) {
                return number;
            }
        }
    }

    private static int putBytes(byte[] out, int from, byte[] bytes) {
        int at = putVarint(out, from, bytes.length);
        System.arraycopy(bytes, 0, out, at, bytes.length);
        return at + bytes.length;
    }

    private static int putVarint(byte[] out, int from, int number) {
        int at = from;
        int rest = number;
        while (rest >= 0x80) {
            out[at++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        out[at] = (byte) rest;
        return at + 1;
    }
}
