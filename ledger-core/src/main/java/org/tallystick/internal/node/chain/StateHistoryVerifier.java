package org.tallystick.internal.node.chain;

import java.util.Arrays;
import java.util.Optional;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.execution.state.StateRows;
import org.tallystick.internal.execution.trie.StateRoot;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.StoreReader;

/**
 * Verifies historical state. The checksum over all rows detects missing, modified and surplus rows, and the oldest queryable
 * state must match its block's state root. Scans history rows and current values once, with two pages in memory.
 */
final class StateHistoryVerifier {
    private final StoreReader store;
    private final StoreFindings findings;
    private final StateRoot state = new StateRoot();
    private long rows;
    private long sum;

    StateHistoryVerifier(StoreReader store, StoreFindings findings) {
        this.store = store;
        this.findings = findings;
    }

    /** Runs the full check. Does not report errors in the current state. */
    void run(long head, long blocksFrom) {
        try {
            StateHistoryExtent extent = StateHistoryExtent.read(store);
            long lowest = Columns.unexecuted(store).roundUp(extent.lowest(blocksFrom));
            walk(extent, lowest);
            if (rows != extent.rows() || (sum & Long.MAX_VALUE) != extent.sum()) {
                findings.oldState("there are " + rows + " old values, not the " + extent.rows() + " that were written");
            }
            Optional<BlockHeader> header = new ChainReader(store).header(lowest);
            boolean reachesHead = extent.upTo() == head && lowest <= head;
            if (reachesHead
                    && header.isPresent()
                    && !state.root().equals(header.get().stateRoot())) {
                findings.oldState("the state after block " + lowest + " has root " + state.root()
                        + ", but the block has " + header.get().stateRoot());
            }
        } catch (StorageException e) {
            e.requireCorrupt(); // an I/O failure does not imply corrupt data
            findings.oldState("it cannot be read: " + e.getMessage());
        }
    }

    /** Scans all keys that have a current or historical value. */
    private void walk(StateHistoryExtent extent, long lowest) {
        ColumnCursor present = new ColumnCursor(store, ColumnFamily.STATE, Hash.SIZE);
        ColumnCursor old = new ColumnCursor(store, ColumnFamily.OLD_STATE, StateHistoryValues.KEY);
        while (present.peek() != null || old.peek() != null) {
            byte[] key = lower(present.peek(), old.peek());
            Hash valueHash = null;
            if (isOf(present.peek(), key)) {
                valueHash = StateRows.valueHash(present.next().value());
            }
            boolean found = false;
            while (isOf(old.peek(), key)) {
                ColumnCursor.Row row = old.next();
                Optional<Bytes> value = checked(row, extent);
                if (!found && StateHistoryValues.heightIn(row.key()) > lowest) {
                    found = true;
                    valueHash = value.map(Sha256::hash).orElse(null);
                }
            }
            if (valueHash != null) {
                state.add(Hash.of(key), valueHash);
            }
        }
        rows += old.skippedKeys();
    }

    private Optional<Bytes> checked(ColumnCursor.Row row, StateHistoryExtent extent) {
        rows++;
        sum += StateHistoryValues.rowChecksum(row.key(), row.value());
        long height = StateHistoryValues.heightIn(row.key());
        if (height <= extent.sweep().done() || height > extent.upTo()) {
            findings.oldState("unexpected historical value for block " + height + ", outside the retained range");
        }
        try {
            return StateHistoryValues.valueIn(row.value());
        } catch (MalformedException e) {
            findings.oldState("the historical value for block " + height + " cannot be read: " + e.getMessage());
            return Optional.empty();
        }
    }

    private static byte[] lower(ColumnCursor.Row present, ColumnCursor.Row old) {
        if (present == null
                || (old != null && Arrays.compareUnsigned(old.key(), 0, Hash.SIZE, present.key(), 0, Hash.SIZE) < 0)) {
            return Arrays.copyOf(old.key(), Hash.SIZE);
        }
        return present.key();
    }

    private static boolean isOf(ColumnCursor.Row row, byte[] key) {
        return row != null && Arrays.equals(row.key(), 0, Hash.SIZE, key, 0, Hash.SIZE);
    }
}
