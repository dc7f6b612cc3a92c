package org.tallystick.internal.execution.trie;

import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.Deque;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Hash;

/**
 * Computes a state root from a stream of leaves in ascending order. It retains only the left children of incomplete branches,
 * at most one per key bit. Not thread-safe.
 */
public final class StateRoot {
    private static final byte[] LEAF = {0};
    private static final byte[] BRANCH = {1};
    private static final int BITS = 8 * Hash.SIZE;

    private final MessageDigest digest = Sha256.digest();
    private final Deque<Left> waiting = new ArrayDeque<>();
    private Part last;

    /** A subtree without the single-child branches above it. For a non-leaf, {@code depth} is the depth of its first branch. */
    private record Part(Hash hash, Hash key, int depth) {}

    /** The left child of a branch at the given depth. */
    private record Left(Part part, int depth) {}

    /** Adds a leaf for a hashed key and its value's SHA-256. Throws unless keys are strictly ascending. */
    public void add(Hash key, Hash valueHash) {
        if (last != null) {
            if (last.key().compareTo(key) >= 0) {
                throw new IllegalArgumentException("keys must ascend: " + key + " after " + last.key());
            }
            int depth = commonBits(last.key(), key);
            close(depth);
            waiting.push(new Left(last, depth));
        }
        last = new Part(hash(LEAF, key, valueHash), key, BITS);
    }

    /** Returns the root of the leaves added so far, or zero if there are none. */
    public Hash root() {
        return root(0);
    }

    /** Returns the hash of the subtree at a depth that contains all added leaves. */
    Hash root(int depth) {
        if (last == null) {
            return Hash.ZERO;
        }
        close(-1);
        return lifted(last, depth);
    }

    /** Merges the pending left subtrees below the given depth with their right siblings. */
    private void close(int depth) {
        while (!waiting.isEmpty() && waiting.peek().depth() > depth) {
            Left left = waiting.pop();
            int below = left.depth() + 1;
            Hash joined = hash(BRANCH, lifted(left.part(), below), lifted(last, below));
            last = new Part(joined, last.key(), left.depth());
        }
    }

    /** Returns a subtree's hash when lifted to the given depth. A leaf's hash is independent of depth. */
    private Hash lifted(Part part, int to) {
        Hash hash = part.hash();
        if (part.depth() < BITS) {
            for (int depth = part.depth() - 1; depth >= to; depth--) {
                boolean right = part.key().bit(depth) == 1;
                hash = right ? hash(BRANCH, Hash.ZERO, hash) : hash(BRANCH, hash, Hash.ZERO);
            }
        }
        return hash;
    }

    private Hash hash(byte[] prefix, Hash first, Hash second) {
        digest.update(prefix);
        first.updateDigest(digest);
        second.updateDigest(digest);
        return Hash.of(digest.digest());
    }

    private static int commonBits(Hash first, Hash second) {
        int word = 0;
        while (first.word(word) == second.word(word)) {
            word++;
        }
        return Long.SIZE * word + Long.numberOfLeadingZeros(first.word(word) ^ second.word(word));
    }
}
