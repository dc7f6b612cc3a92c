package org.tallystick.internal.execution.trie;

import org.tallystick.model.Hash;

/**
 * A non-empty subtree; an empty one is null. Immutable, except for a bucket's cached entries. Its hash is stored in the parent
 * branch, so rehashing after one child changes does not touch the other, which would usually miss the CPU cache.
 */
abstract sealed class TrieNode {

    /**
     * A subtree that is split at the next bit. Child hashes are inlined as longs, since separate objects would double the
     * memory per node.
     */
    static final class Branch extends TrieNode {
        final TrieNode zeros;
        final TrieNode ones;
        private final long zeros0;
        private final long zeros1;
        private final long zeros2;
        private final long zeros3;
        private final long ones0;
        private final long ones1;
        private final long ones2;
        private final long ones3;

        Branch(Subtree zeros, Subtree ones) {
            this.zeros = zeros.node();
            this.ones = ones.node();
            this.zeros0 = zeros.hash().word(0);
            this.zeros1 = zeros.hash().word(1);
            this.zeros2 = zeros.hash().word(2);
            this.zeros3 = zeros.hash().word(3);
            this.ones0 = ones.hash().word(0);
            this.ones1 = ones.hash().word(1);
            this.ones2 = ones.hash().word(2);
            this.ones3 = ones.hash().word(3);
        }

        TrieNode child(int bit) {
            return bit == 0 ? zeros : ones;
        }

        /** Returns a child's hash. */
        Hash hash(int bit) {
            return bit == 0 ? Hash.ofWords(zeros0, zeros1, zeros2, zeros3) : Hash.ofWords(ones0, ones1, ones2, ones3);
        }

        /** A half. */
        Subtree half(int bit) {
            return new Subtree(child(bit), hash(bit));
        }
    }

    /**
     * A small subtree whose inner nodes are recomputed from its entries on demand. A stored bucket's entries may be evicted at
     * any time.
     */
    static final class Bucket extends TrieNode {
        final short count;

        /** See {@link BucketEntries}. Null if not loaded from the store. */
        volatile byte[] entries;

        /** The slot in {@link BucketCache}, or -1. Guarded by the cache. */
        int slot = -1;

        Bucket(int count, byte[] entries) {
            this.count = (short) count;
            this.entries = entries;
        }
    }
}
