package org.tallystick.contract;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.schema.ValueCodec;
import org.tallystick.model.Bytes;

/**
 * A table of a contract: values by key, in the ledger's state. Made by {@link RecordContract#table}. Immutable; the entries
 * are in the state that is passed to each method.
 *
 * @param <K> the keys: a record when they have several parts
 * @param <V> the values
 */
public final class StateMap<K, V> {
    /** The most entries that one list can have. */
    public static final int MAX_LIST = 1_000;

    private final int number;
    private final ValueCodec<K> keys;
    private final ValueCodec<V> values;
    private final List<ValueCodec<Object>> keyFields;
    private final Optional<KeyIndex> index;

    StateMap(int number, ValueCodec<K> keys, ValueCodec<V> values, List<ValueCodec<Object>> keyFields, boolean listed) {
        this.number = number;
        this.keys = keys;
        this.values = values;
        this.keyFields = keyFields;
        this.index = listed ? Optional.of(new KeyIndex(number)) : Optional.empty();
    }

    /** A key with its value. */
    public record Entry<K, V>(K key, V value) {}

    /** The value of a key, or empty when it has none. */
    public Optional<V> get(StateReader state, K key) {
        return state.get(stateKey(key)).map(value -> decode(values, value));
    }

    /** Sets the value of a key. */
    public void put(CallContext context, K key, V value) {
        Bytes at = stateKey(key);
        boolean isNew = index.isPresent() && context.get(at).isEmpty();
        context.put(at, values.encode(value)); // first, as it throws when the value does not fit
        if (isNew) {
            index.get().add(context, at);
        }
    }

    /** Removes a key, whether or not it is there. */
    public void remove(CallContext context, K key) {
        Bytes at = stateKey(key);
        if (index.isPresent() && context.get(at).isPresent()) {
            index.get().remove(context, at);
        }
        context.delete(at);
    }

    /**
     * Changes the value of a key, and returns the new one.
     *
     * @param initial what is changed when the key has no value
     */
    public V update(CallContext context, K key, V initial, UnaryOperator<V> change) {
        V changed = change.apply(get(context, key).orElse(initial));
        put(context, key, changed);
        return changed;
    }

    /** The entries, in ascending order of their keys. Not for a table made by {@link RecordContract#lookup}. */
    public Slice entries(StateReader state) {
        return new Slice(state, Bytes.wrap(new byte[] {(byte) number}), Optional.empty());
    }

    /** The key in the contract's state, for proofs. */
    public Bytes stateKey(K key) {
        CanonicalWriter out = new CanonicalWriter(1 + keys.expectedSize()).u8(number);
        keys.write(key, out);
        return out.toBytes();
    }

    /** A value as the state has it. */
    public Bytes encode(V value) {
        return values.encode(value);
    }

    private static <T> T decode(ValueCodec<T> codec, Bytes encoded) {
        try {
            return codec.decode(encoded);
        } catch (MalformedException e) {
            throw new IllegalStateException("the state holds what this contract cannot read: " + e.getMessage(), e);
        }
    }

    /** Some of the entries, read when {@link #first} or {@link #last} is called: each costs a read, and part of the index. */
    public final class Slice {
        private final StateReader state;
        private final Bytes prefix;
        private final Optional<Bytes> after;

        private Slice(StateReader state, Bytes prefix, Optional<Bytes> after) {
            this.state = state;
            this.prefix = prefix;
            this.after = after;
        }

        /** Those whose key, a record, begins with these fields. */
        public Slice under(Object... fields) {
            CanonicalWriter out = new CanonicalWriter(80).u8(number);
            for (int i = 0; i < fields.length; i++) {
                if (i == keyFields.size()) {
                    throw new IllegalArgumentException(
                            "a key has " + keyFields.size() + " fields, not " + fields.length);
                }
                keyFields.get(i).write(fields[i], out);
            }
            return new Slice(state, out.toBytes(), after);
        }

        /** Those after a key, which itself need not be there: to continue a list. */
        public Slice after(K key) {
            return new Slice(state, prefix, Optional.of(stateKey(key)));
        }

        /**
         * The first entries.
         *
         * @param max at most {@link #MAX_LIST}
         */
        public List<Entry<K, V>> first(int max) {
            if (max < 0 || max > MAX_LIST) {
                throw new IllegalArgumentException("a list has at most " + MAX_LIST + " entries, not " + max);
            }
            List<Entry<K, V>> entries = new ArrayList<>();
            for (Bytes key : index().first(state, prefix, after, max)) {
                entries.add(entry(key));
            }
            return entries;
        }

        /** The last entry. */
        public Optional<Entry<K, V>> last() {
            return index().last(state, prefix)
                    .filter(key -> after.isEmpty() || key.compareTo(after.get()) > 0)
                    .map(this::entry);
        }

        private KeyIndex index() {
            return index.orElseThrow(() -> new IllegalStateException("a lookup table has no order; use table(…)"));
        }

        private Entry<K, V> entry(Bytes key) {
            Bytes value = state.get(key).orElseThrow(() -> new IllegalStateException("the index names a lost key"));
            return new Entry<>(decode(keys, key.slice(1, key.size() - 1)), decode(values, value));
        }
    }
}
