package org.tallystick.internal.common.crypto.ed25519;

import java.util.LinkedHashMap;
import java.util.Map;
import org.tallystick.model.Bytes;

/**
 * An LRU cache of precomputed multiples of recurring keys, such as those of validators and busy accounts. An entry takes 4 KB
 * and costs slightly more than one verification to compute, so a key is admitted only on a second valid signature soon after
 * the first. Invalid signatures cause neither precomputation nor eviction. Thread-safe.
 *
 * <p>The admission filter is a direct-mapped table of 64-bit fingerprints of keys with one valid signature. Deliberate
 * collisions only delay admission.
 */
final class KeyCache {
    private final LruMap<Bytes, Multiples[]> known;
    private final long[] seen;

    /** Creates a cache with this capacity; zero disables it. */
    KeyCache(int size) {
        this.known = new LruMap<>(size);
        this.seen = new long[Integer.highestOneBit(Math.max(1, size)) << 1];
    }

    /** The multiples of a key, or null. */
    synchronized Multiples[] find(Bytes key) {
        return known.get(key);
    }

    /** Records a valid signature of an uncached key; returns true if the key should now be cached. */
    synchronized boolean shouldAdmit(Bytes key) {
        if (known.capacity == 0) {
            return false;
        }
        long mark = fingerprintOf(key);
        int place = (int) (mark >>> 32) & (seen.length - 1);
        boolean again = seen[place] == mark;
        seen[place] = again ? 0 : mark;
        return again;
    }

    /** Mixes every bit of the key, so that bits shared by many keys cannot determine the result alone. */
    private static long fingerprintOf(Bytes key) {
        long mark = 0;
        for (int i = 0; i < key.size(); i += Long.BYTES) {
            mark = (mark ^ key.littleEndianAt(i)) * 0x9E3779B97F4A7C15L;
            mark ^= mark >>> 29;
        }
        return mark;
    }

    synchronized void put(Bytes key, Multiples[] multiples) {
        known.put(key.compact(), multiples);
    }

    /** A bounded map that evicts its eldest entry. */
    private static final class LruMap<K, V> extends LinkedHashMap<K, V> {
        private static final long serialVersionUID = 1;

        private final int capacity;

        LruMap(int capacity) {
            super(16, 0.75f, true);
            this.capacity = capacity;
        }

        @Override
        protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
            return size() > capacity;
        }
    }
}
