package org.tallystick.internal.execution;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.tallystick.internal.state.HashedKey;
import org.tallystick.internal.state.StateReads;
import org.tallystick.model.Bytes;

/**
 * Changes on top of a state, not yet part of it. Reads see the changes. Kept in a hash map, so its order never reaches
 * anything that is hashed. For one thread.
 */
final class StateOverlay implements StateReads {
    static final int COST_OF_A_CHANGE = 100;

    private final StateReads below;
    private final Map<HashedKey, Optional<Bytes>> changes = new HashMap<>();

    StateOverlay(StateReads below) {
        this.below = below;
    }

    @Override
    public Bytes get(HashedKey key) {
        Optional<Bytes> change = changes.get(key);
        return change == null ? below.get(key) : change.orElse(null);
    }

    void put(HashedKey key, Bytes value) {
        changes.put(key, Optional.of(value));
    }

    void delete(HashedKey key) {
        changes.put(key, Optional.empty());
    }

    /** Adds another overlay's changes to this one. */
    void merge(StateOverlay above) {
        changes.putAll(above.changes);
    }

    /** The bytes of all changes, roughly as a store has them. */
    long sizeInBytes() {
        long size = 0;
        for (Map.Entry<HashedKey, Optional<Bytes>> change : changes.entrySet()) {
            size += COST_OF_A_CHANGE + change.getKey().key().key().size();
            size += change.getValue().isPresent() ? change.getValue().get().size() : 0;
        }
        return size;
    }

    /** By how many bytes, counted in the same way, the changes grow the state below; negative when they shrink it. */
    long growth() {
        long growth = 0;
        for (Map.Entry<HashedKey, Optional<Bytes>> change : changes.entrySet()) {
            HashedKey key = change.getKey();
            growth += sizeOf(key, change.getValue().orElse(null)) - sizeOf(key, below.get(key));
        }
        return growth;
    }

    private static long sizeOf(HashedKey key, Bytes value) {
        return value == null ? 0 : COST_OF_A_CHANGE + key.key().key().size() + value.size();
    }

    Map<HashedKey, Optional<Bytes>> changes() {
        return changes;
    }
}
