package org.tallystick.internal.execution.trie;

import java.security.MessageDigest;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.execution.state.StateRecords;
import org.tallystick.internal.execution.state.StateRows;
import org.tallystick.model.Hash;

/** Hashes subtrees of the state trie with one digest and one buffer, and caches reusable hashes in the entries. Not thread-safe. */
public final class TrieHasher {
    private static final int LEAF = 0;
    private static final int BRANCH = 1;

    private final MessageDigest digest = Sha256.digest();
    private final byte[] input = new byte[1 + BucketEntries.KEY_VALUE_BYTES];
    private final byte[] output = new byte[Hash.SIZE];
    private long hashes;

    Hash branch(Hash zeros, Hash ones) {
        zeros.copyTo(input, 1);
        ones.copyTo(input, 1 + Hash.SIZE);
        return finish(BRANCH);
    }

    /** The hash of a non-empty subtree whose entries share the bits above a depth. Recomputes and caches all inner hashes. */
    Hash subtree(byte[] entries, int from, int to, int depth) {
        if (to - from == 1) {
            return leaf(entries, from);
        }
        int split = BucketEntries.split(entries, from, to, depth);
        Hash zeros = split == from ? Hash.ZERO : subtree(entries, from, split, depth + 1);
        Hash ones = split == to ? Hash.ZERO : subtree(entries, split, to, depth + 1);
        return fork(entries, from, split, to, branch(zeros, ones));
    }

    /**
     * As {@link #subtree}, for entries whose hashes were cached before some changes: recomputes only the hashes on the changed
     * paths.
     *
     * @param first the first of the changes that lead here, {@code last} the first that does not any more
     */
    Hash changed(byte[] entries, int from, int to, int depth, TrieChanges changes, int first, int last) {
        if (first == last) {
            return cached(entries, from, to, depth);
        }
        if (to - from <= 1) {
            return from == to ? Hash.ZERO : leaf(entries, from);
        }
        int split = BucketEntries.split(entries, from, to, depth);
        int middle = changes.split(depth, first, last);
        Hash zeros = changed(entries, from, split, depth + 1, changes, first, middle);
        Hash ones = changed(entries, split, to, depth + 1, changes, middle, last);
        return fork(entries, from, split, to, branch(zeros, ones));
    }

    /** As {@link #subtree}, for zero or more entries whose hashes are all cached. */
    Hash cached(byte[] entries, int from, int to, int depth) {
        if (to - from <= 1) {
            return from == to ? Hash.ZERO : BucketEntries.leaf(entries, from);
        }
        int at = BucketEntries.commonBits(entries, from, to - 1);
        Hash hash = BucketEntries.fork(entries, BucketEntries.split(entries, from, to, at));
        while (at > depth) { // climb through single-child branches
            at--;
            hash = BucketEntries.bit(entries, from, at) == 0 ? branch(hash, Hash.ZERO) : branch(Hash.ZERO, hash);
        }
        return hash;
    }

    /** Writes the hash of a row's value into an array. Returns false if the row is malformed. */
    boolean value(byte[] row, byte[] target, int at) {
        if (StateRows.isReference(row)) {
            System.arraycopy(row, 2, target, at, Hash.SIZE);
            return true;
        }
        int value = StateRecords.valueAt(row);
        if (value < 0) {
            return false;
        }
        digest.update(row, value, row.length - value);
        digestInto(target, at);
        return true;
    }

    private Hash leaf(byte[] entries, int index) {
        System.arraycopy(entries, index * BucketEntries.SIZE, input, 1, BucketEntries.KEY_VALUE_BYTES);
        Hash hash = finish(LEAF);
        BucketEntries.setLeaf(entries, index, hash);
        return hash;
    }

    /** Caches the hash of a branch, if entries diverge there. */
    private static Hash fork(byte[] entries, int from, int split, int to, Hash hash) {
        if (split > from && split < to) {
            BucketEntries.setFork(entries, split, hash);
        }
        return hash;
    }

    /** Returns and resets the number of hashes computed. */
    long takeCount() {
        long count = hashes;
        hashes = 0;
        return count;
    }

    private Hash finish(int prefix) {
        input[0] = (byte) prefix;
        digest.update(input);
        digestInto(output, 0);
        return Hash.of(output, 0);
    }

    private void digestInto(byte[] target, int at) {
        hashes++;
        Sha256.finish(digest, target, at);
    }
}
