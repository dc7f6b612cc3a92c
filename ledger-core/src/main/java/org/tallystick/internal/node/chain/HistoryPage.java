package org.tallystick.internal.node.chain;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.merkle.MerkleFrontier;
import org.tallystick.internal.common.merkle.MerkleTree;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.StoreReader;
import org.tallystick.spi.storage.WriteBatch;

/**
 * The hashes of consecutive blocks that a snapshot skips. A page determines every subtree of the history tree that ends in it.
 * Stored pages are untrusted, as they may come from a backup or from a snapshot that was never installed.
 *
 * @param before the tree over all earlier blocks; its size is a multiple of {@link #SIZE}
 * @param blocks from 1 to {@link #SIZE} block hashes, lowest first
 */
public record HistoryPage(MerkleFrontier before, List<Hash> blocks) {
    /** The number of blocks in a full page; a power of two. */
    public static final int SIZE = 1_024;

    private static final byte[] PREFIX = Bytes.utf8("skipped").toArray();

    /** Validates the alignment and the number of blocks. */
    public HistoryPage {
        blocks = List.copyOf(blocks);
        if (before.size() % SIZE != 0 || blocks.isEmpty() || blocks.size() > SIZE) {
            throw new IllegalArgumentException(blocks.size() + " blocks from " + before.size() + " are not a page");
        }
    }

    /** Assembles the page that ends just below a positive height; empty if the store lacks any part of it. */
    public static Optional<HistoryPage> below(StoreReader store, long end) {
        long start = (end - 1) / SIZE * SIZE;
        Optional<HistoryPage> stored = read(store, start);
        Optional<MerkleFrontier> before = stored.map(HistoryPage::before)
                .or(() -> new HistoryTree(store).frontier(start).map(MerkleFrontier::decode));
        ChainReader reader = new ChainReader(store);
        List<Hash> blocks = new ArrayList<>();
        for (long next = start; before.isPresent() && next < end; next++) {
            long height = next;
            Optional<Hash> block = stored.flatMap(page -> page.block(height)).or(() -> reader.hash(height));
            if (block.isEmpty()) {
                return Optional.empty();
            }
            blocks.add(block.get());
        }
        return before.map(frontier -> new HistoryPage(frontier, blocks));
    }

    /** Reads the stored page for a height. It may end below that height. */
    static Optional<HistoryPage> read(StoreReader store, long height) {
        return StorageException.unlessCorrupt(() -> Optional.ofNullable(store.get(ColumnFamily.META, key(height))))
                .flatMap(HistoryPage::decode)
                .filter(page -> page.before.size() / SIZE == height / SIZE);
    }

    /** Returns a block's hash in its stored page, which the caller must have authenticated. */
    public static Optional<Hash> storedBlock(StoreReader store, long height) {
        return read(store, height).flatMap(page -> page.block(height));
    }

    /** Returns a block's hash in an authentic tree, if the stored pages lead down to it. */
    static Optional<Hash> blockIn(StoreReader store, MerkleFrontier tree, long height) {
        Optional<HistoryPage> page = lastOf(store, tree);
        while (page.isPresent() && page.get().before.size() > height) {
            page = lastOf(store, page.get().before);
        }
        return page.flatMap(found -> found.block(height));
    }

    private static Optional<HistoryPage> lastOf(StoreReader store, MerkleFrontier tree) {
        return read(store, tree.size() - 1).filter(page -> page.isLastOf(tree));
    }

    public void write(LedgerStore store) {
        store.commit(new WriteBatch().put(ColumnFamily.META, key(before.size()), encode()));
    }

    private static byte[] key(long height) {
        return ByteBuffer.allocate(PREFIX.length + Long.BYTES)
                .put(PREFIX)
                .putLong(height / SIZE)
                .array();
    }

    public byte[] encode() {
        CanonicalWriter out = new CanonicalWriter(1024 + Hash.SIZE * blocks.size())
                .bytes16(before.encode())
                .u16(blocks.size());
        blocks.forEach(out::hash);
        return out.toArray();
    }

    /** Decodes a page; empty if it is malformed. */
    public static Optional<HistoryPage> decode(byte[] encoded) {
        try {
            return Optional.of(CanonicalReader.whole(
                    Bytes.wrap(encoded),
                    "history page",
                    in -> new HistoryPage(
                            MerkleFrontier.decode(in.bytes16("history", 0xFFFF)),
                            in.list(in.u16("number of blocks"), reader -> reader.hash("block")))));
        } catch (MalformedException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Returns whether this is the last page of a tree, which then authenticates both its blocks and {@link #before}. */
    public boolean isLastOf(MerkleFrontier tree) {
        return before.size() == tree.size() - blocks.size() && after().equals(tree);
    }

    /** Returns the tree over this page's blocks and all earlier ones. */
    public MerkleFrontier after() {
        MerkleFrontier after = before;
        for (Hash block : blocks) {
            after = after.append(BlockState.historyLeaf(block));
        }
        return after;
    }

    Optional<Hash> block(long height) {
        long index = height - before.size();
        return index >= 0 && index < blocks.size() ? Optional.of(blocks.get((int) index)) : Optional.empty();
    }

    /** Returns the root of a complete subtree, if it ends in this page or is a peak of {@link #before}. */
    Optional<Hash> subtree(long from, long to) {
        long start = before.size();
        List<Hash> peaks = before.peaks();
        if (to <= start) {
            boolean isPeak = Long.lowestOneBit(to) == to - from && start - to < to - from;
            return isPeak ? Optional.of(peaks.get(Long.bitCount(from))) : Optional.empty();
        } else if (to - start > blocks.size()) {
            return Optional.empty();
        }
        Hash root = MerkleTree.root(blocks.subList((int) Math.max(0, from - start), (int) (to - start)).stream()
                .map(BlockState::historyLeaf)
                .toList());
        for (int i = peaks.size() - 1; i >= Long.bitCount(from); i--) {
            root = MerkleTree.nodeHash(peaks.get(i), root);
        }
        return Optional.of(root);
    }
}
