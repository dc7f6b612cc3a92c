package org.tallystick.internal.common.index;

import java.util.Arrays;
import org.tallystick.model.Hash;

/**
 * Hash table that maps hashes to positions. The caller assigns the positions, starting at 0, and stores the associated values
 * in its own arrays. Uses open addressing with linear probing and a load factor of at most one half (Knuth, The Art of Computer
 * Programming, volume 3, section 6.4, algorithms L and R). Not thread-safe.
 *
 * <p>To resist hash flooding, table slots depend on a secret local salt (multiply-shift hashing: Dietzfelbinger et al., A
 * Reliable Randomized Algorithm for the Closest-Pair Problem, 1997). It uses 64 bits of each hash, since many 32-bit collisions
 * can be found by brute force.
 *
 * <p>The hashes are stored in one flat array. Objects would double the memory use and add garbage collection work.
 */
public final class HashIndex {
    /** The position returned for an absent hash. */
    public static final int ABSENT = -1;

    /** Expands a 32-bit salt to an odd 64-bit multiplier. */
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    private final long multiplier;
    private byte[] hashes; // by position
    private int[] table; // positions, or ABSENT
    private int capacity;

    /** Creates an index with the given capacity, at least one. The salt must be random and secret. */
    public HashIndex(int capacity, int salt) {
        this.multiplier = (salt * SPREAD) | 1;
        this.capacity = capacity;
        this.hashes = new byte[Math.multiplyExact(capacity, Hash.SIZE)];
        this.table = emptyTable(capacity);
    }

    /** Returns the number of positions. */
    public int capacity() {
        return capacity;
    }

    /** Increases the capacity. Existing entries retain their positions. */
    public void grow(int more) {
        hashes = Arrays.copyOf(hashes, Math.multiplyExact(more, Hash.SIZE));
        int[] before = table;
        table = emptyTable(more);
        capacity = more;
        for (int position : before) {
            if (position != ABSENT) {
                table[slotOf(at(position))] = position;
            }
        }
    }

    /** Returns the position of a hash, or {@link #ABSENT}. */
    public int find(Hash hash) {
        return table[slotOf(hash)];
    }

    /** Assigns a free position to a hash that is not yet in the index. */
    public void put(int position, Hash hash) {
        hash.copyTo(hashes, position * Hash.SIZE);
        table[slotOf(hash)] = position;
    }

    /** Removes the hash at a position, which becomes free. */
    public void remove(int position) {
        int hole = slotOf(at(position));
        for (int i = nextSlot(hole); table[i] != ABSENT; i = nextSlot(i)) { // later entries must remain reachable
            int fromHome = (i - home(at(table[i]))) & (table.length - 1);
            int fromHole = (i - hole) & (table.length - 1);
            if (fromHome >= fromHole) {
                table[hole] = table[i];
                hole = i;
            }
        }
        table[hole] = ABSENT;
    }

    private static int[] emptyTable(int capacity) {
        int[] table = new int[4 * Integer.highestOneBit(capacity)]; // more than twice the capacity
        Arrays.fill(table, ABSENT);
        return table;
    }

    private Hash at(int position) {
        return Hash.of(hashes, position * Hash.SIZE);
    }

    /** Returns the slot that contains a hash, or in which it would be inserted. */
    private int slotOf(Hash hash) {
        int slot = home(hash);
        while (table[slot] != ABSENT && !at(table[slot]).equals(hash)) {
            slot = nextSlot(slot);
        }
        return slot;
    }

    /** Returns a hash's preferred slot, from 0 to at most four times the capacity. */
    int home(Hash hash) {
        return (int) (((hash.word(0) ^ hash.word(1)) * multiplier) >>> (Long.numberOfLeadingZeros(table.length) + 1));
    }

    private int nextSlot(int slot) {
        return (slot + 1) & (table.length - 1);
    }
}
