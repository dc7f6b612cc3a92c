package org.tallystick.internal.execution.trie;

import java.util.Arrays;
import org.tallystick.model.Hash;

/** The mutable bit path to a subtree, for traversing the trie. Not thread-safe. */
final class TriePath {
    private final byte[] bits = new byte[Hash.SIZE];
    private int depth;

    int depth() {
        return depth;
    }

    void down(int bit) {
        if (bit != 0) {
            bits[depth >>> 3] |= (byte) (0x80 >>> (depth & 7));
        }
        depth++;
    }

    /** A copy of this path, extended by one bit. */
    TriePath half(int bit) {
        TriePath half = new TriePath();
        System.arraycopy(bits, 0, half.bits, 0, bits.length);
        half.depth = depth;
        half.down(bit);
        return half;
    }

    void up() {
        depth--;
        bits[depth >>> 3] &= (byte) ~(0x80 >>> (depth & 7));
    }

    /** Returns the storage key for a bucket at this path: the bits, zero-padded to whole bytes (at least one). */
    byte[] rowKey() {
        return Arrays.copyOf(bits, Math.max(1, (depth + 7) >>> 3));
    }

    /** The first hashed key that can be in this subtree. */
    byte[] first() {
        return bits.clone();
    }

    /** The first hashed key beyond this subtree, or null when there is none. */
    byte[] beyond() {
        return beyond(bits.clone(), depth);
    }

    /** Computes the exclusive upper bound of a prefix that is zero-padded from the given depth. Modifies the array. */
    static byte[] beyond(byte[] next, int depth) {
        for (int bit = depth - 1; bit >= 0; bit--) {
            int mask = 0x80 >>> (bit & 7);
            next[bit >>> 3] ^= (byte) mask;
            if ((next[bit >>> 3] & mask) != 0) {
                return next;
            }
        }
        return null;
    }
}
