package org.tallystick.internal.node.chain;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.tallystick.api.BlockRef;
import org.tallystick.api.LedgerState.BlockChanges;
import org.tallystick.api.LedgerState.StateEntry;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.StoreReader;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.support.ThrottledLogger;

/**
 * Persists the write sets of recent blocks, in each block's write batch. After a crash, a lagging projection resumes from these
 * rows instead of reading the entire state. The log is only an optimisation: rows that are corrupt or not hash-linked to the
 * head are ignored. Confined to the thread that extends the chain.
 */
final class ChangeLog {
    static final int MAX_BYTES = 8 << 20;
    static final int MAX_BLOCKS = 4_096;

    private static final ThrottledLogger LOG = ThrottledLogger.of(ChangeLog.class);

    private record StoredRow(long height, int bytes) {}

    private final LedgerStore store;
    private final boolean enabled;
    private final Deque<StoredRow> rows = new ArrayDeque<>(); // the oldest first
    private long bytes;

    /** @param enabled if false, existing rows are removed with the next block */
    ChangeLog(LedgerStore store, boolean enabled) {
        this.store = store;
        this.enabled = enabled;
        scan((key, value) -> {
            track(new StoredRow(Columns.toHeight(key), value.length));
            return true;
        });
    }

    /**
     * Adds the rows of new blocks, and the deletion of the oldest rows, to the batch. This log is discarded after a failed
     * commit.
     */
    void extend(WriteBatch batch, Iterable<BlockState> blocks) {
        for (BlockState block : enabled ? blocks : List.<BlockState>of()) {
            byte[] row = encode(block.contractChanges());
            if (row.length <= MAX_BYTES) {
                batch.put(ColumnFamily.CHANGES, Columns.height(block.height()), row);
                track(new StoredRow(block.height(), row.length));
            }
        }
        while (bytes > MAX_BYTES || rows.size() > (enabled ? MAX_BLOCKS : 0)) {
            StoredRow oldest = rows.removeFirst();
            bytes -= oldest.bytes();
            batch.delete(ColumnFamily.CHANGES, Columns.height(oldest.height()));
        }
    }

    private void track(StoredRow row) {
        rows.addLast(row);
        bytes += row.bytes();
    }

    /** Returns the changes of a block and its contiguous stored ancestors, oldest first. */
    List<BlockChanges> upTo(BlockRef head) {
        Deque<BlockChanges> found = new ArrayDeque<>();
        Optional<BlockChanges> next = read(head.height(), head.hash());
        while (next.isPresent()) {
            found.addFirst(next.get());
            next = read(next.get().block().height() - 1, next.get().parent());
        }
        return List.copyOf(found);
    }

    private Optional<BlockChanges> read(long height, Hash hash) {
        try {
            byte[] row = store.get(ColumnFamily.CHANGES, Columns.height(height));
            return row == null
                    ? Optional.empty()
                    : Optional.of(decode(height, row))
                            .filter(changes -> changes.block().hash().equals(hash));
        } catch (MalformedException e) {
            LOG.warn("ignoring the corrupt change log entry of block {}", height, e);
        } catch (StorageException e) {
            e.requireCorrupt();
            LOG.warn("ignoring the unreadable change log entry of block {}", height, e);
        }
        return Optional.empty();
    }

    private void scan(StoreReader.Visitor visitor) {
        try {
            store.scan(ColumnFamily.CHANGES, new byte[0], null, visitor);
        } catch (StorageException e) {
            e.requireCorrupt();
            LOG.warn("some stored changes cannot be read, and are not removed", e);
        }
    }

    private static byte[] encode(BlockChanges changes) {
        CanonicalWriter out = new CanonicalWriter(1_024)
                .hash(changes.block().hash())
                .hash(changes.parent())
                .hash(changes.block().stateRoot())
                .i64(changes.block().timestamp().toEpochMilli())
                .u32(changes.entries().size());
        for (StateEntry entry : changes.entries()) {
            out.bytes16(Bytes.utf8(entry.contract())).bytes32(entry.key());
            out.u8(entry.value().isPresent() ? 1 : 0);
            entry.value().ifPresent(out::bytes32);
        }
        return out.toArray();
    }

    private static BlockChanges decode(long height, byte[] row) throws MalformedException {
        return CanonicalReader.whole(Bytes.wrap(row), "changes", in -> {
            Hash hash = in.hash("block");
            Hash parent = in.hash("parent");
            Hash stateRoot = in.hash("state root");
            BlockRef block = new BlockRef(height, hash, stateRoot, Instant.ofEpochMilli(in.i64("time")));
            return new BlockChanges(block, parent, in.list(in.u32("entries", row.length), ChangeLog::decodeEntry));
        });
    }

    private static StateEntry decodeEntry(CanonicalReader in) throws MalformedException {
        String contract = in.bytes16("contract", MAX_BYTES).toUtf8();
        Bytes key = in.bytes32("key", MAX_BYTES);
        boolean isRemoved = in.u8("presence") == 0;
        return new StateEntry(
                contract, key, isRemoved ? Optional.empty() : Optional.of(in.bytes32("value", MAX_BYTES)));
    }
}
