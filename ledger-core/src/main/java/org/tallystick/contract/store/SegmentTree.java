package org.tallystick.contract.store;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.merkle.MerkleProofs;
import org.tallystick.internal.common.merkle.MerkleTree;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * The RFC 6962 Merkle tree over the entries of a log segment. Each leaf is salted, so that the hashes in the path of one entry
 * cannot be used to test guesses of another. The format is in {@code ledger-core/docs/reference/formats.md}. Not thread-safe.
 */
final class SegmentTree {
    static final int SALT_SIZE = 16;

    private static final byte TEXT = 0;
    private static final byte BINARY = 1;

    private final MessageDigest digest = Sha256.digest();
    private final long first;
    private final LogContract.Entries entries;

    /** @param first the index of the first entry in its log */
    SegmentTree(long first, LogContract.Entries entries) {
        this.first = first;
        this.entries = entries;
    }

    Hash root() {
        return MerkleTree.rootOfLeaves(leaves());
    }

    /** Returns the audit path of the entry with an index in the log. */
    List<Hash> path(long index) {
        return MerkleProofs.inclusion(
                leaves().stream().map(MerkleTree::leafHash).toList(), Math.toIntExact(index - first));
    }

    Bytes salt(long index) {
        entries.nonce().updateDigest(digest);
        digest.update(ByteBuffer.allocate(Long.BYTES).putLong(index).array());
        return Bytes.copyOf(digest.digest(), 0, SALT_SIZE);
    }

    private List<Bytes> leaves() {
        List<Bytes> leaves = new ArrayList<>(entries.contents().size());
        for (Content content : entries.contents()) {
            leaves.add(leaf(salt(first + leaves.size()), content));
        }
        return leaves;
    }

    static Bytes leaf(Bytes salt, Content content) {
        Bytes bytes = content.asBytes();
        byte[] leaf = new byte[SALT_SIZE + 1 + bytes.size()];
        salt.copyTo(leaf, 0);
        leaf[SALT_SIZE] = content.text().isPresent() ? TEXT : BINARY;
        bytes.copyTo(leaf, SALT_SIZE + 1);
        return Bytes.wrap(leaf);
    }
}
