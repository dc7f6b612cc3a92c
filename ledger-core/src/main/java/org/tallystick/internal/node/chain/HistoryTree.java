package org.tallystick.internal.node.chain;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.tallystick.api.BlockRange;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.internal.common.merkle.MerkleFrontier;
import org.tallystick.internal.common.merkle.MerkleProofs;
import org.tallystick.internal.common.merkle.MerkleTree;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.StoreReader;
import org.tallystick.spi.storage.WriteBatch;

/**
 * The RFC 6962 Merkle tree over all final block hashes, stored as the roots of its complete subtrees. It takes two records per
 * block on average, and a few dozen reads per proof regardless of chain length. A node that started from a snapshot lacks older
 * records, for which it uses {@link BackfilledHistory}.
 */
record HistoryTree(StoreReader store) {
    /** Thrown when a subtree was never stored on this node. */
    static final class Missing extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Missing() {
            super("a part of the history is not kept here", null, false, false);
        }
    }

    /** Stores a block's leaf, and every subtree that it completes. */
    static void append(WriteBatch batch, MerkleFrontier before, Hash leaf) {
        put(batch, 0, before.size(), leaf);
        List<Hash> peaks = before.peaks();
        Hash node = leaf;
        int completed = Long.numberOfTrailingZeros(before.size() + 1);
        for (int level = 1; level <= completed; level++) {
            node = MerkleTree.nodeHash(peaks.get(peaks.size() - level), node);
            put(batch, level, before.size() >>> level, node);
        }
    }

    /** Initialises the tree from a frontier whose leaves are unknown. */
    static void initialize(WriteBatch batch, MerkleFrontier frontier) {
        long from = 0;
        for (Hash peak : frontier.peaks()) {
            int level = 63 - Long.numberOfLeadingZeros(frontier.size() - from);
            put(batch, level, from >>> level, peak);
            from += 1L << level;
        }
    }

    /** Adds the subtrees that backfilled leaves complete in a tree of the given size. Each leaf is in the batch or in the store. */
    void completeAbove(WriteBatch batch, BlockRange leaves, long size) {
        Map<Bytes, Hash> added = new HashMap<>();
        batch.changes().stream()
                .filter(change -> change.column() == ColumnFamily.HISTORY)
                .forEach(change -> added.put(Bytes.wrap(change.key()), Hash.of(change.value())));
        for (int level = 1; size >>> level > 0; level++) {
            for (long index = leaves.from() >>> level; index <= leaves.to() >>> level; index++) {
                Optional<Hash> left = node(added, level - 1, 2 * index);
                Optional<Hash> right = node(added, level - 1, 2 * index + 1);
                if (left.isPresent()
                        && right.isPresent()
                        && node(added, level, index).isEmpty()) {
                    Hash node = MerkleTree.nodeHash(left.get(), right.get());
                    added.put(Bytes.wrap(key(level, index)), node);
                    put(batch, level, index, node);
                }
            }
        }
    }

    private Optional<Hash> node(Map<Bytes, Hash> added, int level, long index) {
        byte[] key = key(level, index);
        return Optional.ofNullable(added.get(Bytes.wrap(key)))
                .or(() -> StorageException.unlessCorrupt(
                                () -> Optional.ofNullable(store.get(ColumnFamily.HISTORY, key)))
                        .filter(stored -> stored.length == Hash.SIZE)
                        .map(Hash::of));
    }

    private static void put(WriteBatch batch, int level, long index, Hash node) {
        batch.put(ColumnFamily.HISTORY, key(level, index), node.toArray());
    }

    static byte[] leafKey(long height) {
        return key(0, height);
    }

    private static byte[] key(int level, long index) {
        return ByteBuffer.allocate(1 + Long.BYTES)
                .put((byte) level)
                .putLong(index)
                .array();
    }

    /** Returns an inclusion proof in the tree over the first {@code size} blocks; empty if records are missing. */
    Optional<List<Hash>> inclusion(long index, long size) {
        return known(() -> MerkleProofs.inclusion(this::root, index, size));
    }

    /** Returns a consistency proof between two tree sizes; empty if records are missing. */
    Optional<List<Hash>> consistency(long oldSize, long size) {
        return known(() -> MerkleProofs.consistency(this::root, oldSize, size));
    }

    static <T> Optional<T> known(Supplier<T> reading) {
        try {
            return Optional.of(reading.get());
        } catch (Missing e) {
            return Optional.empty();
        }
    }

    /** Returns the frontier of the first {@code size} blocks; empty if records are missing. */
    Optional<Bytes> frontier(long size) {
        CanonicalWriter out = new CanonicalWriter(1024).u64(size);
        long from = 0;
        for (int level = 62; level >= 0; level--) {
            if ((size >>> level & 1) == 1) {
                byte[] stored = store.get(ColumnFamily.HISTORY, key(level, from >>> level));
                if (stored == null || stored.length != Hash.SIZE) {
                    return Optional.empty();
                }
                out.raw(Bytes.wrap(stored));
                from += 1L << level;
            }
        }
        return Optional.of(out.toBytes());
    }

    /** Returns the frontier below a block; empty unless the stored subtrees have its history root. */
    Optional<MerkleFrontier> frontierBefore(BlockHeader header) {
        return frontier(header.height())
                .map(MerkleFrontier::decode)
                .filter(below -> below.root().equals(header.historyRoot()));
    }

    /** Like {@link #frontierBefore}, but includes the block. */
    Optional<MerkleFrontier> frontierAfter(BlockHeader header) {
        return frontierBefore(header).map(below -> below.append(BlockState.historyLeaf(HeaderCodec.hash(header))));
    }

    /**
     * Returns whether a record follows from its block's header or its two children. Otherwise it came with a snapshot, and must
     * be part of a stored header's history root. If this holds for all records, the tree is as authentic as the headers.
     */
    boolean followsFromHeaders(byte[] key, Hash node) {
        int level = key[0];
        long index = ByteBuffer.wrap(key).getLong(1);
        if (!Arrays.equals(key, key(level, index)) || level < 0 || Long.numberOfLeadingZeros(index) <= level + 2) {
            return false;
        }
        ChainReader reader = new ChainReader(store);
        long from = index << level;
        long size = 1L << level;
        Optional<Hash> derived = level == 0
                ? reader.header(index).map(HeaderCodec::hash).map(BlockState::historyLeaf)
                : known(() -> MerkleTree.nodeHash(root(from, from + size / 2), root(from + size / 2, from + size)));
        if (derived.isPresent()) {
            return derived.get().equals(node);
        }
        Optional<Long> height = reader.first(ColumnFamily.HEADERS, from + size);
        while (index % 2 == 0 && height.isPresent() && height.get() < from + 2 * size) {
            if (reader.header(height.get())
                    .filter(header -> !RecoveryBlock.isRecovery(header))
                    .flatMap(this::frontierAfter)
                    .isPresent()) {
                return true;
            }
            height = reader.first(ColumnFamily.HEADERS, height.get() + 1);
        }
        return false;
    }

    /** Returns the root of the first {@code size} blocks, at least one; empty if records are missing. */
    Optional<Hash> root(long size) {
        return known(() -> root(0, size));
    }

    /** Returns the root of a subtree that is complete or on the right edge. */
    Hash root(long from, long to) {
        long size = to - from;
        int level = 63 - Long.numberOfLeadingZeros(size);
        byte[] stored = store.get(ColumnFamily.HISTORY, key(level, from >>> level));
        if (stored == null) {
            throw new Missing();
        } else if (stored.length != Hash.SIZE) {
            throw ChainReader.corrupt("history of the blocks from " + from, null);
        }
        long complete = 1L << level;
        return size == complete ? Hash.of(stored) : MerkleTree.nodeHash(Hash.of(stored), root(from + complete, to));
    }
}
