package org.tallystick.contract;

import java.util.Optional;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;

/**
 * A single value in contract state, such as a counter or the terms of a scheme. Created by {@link RecordContract#value}.
 *
 * @param <V> the value type
 */
public final class StateValue<V> {
    private final StateMap<Void, V> table;

    StateValue(StateMap<Void, V> table) {
        this.table = table;
    }

    /** Returns the value, or empty if not yet set. */
    public Optional<V> get(StateReader state) {
        return table.get(state, null);
    }

    /** Returns the raw state key, for use in proofs. */
    public Bytes stateKey() {
        return table.stateKey(null);
    }

    /** Encodes a value as it is stored in the state. */
    public Bytes encode(V value) {
        return table.encode(value);
    }

    /** Decodes a value; the inverse of {@link #encode}. */
    public V decode(Bytes encoded) throws MalformedException {
        return table.decode(encoded);
    }

    /** Returns the value's name in the contract's schema. */
    public String name() {
        return table.name();
    }

    /** Returns the codec of the contract that declares the value; see {@link StateMap#contract}. */
    public ContractCodec contract() {
        return table.contract();
    }

    /** Sets the value. */
    public void set(CallContext context, V value) {
        table.put(context, null, value);
    }
}
