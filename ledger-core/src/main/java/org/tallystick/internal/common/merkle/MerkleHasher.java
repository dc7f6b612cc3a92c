package org.tallystick.internal.common.merkle;

import java.security.MessageDigest;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Hashes leaves and nodes with one digest and one buffer. Not thread-safe. */
final class MerkleHasher {
    private static final byte LEAF = 0;
    private static final byte NODE = 1;

    private final MessageDigest digest = Sha256.digest();

    // Buffer for a node's prefix and two children. The first 32 bytes after the prefix also receive results.
    private final byte[] node = new byte[1 + 2 * Hash.SIZE];

    MerkleHasher() {
        node[0] = NODE;
    }

    Hash leaf(Bytes data) {
        digest.update(LEAF);
        data.updateDigest(digest);
        Sha256.finish(digest, node, 1);
        return Hash.of(node, 1);
    }

    Hash leaf(Bytes bytes, MerkleTree.Range leaf) {
        digest.update(LEAF);
        bytes.updateDigest(digest, leaf.from(), leaf.length());
        Sha256.finish(digest, node, 1);
        return Hash.of(node, 1);
    }

    Hash node(Hash left, Hash right) {
        left.copyTo(node, 1);
        right.copyTo(node, 1 + Hash.SIZE);
        digest.update(node, 0, node.length);
        Sha256.finish(digest, node, 1);
        return Hash.of(node, 1);
    }

    /** Writes a leaf hash into a packed array of hashes. */
    void leaf(Bytes data, byte[] row, int index) {
        digest.update(LEAF);
        data.updateDigest(digest);
        Sha256.finish(digest, row, index * Hash.SIZE);
    }

    /** Reduces a packed array of leaf hashes to the root, in place. */
    Hash reduce(byte[] row, int leaves) {
        // Pairing neighbours level by level and promoting an odd last node unchanged yields the same tree as RFC 6962's
        // split at the largest power of two: both join complete subtrees from the left.
        for (int count = leaves; count > 1; count = (count + 1) >>> 1) {
            int pairs = count >>> 1;
            for (int i = 0; i < pairs; i++) {
                System.arraycopy(row, 2 * i * Hash.SIZE, node, 1, 2 * Hash.SIZE);
                digest.update(node, 0, node.length);
                Sha256.finish(digest, row, i * Hash.SIZE);
            }
            if ((count & 1) == 1) {
                System.arraycopy(row, (count - 1) * Hash.SIZE, row, pairs * Hash.SIZE, Hash.SIZE);
            }
        }
        return Hash.of(row, 0);
    }
}
