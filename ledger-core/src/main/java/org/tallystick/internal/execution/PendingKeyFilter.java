package org.tallystick.internal.execution;

import java.util.Set;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.model.Hash;

/**
 * Bloom filter, with one hash function, of the keys changed by a block and its uncommitted ancestors. Most reads can therefore
 * go directly to the store without searching each block's changes. Keys are already hashes, so their bits are used directly.
 * The filter grows to eight to about thirty bits per key; keys of committed blocks remain until it is rebuilt. Immutable.
 */
final class PendingKeyFilter {
    static final PendingKeyFilter NONE = new PendingKeyFilter(new long[1], 0);

    private static final int MIN_BITS_PER_KEY = 8;

    private final long[] bits; // length is a power of two
    private final int keys;

    private PendingKeyFilter(long[] bits, int keys) {
        this.bits = bits;
        this.keys = keys;
    }

    /** Returns the filter for a block. */
    static PendingKeyFilter of(BlockState parent, Set<HashedKey> own) {
        PendingKeyFilter below = parent.pendingKeys();
        long capacity = below.bits.length * (long) Long.SIZE;
        long keys = below.keys + (long) own.size();
        if (keys * MIN_BITS_PER_KEY <= capacity) {
            PendingKeyFilter all = new PendingKeyFilter(below.bits.clone(), (int) keys);
            all.add(own);
            return all;
        }
        return rebuilt(parent, own);
    }

    private static PendingKeyFilter rebuilt(BlockState parent, Set<HashedKey> own) {
        long keys = own.size();
        for (BlockState state = parent; state != null; state = state.parent()) {
            keys += state.changes().size();
        }
        long words = Math.max(1, Long.highestOneBit(keys * 4 * MIN_BITS_PER_KEY - 1) / Long.SIZE);
        PendingKeyFilter all = new PendingKeyFilter(new long[Math.toIntExact(words)], Math.toIntExact(keys));
        all.add(own);
        for (BlockState state = parent; state != null; state = state.parent()) {
            all.add(state.changes().keySet());
        }
        return all;
    }

    private void add(Set<HashedKey> more) {
        for (HashedKey key : more) {
            int bit = bitOf(key.hash());
            bits[bit >>> 6] |= 1L << bit;
        }
    }

    /** Whether one of the blocks may have changed a key. */
    boolean mightContain(Hash key) {
        int bit = bitOf(key);
        return (bits[bit >>> 6] >>> bit & 1) != 0;
    }

    private int bitOf(Hash key) {
        return (int) key.word(1) & (bits.length * Long.SIZE - 1);
    }
}
