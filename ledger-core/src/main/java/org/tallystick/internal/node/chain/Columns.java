package org.tallystick.internal.node.chain;

import java.nio.ByteBuffer;
import java.util.List;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.index.BlockRanges;
import org.tallystick.internal.common.merkle.MerkleFrontier;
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

    /** META: the blocks that snapshots have skipped. */
    static final byte[] UNEXECUTED = Bytes.utf8("unexecuted").toArray();

    /** META: the pruning boundary, and the gaps above it. */
    static final byte[] RETAINED = Bytes.utf8("kept").toArray();

    /** META: the positions of the consumers for which pruning waits. */
    static final byte[] CONSUMERS = Bytes.utf8("consumers").toArray();

    private Columns() {}

    /** META: the configuration of an epoch after the first. */
    static byte[] config(long epoch) {
        return new CanonicalWriter(16).raw(Bytes.utf8("config")).u64(epoch).toArray();
    }

    static byte[] height(long height) {
        return ByteBuffer.allocate(Long.BYTES).putLong(height).array();
    }

    static long toHeight(byte[] key) {
        if (key.length < Long.BYTES) {
            throw ChainReader.corrupt("height of " + key.length + " bytes", null);
        }
        return ByteBuffer.wrap(key).getLong();
    }

    record Location(long height, int index) {
        byte[] encode() {
            return new CanonicalWriter(12).u64(height).u32(index).toArray();
        }

        /** Returns the transaction among those of its block. Throws CORRUPT if the block has too few. */
        <T> T in(List<T> transactions) {
            if (index >= transactions.size()) {
                throw ChainReader.corrupt("transaction " + index + " of block " + height, null);
            }
            return transactions.get(index);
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
     * Returns the blocks that this node has not executed: one range for each snapshot, ending with its block. Backfill does not
     * change them, since historical state comes only from execution. The key history has its own {@link KeyHistoryStore#gaps}.
     */
    static BlockRanges unexecuted(StoreReader store) {
        String what = "list of unexecuted blocks";
        return ChainReader.read(
                        store,
                        ColumnFamily.META,
                        UNEXECUTED,
                        () -> what,
                        value -> CanonicalReader.whole(value, what, BlockRanges::read))
                .orElse(BlockRanges.NONE);
    }

    /**
     * The blocks whose transactions, receipts and index entries are stored.
     *
     * @param boundary all lower blocks are pruned. Only retention raises it, and nothing lowers it
     * @param gaps the blocks from the boundary on that snapshots have skipped, and that are not backfilled yet
     * @param removedBytes the total size of the pruned records
     */
    record Retained(long boundary, BlockRanges gaps, long removedBytes) {
        boolean contains(long height) {
            return height >= boundary && !gaps.contains(height);
        }

        /** Returns the lowest height from which all blocks are stored. */
        long contiguousFrom() {
            return Math.max(boundary, gaps.end());
        }

        Retained prunedBelow(long height, long bytes) {
            return new Retained(height, gaps.without(0, height), removedBytes + bytes);
        }

        Retained withGaps(BlockRanges others) {
            return new Retained(boundary, others, removedBytes);
        }

        byte[] encode() {
            return gaps.write(new CanonicalWriter(64).u64(boundary))
                    .u64(removedBytes)
                    .toArray();
        }

        static Retained read(StoreReader store) {
            return ChainReader.read(store, ColumnFamily.META, RETAINED, () -> "lowest height kept", Retained::decode)
                    .orElse(new Retained(0, BlockRanges.NONE, 0));
        }

        private static Retained decode(Bytes value) throws MalformedException {
            return CanonicalReader.whole(
                    value,
                    "lowest height kept",
                    in -> new Retained(in.u64("lowest height"), BlockRanges.read(in), in.u64("removed bytes")));
        }
    }
}
