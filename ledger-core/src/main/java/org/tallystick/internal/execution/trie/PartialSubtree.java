package org.tallystick.internal.execution.trie;

import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.merkle.KeyProofs;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * The upper levels (outline) of a state trie subtree: its branches, ending in the hashes of the subtrees below. A branch's hash
 * depends only on its children, so an outline with the subtree's hash is authentic.
 */
public sealed interface PartialSubtree {
    /** The maximum number of levels in a decoded outline. */
    int MAX_LEVELS = 8;

    /** A branch. */
    record Fork(PartialSubtree zeros, PartialSubtree ones) implements PartialSubtree {
        @Override
        public Hash hash() {
            return KeyProofs.branch(zeros.hash(), ones.hash());
        }
    }

    /** A subtree represented only by its hash, which is {@link Hash#ZERO} if it is empty. */
    record End(Hash hash) implements PartialSubtree {}

    Hash hash();

    /** Encodes the subtree in pre-order: the byte 1 and both children for a branch, or the byte 0 and a hash. */
    default Bytes encode() {
        return new CanonicalWriter(1024).part(out -> write(this, out)).toBytes();
    }

    private static void write(PartialSubtree outline, CanonicalWriter out) {
        if (outline instanceof Fork fork) {
            out.u8(1);
            write(fork.zeros(), out);
            write(fork.ones(), out);
        } else {
            out.u8(0).hash(outline.hash());
        }
    }

    /** Decodes a partial subtree of at most {@link #MAX_LEVELS} levels. */
    static PartialSubtree decode(Bytes encoded) throws MalformedException {
        return CanonicalReader.whole(encoded, "outline", in -> read(in, MAX_LEVELS));
    }

    private static PartialSubtree read(CanonicalReader in, int levels) throws MalformedException {
        int tag = in.u8("part of an outline");
        if (tag == 0) {
            return new End(in.hash("hash of an outline"));
        }
        if (tag != 1 || levels == 0) {
            throw new MalformedException("an outline with an unknown part, or of too many levels");
        }
        return new Fork(read(in, levels - 1), read(in, levels - 1));
    }

    /** Whether the subtree has no keys. */
    default boolean isEmpty() {
        return this instanceof End && hash().equals(Hash.ZERO);
    }
}
