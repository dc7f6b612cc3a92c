package org.tallystick.internal.common.merkle;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * The Merkle tree of RFC 6962, section 2.1, with SHA-256. A leaf is hashed after a byte 0 and a node after a byte 1, so
 * that neither can pass for the other. The root commits to the order of the leaves; it commits to their number only
 * together with the size, which is why every proof states both.
 *
 * <p>All methods are pure and thread-safe. At most {@link #MAX_LEAVES} leaves.
 */
public final class MerkleTree {
    /** The maximum number of leaves of a tree built in one pass; their hashes fill 1 GiB. */
    public static final int MAX_LEAVES = 1 << 25;

    /** The root of the empty tree: the hash of the empty string. */
    public static final Hash EMPTY_ROOT = Sha256.hash(Bytes.EMPTY);

    private MerkleTree() {}

    /** The hash of a leaf. */
    public static Hash leafHash(Bytes leaf) {
        return new MerkleHasher().leaf(leaf);
    }

    /** Hashes an interior node from its two children. */
    public static Hash nodeHash(Hash left, Hash right) {
        return new MerkleHasher().node(left, right);
    }

    /**
     * Computes the root from leaf hashes.
     *
     * @throws IllegalArgumentException if there are too many leaves
     */
    public static Hash root(List<Hash> leafHashes) {
        int count = checkCount(leafHashes.size());
        if (count == 0) {
            return EMPTY_ROOT;
        }
        byte[] row = new byte[count * Hash.SIZE];
        int offset = 0;
        for (Hash hash : leafHashes) {
            hash.copyTo(row, offset);
            offset += Hash.SIZE;
        }
        return new MerkleHasher().reduce(row, count);
    }

    /**
     * Computes the root from raw leaves. Equivalent to {@link #root} over each {@link #leafHash}, but faster.
     *
     * @throws IllegalArgumentException if there are too many leaves
     */
    public static Hash rootOfLeaves(List<Bytes> leaves) {
        int count = checkCount(leaves.size());
        if (count == 0) {
            return EMPTY_ROOT;
        }
        byte[] row = new byte[count * Hash.SIZE];
        MerkleHasher hasher = new MerkleHasher();
        int index = 0;
        for (Bytes leaf : leaves) {
            hasher.leaf(leaf, row, index++);
        }
        return hasher.reduce(row, count);
    }

    /** A leaf's offset and length in a byte string. */
    public record Range(int from, int length) {}

    /**
     * Hashes leaves that are ranges of one byte string, without copying them.
     *
     * @throws IndexOutOfBoundsException when one is not within the bytes
     */
    public static List<Hash> leafHashes(Bytes bytes, List<Range> leaves) {
        MerkleHasher hasher = new MerkleHasher();
        List<Hash> hashes = new ArrayList<>(leaves.size());
        for (Range leaf : leaves) {
            hashes.add(hasher.leaf(bytes, leaf));
        }
        return hashes;
    }

    private static int checkCount(int count) {
        if (count > MAX_LEAVES) {
            throw new IllegalArgumentException(
                    "a tree built at once has at most " + MAX_LEAVES + " leaves, not " + count);
        }
        return count;
    }
}
