package org.tallystick.application.internal;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.tallystick.model.Hash;

/**
 * Weight-bounded LRU cache keyed by hash. An erasure also prevents values that were being loaded concurrently from being
 * cached. Thread-safe.
 */
final class ErasableCache<V> {
    private record WeightedValue<V>(V value, long weight) {}

    private final long maxWeight;
    private final Map<Hash, WeightedValue<V>> values = new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);
    private long weight;
    private long erasures;

    ErasableCache(long maxWeight) {
        this.maxWeight = maxWeight;
    }

    synchronized Optional<V> get(Hash key) {
        return Optional.ofNullable(values.get(key)).map(WeightedValue::value);
    }

    /** Returns the invalidation stamp. Call this before loading a value, and pass it to {@link #put}. */
    synchronized long stamp() {
        return erasures;
    }

    synchronized void put(Hash key, V value, long weightOfValue, long stamp) {
        if (stamp != erasures) {
            return;
        }
        remove(key);
        values.put(key, new WeightedValue<>(value, weightOfValue));
        weight += weightOfValue;
        while (weight > maxWeight) {
            remove(values.keySet().iterator().next());
        }
    }

    synchronized void erase(Collection<Hash> keys) {
        erasures++;
        keys.forEach(this::remove);
    }

    private void remove(Hash key) {
        WeightedValue<V> old = values.remove(key);
        weight -= old == null ? 0 : old.weight();
    }
}
