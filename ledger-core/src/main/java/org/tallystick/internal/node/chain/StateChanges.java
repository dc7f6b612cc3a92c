package org.tallystick.internal.node.chain;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.internal.execution.state.StateRecords;
import org.tallystick.internal.execution.state.StateRows;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.WriteBatch;

/** The state changes of a sequence of blocks, sorted by hashed key for efficient insertion, and then by block. */
final class StateChanges {
    private static final Comparator<Change> BY_KEY =
            (change, other) -> change.key().hash().compareTo(other.key().hash());

    private final List<Change> ascending = new ArrayList<>();

    /** The value is null for a removal. */
    private record Change(HashedKey key, Bytes value, long height) {}

    /** Receives the value that a key had before a block changed it. */
    @FunctionalInterface
    interface Superseded {
        /** Receives the previous value, or null if the key was absent. */
        void value(HashedKey key, long height, Bytes before);
    }

    private StateChanges() {}

    /** Collects the changes of the given blocks, oldest first. */
    static StateChanges of(Iterable<BlockState> path) {
        StateChanges all = new StateChanges();
        for (BlockState block : path) {
            all.add(block.changes(), block.height());
        }
        all.ascending.sort(BY_KEY); // stable: preserves block order per key
        return all;
    }

    /** Collects the changes of the genesis block. */
    static StateChanges ofGenesis(Map<HashedKey, Optional<Bytes>> changes) {
        StateChanges all = new StateChanges();
        all.add(changes, 0);
        all.ascending.sort(BY_KEY);
        return all;
    }

    private void add(Map<HashedKey, Optional<Bytes>> changes, long height) {
        changes.forEach((key, value) -> ascending.add(new Change(key, value.orElse(null), height)));
    }

    int size() {
        return ascending.size();
    }

    Hash key(int index) {
        return ascending.get(index).key().hash();
    }

    /** Returns the value of a change, or null for a removal. */
    Bytes value(int index) {
        return ascending.get(index).value();
    }

    /** Writes the latest value of each key. */
    void put(WriteBatch batch, StateRows rows) {
        for (int i = 0; i < ascending.size(); i++) {
            Change change = ascending.get(i);
            if (i + 1 < ascending.size()
                    && change.key().equals(ascending.get(i + 1).key())) {
                continue;
            }
            byte[] record = change.value() == null
                    ? null
                    : StateRecords.record(change.key().key(), change.value());
            rows.put(batch, change.key().hash(), record);
        }
    }

    /** Reports each key's previous value for every block that changed it, given the state before the first block. */
    void superseded(StateReads before, Superseded listener) {
        HashedKey last = null;
        Bytes had = null;
        for (Change change : ascending) {
            had = change.key().equals(last) ? had : before.get(change.key());
            Bytes has = change.value();
            if (had == null ? has != null : !had.equals(has)) {
                listener.value(change.key(), change.height(), had);
            }
            last = change.key();
            had = has;
        }
    }
}
