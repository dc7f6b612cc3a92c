package org.tallystick.contract;

import java.util.Optional;
import org.tallystick.model.Bytes;

/**
 * A single value of a contract's state, such as a counter or the terms of a scheme. Made by {@link RecordContract#value}.
 *
 * @param <V> its type
 */
public final class StateValue<V> {
    private final StateMap<Void, V> table;

    StateValue(StateMap<Void, V> table) {
        this.table = table;
    }

    /** The value, or empty before it was set. */
    public Optional<V> get(StateReader state) {
        return table.get(state, null);
    }

    /** The key in the contract's state, for proofs. */
    public Bytes stateKey() {
        return table.stateKey(null);
    }

    /** Encodes a value as it is stored in the state. */
    public Bytes encode(V value) {
        return table.encode(value);
    }

    /** Sets the value. */
    public void set(CallContext context, V value) {
        table.put(context, null, value);
    }
}
