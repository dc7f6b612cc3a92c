package org.tallystick.internal.node.chain;

import java.util.Optional;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.internal.execution.state.StateRows;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.KeyProof;
import org.tallystick.spi.storage.LedgerStore;

/**
 * A consistent snapshot of the store, with the block at which it was taken. Thread-safe until closed.
 *
 * @param head the last final block
 * @param lowest no post-state below this height is readable
 */
public record ChainView(LedgerStore.Snapshot snapshot, BlockState head, long lowest) implements AutoCloseable {
    /** Reads a state value as of the last final block. */
    public Bytes state(HashedKey key) {
        return StateRows.read(snapshot, key);
    }

    /** Returns the first height at or above the given one whose post-state is neither pruned nor skipped by a snapshot. */
    public long nextWithState(long height) {
        return Columns.unexecuted(snapshot).roundUp(Math.max(height, lowest));
    }

    /** Returns the state as of a height up to the head that {@linkplain #nextWithState has one}. */
    public StateReads stateAt(long height) {
        if (height > head.height() || nextWithState(height) != height) {
            throw new IllegalArgumentException("the state after block " + height + " is not stored");
        }
        if (height == head.height()) {
            return this::state;
        }
        return key -> {
            Optional<Optional<Bytes>> old = StateHistoryValues.after(snapshot, key.hash(), height);
            return old.isPresent() ? old.get().orElse(null) : state(key);
        };
    }

    /** Returns the header of a block whose state is available in this view. */
    public BlockHeader header(long height) {
        return new ChainReader(snapshot)
                .header(height)
                .orElseThrow(() -> ChainReader.corrupt("header " + height, null));
    }

    /** Returns a Merkle proof of the value that {@link #state} returns for a key, against the head's state root. */
    public KeyProof prove(HashedKey key) {
        return head.tree().prove(key.hash(), snapshot);
    }

    @Override
    public void close() {
        snapshot.close();
    }
}
