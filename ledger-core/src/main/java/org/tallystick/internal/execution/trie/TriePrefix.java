package org.tallystick.internal.execution.trie;

import org.tallystick.model.Hash;

/**
 * A position in the state trie: all hashed keys with the same bit prefix.
 *
 * @param prefix the bits, followed by zeros
 * @param depth how many bits, 0 to 256
 */
public record TriePrefix(Hash prefix, int depth) {
    /** The empty prefix, which covers all keys. */
    public static final TriePrefix TOP = new TriePrefix(Hash.ZERO, 0);

    private static final int BITS = 8 * Hash.SIZE;

    /** Validates the depth and checks that all later bits are zero. */
    public TriePrefix {
        if (depth < 0 || depth > BITS) {
            throw new IllegalArgumentException("a trie prefix is 0 to 256 bits deep, not " + depth);
        }
        for (int bit = depth; bit < BITS; bit++) {
            if (prefix.bit(bit) != 0) {
                throw new IllegalArgumentException("a trie prefix has zeros after its bits");
            }
        }
    }

    /** Returns this prefix extended by one bit. */
    public TriePrefix half(int bit) {
        byte[] next = prefix.toArray();
        if (bit == 1) {
            next[depth >>> 3] |= (byte) (0x80 >>> (depth & 7));
        }
        return new TriePrefix(Hash.of(next), depth + 1);
    }

    /** Whether a hashed key starts with this prefix. */
    public boolean contains(Hash key) {
        for (int bit = 0; bit < depth; bit++) {
            if (key.bit(bit) != prefix.bit(bit)) {
                return false;
            }
        }
        return true;
    }

    public byte[] first() {
        return prefix.toArray();
    }

    /** Returns the first key after this prefix's range, or null if there is none. */
    public byte[] beyond() {
        return TriePath.beyond(prefix.toArray(), depth);
    }
}
