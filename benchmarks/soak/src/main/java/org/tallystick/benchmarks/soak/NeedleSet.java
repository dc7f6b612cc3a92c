package org.tallystick.benchmarks.soak;

import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.tallystick.model.Bytes;

/**
 * Searches for many byte strings in a single pass. Each string is indexed by its first eight bytes, and a bit set of these
 * prefixes rules out most positions without a lookup. Not thread-safe.
 */
final class NeedleSet {
    private static final int FILTER_INDEX_BITS = 24;

    /** The Fibonacci hashing multiplier. */
    private static final long HASH_MULTIPLIER = 0x9E3779B97F4A7C15L;

    private final Map<Long, Set<Bytes>> byPrefix = new HashMap<>();
    private final BitSet filter = new BitSet();

    /** Adds a string of at least eight bytes. */
    void add(Bytes needle) {
        long prefix = needle.littleEndianAt(0);
        byPrefix.computeIfAbsent(prefix, unused -> new HashSet<>()).add(needle);
        filter.set(filterIndex(prefix));
    }

    /** The number of occurrences of all strings. */
    long countIn(Bytes haystack) {
        long count = 0;
        for (int at = 0; at + Long.BYTES <= haystack.size(); at++) {
            long prefix = haystack.littleEndianAt(at);
            if (!filter.get(filterIndex(prefix))) {
                continue;
            }
            for (Bytes needle : byPrefix.getOrDefault(prefix, Set.of())) {
                if (at + needle.size() <= haystack.size() && haystack.hasAt(at, needle)) {
                    count++;
                }
            }
        }
        return count;
    }

    private static int filterIndex(long prefix) {
        return (int) ((prefix * HASH_MULTIPLIER) >>> (Long.SIZE - FILTER_INDEX_BITS));
    }
}
