package org.tallystick.internal.chain;

import java.nio.ByteBuffer;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.merkle.MerkleFrontier;
import org.tallystick.model.Bytes;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StoreReader;

/** The layout of the chain's keys and small values in the store. */
final class Columns {
    /** META: the last final block's height, and the history frontier including that block. */
    static final byte[] HEAD = Bytes.utf8("head").toArray();

    /** META: the snapshot that is being installed. */
    static final byte[] INSTALLING = Bytes.utf8("installing").toArray();

    /** META: a restore is in progress or was interrupted. */
    static final byte[] RESTORING = Bytes.utf8("restoring").toArray();

    /** META: the hashes of the values that the latest recovery has overwritten. */
    static final byte[] BEFORE_RECOVERY = Bytes.utf8("before-recovery").toArray();

    /** META: the lowest unpruned height. */
    static final byte[] RETAINED = Bytes.utf8("kept").toArray();

    /** META: the first block that a lagging projection needs. */
    static final byte[] PROJECTION_CURSOR = Bytes.utf8("projection-cursor").toArray();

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

    record Location(long height, int index) {
        byte[] encode() {
            return new CanonicalWriter(12).u64(height).u32(index).toArray();
        }

        static Location decode(Bytes value) throws MalformedException {
            return CanonicalReader.whole(
                    value,
                    "place of a transaction",
                    in -> new Location(in.u64("height"), in.u32("index", Integer.MAX_VALUE)));
        }
    }

    record Head(long height, MerkleFrontier history) {
        byte[] encode() {
            return new CanonicalWriter(128)
                    .u64(height)
                    .bytes16(history.encode())
                    .toArray();
        }

        /** Also throws {@link IllegalArgumentException} if the history is unreadable. */
        static Head decode(byte[] value) throws MalformedException {
            return CanonicalReader.whole(
                    Bytes.wrap(value),
                    "head",
                    in -> new Head(in.u64("height"), MerkleFrontier.decode(in.bytes16("history", 0xFFFF))));
        }
    }

    /**
     * The pruning boundary for transactions, receipts and index entries.
     *
     * @param from the lowest height for which they are retained
     * @param removedBytes the total size of the pruned records
     */
    record Retained(long from, long removedBytes) {
        byte[] encode() {
            return new CanonicalWriter(16).u64(from).u64(removedBytes).toArray();
        }

        static Retained read(StoreReader store) {
            return ChainReader.read(store, ColumnFamily.META, RETAINED, () -> "lowest height kept", Retained::decode)
                    .orElse(new Retained(0, 0));
        }

        private static Retained decode(Bytes value) throws MalformedException {
            return CanonicalReader.whole(
                    value, "lowest height kept", in -> new Retained(in.u64("lowest height"), in.u64("removed bytes")));
        }
    }
}
