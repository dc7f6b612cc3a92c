package org.tallystick.internal.node.chain;

import java.util.Arrays;
import java.util.Optional;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.internal.common.merkle.MerkleFrontier;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.StoreReader;
import org.tallystick.spi.storage.WriteBatch;

/**
 * Incrementally rebuilds the history tree from the headers, and reports corrupt or missing records. A node that started from a
 * snapshot lacks some headers, so it has nothing to compare. Not thread-safe; blocks on disk I/O.
 */
public final class HistoryCheck {
    private final StoreReader store;
    private final BlockHeader last;
    private MerkleFrontier tree = MerkleFrontier.EMPTY;
    private boolean finished;

    HistoryCheck(StoreReader store, BlockHeader last) {
        this.store = store;
        this.last = last;
    }

    /** Returns whether the check has finished, because all blocks are compared or a header is missing. */
    public boolean isFinished() {
        return finished;
    }

    public long height() {
        return tree.size();
    }

    /** Checks the next batch of blocks, and returns the writes that repair their part of the tree. */
    public WriteBatch next(int blocks) {
        WriteBatch changes = new WriteBatch();
        for (int i = 0; i < blocks && !finished; i++) {
            Optional<BlockHeader> header =
                    StorageException.unlessCorrupt(() -> new ChainReader(store).header(tree.size()));
            // the rebuilt root must match the header's history root, or the headers are not from this chain
            finished = header.isEmpty()
                    || !header.get().historyRoot().equals(tree.root())
                    || isFromEpochProof(header.get());
            if (!finished) {
                compare(header.get(), changes);
                finished = header.get().height() == last.height();
            }
        }
        return changes;
    }

    /** A snapshot leaves the last header of each skipped epoch, without proof that it is an ancestor. */
    private boolean isFromEpochProof(BlockHeader header) {
        return StorageException.unlessCorrupt(
                        () -> Optional.of(new ChainReader(store).mayBeUnconfirmedTransition(header)
                                && !Columns.Retained.read(store).contains(header.height())))
                .orElse(false);
    }

    private void compare(BlockHeader header, WriteBatch changes) {
        Hash leaf = BlockState.historyLeaf(HeaderCodec.hash(header));
        WriteBatch expected = new WriteBatch();
        HistoryTree.append(expected, tree, leaf);
        for (WriteBatch.Change node : expected.changes()) {
            Optional<byte[]> stored = StorageException.unlessCorrupt(
                    () -> Optional.ofNullable(store.get(ColumnFamily.HISTORY, node.key())));
            if (stored.filter(found -> Arrays.equals(found, node.value())).isEmpty()) {
                changes.put(ColumnFamily.HISTORY, node.key(), node.value());
            }
        }
        tree = tree.append(leaf);
    }
}
