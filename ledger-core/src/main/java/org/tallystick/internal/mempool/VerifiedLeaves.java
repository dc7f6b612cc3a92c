package org.tallystick.internal.mempool;

import org.tallystick.internal.index.HashIndex;
import org.tallystick.model.Hash;

/**
 * A cache of transactions with good signatures, by the hash of all their bytes, signatures included; the id would not do,
 * as it leaves the signatures out. At the bound the oldest is forgotten, and would be checked again. Safe for use by
 * several threads.
 *
 * <p>Objects that live for seconds would be copied about by the garbage collector again and again; see {@link HashIndex}.
 */
final class VerifiedLeaves {
    private static final int MIN_SIZE = 64;

    private final int bound;
    private final int salt;
    private HashIndex index; // its places are a ring; guarded by this
    private int size; // guarded by this
    private int oldest; // where the next goes, once the ring is full; guarded by this

    /** Keeps at most {@code bound}; the salt is that of {@link HashIndex}. */
    VerifiedLeaves(int bound, int salt) {
        this.bound = bound;
        this.salt = salt;
        this.index = new HashIndex(Math.min(bound, MIN_SIZE), salt);
    }

    synchronized boolean contains(Hash leaf) {
        return index.find(leaf) != HashIndex.ABSENT;
    }

    synchronized void add(Hash leaf) {
        if (!contains(leaf)) {
            index.put(nextPlace(), leaf);
        }
    }

    /** Forgets all, and gives the memory back. */
    synchronized void clear() {
        if (size > 0) {
            index = new HashIndex(Math.min(bound, MIN_SIZE), salt);
            size = 0;
            oldest = 0;
        }
    }

    private int nextPlace() {
        if (size < bound) {
            if (size == index.room()) {
                index.grow(Math.min(2 * size, bound));
            }
            return size++;
        }
        int place = oldest;
        oldest = (oldest + 1) % bound;
        index.remove(place);
        return place;
    }
}
