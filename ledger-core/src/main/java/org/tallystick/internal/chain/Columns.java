package org.tallystick.internal.chain;

import java.nio.ByteBuffer;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.crypto.MerkleFrontier;
import org.tallystick.model.Bytes;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StoreReader;

/** The layout of the chain's keys and small values in the store. */
final class Columns {
    /** META: the last final block's height and the history frontier up to and with it. */
    static final byte[] HEAD = Bytes.utf8("head").toArray();

    /** META: the snapshot whose state is being put in place of the present one. */
    static final byte[] INSTALLING = Bytes.utf8("installing").toArray();

    /** META: a backup is being read into this place, or its reading was cut short. */
    static final byte[] RESTORING = Bytes.utf8("restoring").toArray();

    /** META: from which height on blocks are kept as a whole. */
    static final byte[] KEPT = Bytes.utf8("kept").toArray();

    private Columns() {}

    /** META: the configuration of an epoch after the first. */
    static byte[] config(long epoch) {
        return new CanonicalWriter(16).raw(Bytes.utf8("config")).u64(epoch).toArray();
    }

    static byte[] height(long height) {
        return ByteBuffer.allocate(Long.BYTES).putLong(height).array();
    }

    static long toHeight(byte[] key) {
        return ByteBuffer.wrap(key).getLong();
    }

    record Place(long height, int index) {
        byte[] encode() {
            return new CanonicalWriter(12).u64(height).u32(index).toArray();
        }

        static Place decode(Bytes value) throws MalformedException {
            return CanonicalReader.whole(
                    value,
                    "place of a transaction",
                    in -> new Place(in.u64("height"), in.u32("index", Integer.MAX_VALUE)));
        }
    }

    record Head(long height, MerkleFrontier history) {
        byte[] encode() {
            return new CanonicalWriter(128)
                    .u64(height)
                    .bytes16(history.encode())
                    .toArray();
        }

        /** Throws {@link IllegalArgumentException}, too, when the history cannot be read. */
        static Head decode(byte[] value) throws MalformedException {
            return CanonicalReader.whole(
                    Bytes.wrap(value),
                    "head",
                    in -> new Head(in.u64("height"), MerkleFrontier.decode(in.bytes16("history", 0xFFFF))));
        }
    }

    /**
     * Of which blocks transactions, receipts and index entries are kept.
     *
     * @param from the lowest height of which they are
     * @param removedBytes what the records removed below it had
     */
    record Kept(long from, long removedBytes) {
        byte[] encode() {
            return new CanonicalWriter(16).u64(from).u64(removedBytes).toArray();
        }

        static Kept read(StoreReader store) {
            return ChainReader.read(store, ColumnFamily.META, KEPT, () -> "lowest height kept", Kept::decode)
                    .orElse(new Kept(0, 0));
        }

        private static Kept decode(Bytes value) throws MalformedException {
            return CanonicalReader.whole(
                    value, "lowest height kept", in -> new Kept(in.u64("lowest height"), in.u64("removed bytes")));
        }
    }
}
