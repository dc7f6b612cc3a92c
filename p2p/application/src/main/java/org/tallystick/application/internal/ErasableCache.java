package org.tallystick.application.internal;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.tallystick.model.Hash;

/**
 * Values by hash, bounded by weight, the least recently used first out. An erasure also stops what was being read meanwhile from
 * being put in afterwards. Safe for use by several threads.
 */
final class ErasableCache<V> {
    private record Weighed<V>(V value, long weight) {}

    private final long maxWeight;
    private final Map<Hash, Weighed<V>> values = new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);
    private long weight;
    private long erasures;

    ErasableCache(long maxWeight) {
        this.maxWeight = maxWeight;
    }

    synchronized Optional<V> get(Hash key) {
        return Optional.ofNullable(values.get(key)).map(Weighed::value);
    }

    /** Take this before a value is read, and give it to {@link #put}. */
    synchronized long stamp() {
        return erasures;
    }

    synchronized void put(Hash key, V value, long weightOfValue, long stamp) {
        if (stamp != erasures) {
            return;
        }
        remove(key);
        values.put(key, new Weighed<>(value, weightOfValue));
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
        Weighed<V> old = values.remove(key);
        weight -= old == null ? 0 : old.weight();
    }
}
