package org.tallystick.internal.node.chain;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.index.BlockRanges;
import org.tallystick.internal.execution.state.StateRows;
import org.tallystick.internal.execution.trie.BucketTrie;
import org.tallystick.internal.execution.trie.StateTree;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StoreReader;
import org.tallystick.spi.storage.WriteBatch;

/**
 * Verifies historical state at every height: it builds a second trie from the current state, undoes one block after another, and
 * compares each root with its header. The trie is kept in the snapshot staging column, so only a store that no node has open can
 * be checked. Not thread-safe; blocks on disk I/O.
 */
final class StateHistoryReplay {
    private static final ColumnFamily SCRATCH = ColumnFamily.SNAPSHOT;
    private static final int CHANGES_PER_BATCH = 4_096;

    /** The key of an undo record: the complement of a height, so that later blocks sort first, and a hashed key. */
    private static final int UNDO_KEY = Long.BYTES + Hash.SIZE;

    private final LedgerStore store;
    private final Map<Hash, StateTree.Change> unstored = new TreeMap<>();
    private int pending;
    private WriteBatch undoBatch = new WriteBatch();
    private StateTree stored;
    private StateTree tree;

    private StateHistoryReplay(LedgerStore store) {
        this.store = store;
        this.stored = BucketTrie.open(new ScratchReader(store), 0);
        this.tree = stored;
    }

    /** Throws CORRUPT if a state that can be queried differs from its block's state root. */
    static void verify(LedgerStore store, long head) {
        StateHistoryExtent extent = StateHistoryExtent.read(store);
        long lowest = extent.lowest(0);
        BackupVerifier.require(extent.upTo() <= head && lowest <= head, "it has historical state above its last block");
        if (extent.upTo() == head && lowest < head) { // otherwise a node starts its history at the head
            StateHistoryReplay replay = new StateHistoryReplay(store);
            replay.sortByHeight(head);
            replay.undoBlocks(head, lowest);
            Backup.removeIf(store, SCRATCH, (key, value) -> true);
        }
    }

    /** The current state counts as the previous values of the block after the head. */
    private void sortByHeight(long head) {
        store.scan(ColumnFamily.STATE, new byte[0], null, (key, row) -> {
            addUndoRecord(head + 1, key, Optional.of(StateRows.valueHash(row)));
            return true;
        });
        store.scan(ColumnFamily.OLD_STATE, new byte[0], null, (key, row) -> {
            try {
                addUndoRecord(
                        StateHistoryValues.heightIn(key),
                        key,
                        StateHistoryValues.valueIn(row).map(Sha256::hash));
            } catch (MalformedException e) {
                throw ChainReader.corrupt("old value", e);
            }
            return true;
        });
        store.commit(undoBatch);
    }

    private void addUndoRecord(long height, byte[] key, Optional<Hash> valueHash) {
        byte[] undoKey = ByteBuffer.allocate(UNDO_KEY)
                .putLong(~height)
                .put(key, 0, Hash.SIZE)
                .array();
        undoBatch.put(SCRATCH, undoKey, valueHash.map(Hash::toArray).orElse(new byte[0]));
        if (undoBatch.sizeInBytes() > Backup.BYTES_PER_BATCH) {
            store.commit(undoBatch);
            undoBatch = new WriteBatch();
        }
    }

    private void undoBlocks(long head, long lowest) {
        ColumnCursor cursor = new ColumnCursor(store, SCRATCH, UNDO_KEY);
        BlockRanges unexecuted = Columns.unexecuted(store);
        for (long height = head; height >= lowest; height--) {
            List<StateTree.Change> changes = new ArrayList<>();
            while (cursor.peek() != null && ~Columns.toHeight(cursor.peek().key()) == height + 1) {
                ColumnCursor.Row row = cursor.next();
                changes.add(new StateTree.Change(
                        Hash.of(row.key(), Long.BYTES), row.value().length == 0 ? null : Hash.of(row.value())));
                if (changes.size() == CHANGES_PER_BATCH) {
                    apply(changes);
                    changes = new ArrayList<>();
                }
            }
            apply(changes);
            Optional<Hash> root = new ChainReader(store).header(height).map(BlockHeader::stateRoot);
            BackupVerifier.require(
                    unexecuted.roundUp(height) > height || root.equals(Optional.of(tree.root())),
                    "the state after block " + height + " is wrong");
        }
    }

    private void apply(List<StateTree.Change> changes) {
        if (changes.isEmpty()) {
            return;
        }
        tree = tree.with(changes);
        changes.forEach(change -> unstored.put(change.key(), change));
        pending += changes.size();
        if (pending >= CHANGES_PER_BATCH) {
            storeTrie();
        }
    }

    private void storeTrie() {
        WriteBatch buckets = new WriteBatch();
        StateTree.Stored written = tree.store(stored, buckets);
        WriteBatch batch = new WriteBatch();
        buckets.changes().forEach(change -> write(batch, change.column(), change.key(), change.value()));
        unstored.forEach((key, change) -> write(
                batch,
                ColumnFamily.STATE,
                key.toArray(),
                change.valueHash() == null ? null : StateRows.referenceRow(change.valueHash())));
        store.commit(batch);
        written.committed();
        stored = tree;
        unstored.clear();
        pending = 0;
    }

    private static void write(WriteBatch batch, ColumnFamily column, byte[] key, byte[] value) {
        if (value == null) {
            batch.delete(SCRATCH, scratchKey(column, key));
        } else {
            batch.put(SCRATCH, scratchKey(column, key), value);
        }
    }

    /** The trie's two columns each have a prefix, which sorts before all undo records. */
    private static byte prefix(ColumnFamily column) {
        return (byte) (column == ColumnFamily.STATE ? 0 : 1);
    }

    private static byte[] scratchKey(ColumnFamily column, byte[] key) {
        return ByteBuffer.allocate(1 + key.length).put(prefix(column)).put(key).array();
    }

    private record ScratchReader(StoreReader store) implements StoreReader {
        @Override
        public byte[] get(ColumnFamily column, byte[] key) {
            return store.get(SCRATCH, scratchKey(column, key));
        }

        @Override
        public void scan(ColumnFamily column, byte[] from, byte[] to, StoreReader.Visitor visitor) {
            byte[] end = to == null ? new byte[] {(byte) (prefix(column) + 1)} : scratchKey(column, to);
            store.scan(
                    SCRATCH,
                    scratchKey(column, from),
                    end,
                    (key, value) -> visitor.visit(Arrays.copyOfRange(key, 1, key.length), value));
        }
    }
}
