package org.tallystick.internal.execution.trie;

import java.util.Arrays;
import org.tallystick.model.Hash;

/**
 * Packs a bucket's entries into one array, in ascending key order. Each has the hashed key, the value hash, and two hashes that
 * {@link TrieHasher} caches so that a change recomputes only what it affects: the leaf's, and that of the branch where the key
 * diverges from its predecessor. An array is immutable once its hashes are cached.
 */
final class BucketEntries {
    /** Combined size of an entry's key and value hash. */
    static final int KEY_VALUE_BYTES = 2 * Hash.SIZE;

    static final int SIZE = KEY_VALUE_BYTES + 2 * Hash.SIZE;

    /** The offset of the cached leaf hash in an entry. */
    private static final int LEAF = KEY_VALUE_BYTES;

    /** The offset of the cached hash of the branch where an entry diverges from its predecessor. */
    private static final int FORK = LEAF + Hash.SIZE;

    static final byte[] NONE = {};

    private BucketEntries() {}

    static int count(byte[] entries) {
        return entries.length / SIZE;
    }

    static Hash key(byte[] entries, int index) {
        return Hash.of(entries, index * SIZE);
    }

    static Hash valueHash(byte[] entries, int index) {
        return Hash.of(entries, index * SIZE + Hash.SIZE);
    }

    static Hash leaf(byte[] entries, int index) {
        return Hash.of(entries, index * SIZE + LEAF);
    }

    static void setLeaf(byte[] entries, int index, Hash hash) {
        hash.copyTo(entries, index * SIZE + LEAF);
    }

    static Hash fork(byte[] entries, int index) {
        return Hash.of(entries, index * SIZE + FORK);
    }

    static void setFork(byte[] entries, int index, Hash hash) {
        hash.copyTo(entries, index * SIZE + FORK);
    }

    /** The length of the common bit prefix of two entries' keys. */
    static int commonBits(byte[] entries, int first, int second) {
        int at = first * SIZE;
        int to = second * SIZE;
        int index = Arrays.mismatch(entries, at, at + Hash.SIZE, entries, to, to + Hash.SIZE);
        return 8 * index + Integer.numberOfLeadingZeros((entries[at + index] ^ entries[to + index]) & 0xFF) - 24;
    }

    /** The bit of an entry's key at a depth. */
    static int bit(byte[] entries, int index, int depth) {
        return entries[index * SIZE + (depth >>> 3)] >>> (7 - (depth & 7)) & 1;
    }

    /** Finds the first entry in the range whose key has a 1 bit at the given depth. The keys share all preceding bits. */
    static int split(byte[] entries, int from, int to, int depth) {
        int at = from;
        while (at < to && bit(entries, at, depth) == 0) {
            at++;
        }
        return at;
    }

    /** Returns the index of a key's entry, or a negative number if absent. */
    static int find(byte[] entries, Hash key) {
        int low = 0;
        int high = count(entries) - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = key(entries, middle).compareTo(key);
            if (order == 0) {
                return middle;
            }
            if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -1;
    }

    static byte[] join(byte[] left, byte[] right) {
        byte[] both = Arrays.copyOf(left, left.length + right.length);
        System.arraycopy(right, 0, both, left.length, right.length);
        return both;
    }

    /** Applies the ascending changes from {@code from} to {@code to}; the hashes on their paths are not cached yet. */
    static byte[] with(byte[] entries, TrieChanges changes, int from, int to) {
        byte[] result = new byte[entries.length + growth(entries, changes, from, to)];
        int size = 0;
        int old = 0;
        for (int i = from; i < to; i++) {
            StateTree.Change change = changes.get(i);
            int begin = old;
            int order = 1;
            while (old < entries.length) {
                order = Hash.of(entries, old).compareTo(change.key());
                if (order >= 0) {
                    break;
                }
                old += SIZE;
            }
            System.arraycopy(entries, begin, result, size, old - begin);
            size += old - begin;
            if (order == 0 && old < entries.length) {
                old += SIZE;
            }
            if (change.valueHash() != null) {
                change.key().copyTo(result, size);
                change.valueHash().copyTo(result, size + Hash.SIZE);
                size += SIZE;
            }
        }
        System.arraycopy(entries, old, result, size, entries.length - old);
        return result;
    }

    /** Returns the number of bytes that the changes add to the entries. */
    private static int growth(byte[] entries, TrieChanges changes, int from, int to) {
        int more = 0;
        for (int i = from; i < to; i++) {
            more += changes.get(i).valueHash() == null ? 0 : 1;
            more -= find(entries, changes.get(i).key()) < 0 ? 0 : 1;
        }
        return more * SIZE;
    }
}
