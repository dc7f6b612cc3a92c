package org.tallystick.internal.node.chain;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.tallystick.model.Bytes;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.VoteJournal;
import org.tallystick.spi.storage.WriteBatch;

/**
 * A second state inside a node's store, in which a {@link HistoryReplay} executes old blocks. It has its own rows for the state and
 * the head, reads the node's headers, and discards all other writes. No backup restores it. Blocks on disk I/O.
 */
record ScratchStore(LedgerStore store) implements LedgerStore {
    /** Its rows are in the snapshot staging column, from this key up to {@link #END}. */
    static final byte[] START = Bytes.utf8("replayed/").toArray();

    static final byte[] END = Bytes.utf8("replayed0").toArray();

    /** The index is part of a row's key. */
    private static final List<ColumnFamily> OWN =
            List.of(ColumnFamily.META, ColumnFamily.STATE, ColumnFamily.LARGE_VALUES, ColumnFamily.BUCKETS);

    private static final Set<ColumnFamily> SHARED = Set.of(ColumnFamily.HEADERS, ColumnFamily.HISTORY);
    private static final int PREFIX_BYTES = START.length + 1;

    private static byte[] key(int column, byte[] key) {
        return ByteBuffer.allocate(PREFIX_BYTES + key.length)
                .put(START)
                .put((byte) column)
                .put(key)
                .array();
    }

    boolean hasHead() {
        return get(ColumnFamily.META, Columns.HEAD) != null;
    }

    /** The head goes first, so that the rest of an interrupted deletion is never taken for a state. */
    void delete() {
        commit(new WriteBatch().delete(ColumnFamily.META, Columns.HEAD));
        new SnapshotStagingArea(store).clear(START, END);
    }

    @Override
    public byte[] get(ColumnFamily column, byte[] key) {
        if (OWN.contains(column)) {
            return store.get(ColumnFamily.SNAPSHOT, key(OWN.indexOf(column), key));
        }
        return SHARED.contains(column) ? store.get(column, key) : null;
    }

    @Override
    public void scan(ColumnFamily column, byte[] from, byte[] to, Visitor visitor) {
        int index = OWN.indexOf(column);
        if (index >= 0) {
            store.scan(
                    ColumnFamily.SNAPSHOT,
                    key(index, from),
                    to == null ? key(index + 1, new byte[0]) : key(index, to),
                    (key, value) -> visitor.visit(Arrays.copyOfRange(key, PREFIX_BYTES, key.length), value));
        } else if (SHARED.contains(column)) {
            store.scan(column, from, to, visitor);
        }
    }

    @Override
    public void commit(WriteBatch batch) {
        WriteBatch own = new WriteBatch();
        for (WriteBatch.Change change : batch.changes()) {
            int index = OWN.indexOf(change.column());
            if (index >= 0 && change.value() == null) {
                own.delete(ColumnFamily.SNAPSHOT, key(index, change.key()));
            } else if (index >= 0) {
                own.put(ColumnFamily.SNAPSHOT, key(index, change.key()), change.value());
            }
        }
        if (!own.changes().isEmpty()) {
            store.commit(own);
        }
    }

    @Override
    public Snapshot snapshot() {
        throw new UnsupportedOperationException("a replayed state has no readers");
    }

    @Override
    public VoteJournal journal() {
        throw new UnsupportedOperationException("a replay does not vote");
    }

    @Override
    public long sizeInBytes() {
        return store.sizeInBytes();
    }

    /** The node's store stays open. */
    @Override
    public void close() {}
}
