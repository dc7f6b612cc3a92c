package org.tallystick.contract.store;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.internal.common.merkle.MerkleProofs;
import org.tallystick.internal.common.merkle.MerkleTree;
import org.tallystick.internal.common.merkle.SaltedLeaves;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * The RFC 6962 Merkle tree over the entries of a log segment. Each leaf is salted, so that the hashes in the path of one entry
 * cannot be used to test guesses of another. The format is in {@code ledger-core/docs/reference/formats.md}. Not thread-safe.
 */
final class SegmentTree {
    private final SaltedLeaves hasher = new SaltedLeaves();
    private final long first;
    private final LogContract.Entries entries;

    /** @param first the index of the first entry in its log */
    SegmentTree(long first, LogContract.Entries entries) {
        this.first = first;
        this.entries = entries;
    }

    Hash root() {
        return MerkleTree.root(leaves());
    }

    /** Returns the audit path of the entry with an index in the log. */
    List<Hash> path(long index) {
        return MerkleProofs.inclusion(leaves(), Math.toIntExact(index - first));
    }

    Bytes salt(long index) {
        return hasher.salt(entries.nonce(), index);
    }

    private List<Hash> leaves() {
        List<Hash> leaves = new ArrayList<>(entries.contents().size());
        for (Content content : entries.contents()) {
            leaves.add(leaf(hasher, salt(first + leaves.size()), content));
        }
        return leaves;
    }

    static Hash leaf(SaltedLeaves hasher, Bytes salt, Content content) {
        return hasher.leaf(salt, content.bytes().isPresent(), content.asBytes());
    }
}
