package org.tallystick.internal.node.chain;

import java.util.Arrays;
import java.util.Comparator;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.execution.state.StateRecords;
import org.tallystick.internal.execution.state.StateRows;
import org.tallystick.internal.execution.trie.StateChunk;
import org.tallystick.internal.execution.trie.TriePrefix;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.WriteBatch;

/**
 * Keeps historical state readable across a snapshot. Historical state is the current state with later changes undone, so this
 * records all differences to the snapshot as changes of the first skipped block. It runs before the state is replaced, and
 * writes the same rows again after a crash.
 */
final class StateDiffWriter {
    private final LedgerStore store;
    private final ColumnCursor oldState;
    private final long height;
    private WriteBatch batch = new WriteBatch();
    private long rows;
    private long sum;

    private StateDiffWriter(LedgerStore store, long height) {
        this.store = store;
        this.oldState = new ColumnCursor(store, ColumnFamily.STATE, Hash.SIZE);
        this.height = height;
    }

    /** Does nothing if the node has no historical state up to its head, or if the differences are already recorded. */
    static void write(LedgerStore store, Snapshot.Plan plan, long head) {
        StateHistoryExtent extent = StateHistoryExtent.read(store);
        if (head == 0 || extent.upTo() != head) {
            return;
        }
        StateDiffWriter writer = new StateDiffWriter(store, head + 1);
        SnapshotStagingArea stage = new SnapshotStagingArea(store);
        plan.prefixes().stream()
                .sorted(Comparator.comparing(TriePrefix::prefix))
                .forEach(prefix -> stage.get(prefix).entries().forEach(writer::compare));
        writer.finish(extent, plan.snapshot().header().height());
    }

    private void compare(StateChunk.Entry entry) {
        byte[] key = entry.key().toArray();
        while (oldState.peek() != null && Arrays.compareUnsigned(oldState.peek().key(), key) < 0) {
            putOld(oldState.next());
        }
        if (oldState.peek() == null || !Arrays.equals(oldState.peek().key(), key)) {
            put(entry.key(), null);
            return;
        }
        ColumnCursor.Row old = oldState.next();
        if (!entry.valueHash().equals(StateRows.valueHash(old.value()))) {
            putOld(old);
        }
    }

    private void putOld(ColumnCursor.Row row) {
        byte[] record = StateRows.record(store, row.key(), row.value());
        try {
            if (record == null) {
                throw new MalformedException("a large value is missing");
            }
            put(Hash.of(row.key()), StateRecords.valueIn(record));
        } catch (MalformedException e) {
            throw ChainReader.corrupt("value of key " + Hash.of(row.key()), e);
        }
    }

    private void put(Hash key, Bytes before) {
        byte[] row = StateHistoryValues.key(key, height);
        byte[] value = StateHistoryValues.value(before);
        batch.put(ColumnFamily.OLD_STATE, row, value);
        rows++;
        sum += StateHistoryValues.rowChecksum(row, value);
        if (batch.sizeInBytes() > Backup.BYTES_PER_BATCH) {
            store.commit(batch);
            batch = new WriteBatch();
        }
    }

    private void finish(StateHistoryExtent before, long snapshotHeight) {
        while (oldState.peek() != null) {
            putOld(oldState.next());
        }
        StateHistoryExtent after = new StateHistoryExtent(
                before.from(),
                snapshotHeight,
                before.sweep(),
                before.rows() + rows,
                (before.sum() + sum) & Long.MAX_VALUE);
        store.commit(batch.put(ColumnFamily.META, StateHistoryExtent.KEY, after.encode()));
    }
}
