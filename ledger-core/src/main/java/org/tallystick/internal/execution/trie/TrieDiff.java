package org.tallystick.internal.execution.trie;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.WriteBatch;

/**
 * Finds the buckets that differ between two versions of a trie. The cost is proportional to the difference, as the rest is
 * shared. Not thread-safe.
 */
final class TrieDiff {
    private final TriePath path = new TriePath();
    private final List<TrieNode.Bucket> removed = new ArrayList<>();
    private final List<TrieNode.Bucket> added = new ArrayList<>();
    private final WriteBatch batch;

    /** Diffs two versions and adds the writes that update the stored buckets to the batch. */
    TrieDiff(Subtree before, Subtree after, WriteBatch batch) {
        this.batch = batch;
        if (before.node() != after.node()) {
            walk(before.node(), after.node());
            if (after.node() instanceof TrieNode.Bucket bucket) {
                addBucket(bucket, after.hash());
            }
        }
    }

    /** The buckets that only the earlier version has. */
    List<TrieNode.Bucket> removed() {
        return removed;
    }

    /** The buckets that only the later version has. */
    List<TrieNode.Bucket> added() {
        return added;
    }

    /** Finds the removed bucket at a position, and all differences below it. */
    private void walk(TrieNode before, TrieNode after) {
        if (before instanceof TrieNode.Bucket bucket) {
            removed.add(bucket);
            if (!(after instanceof TrieNode.Bucket)) {
                TrieStore.removeBucket(batch, path);
            }
        }
        TrieNode.Branch branchBefore = before instanceof TrieNode.Branch branch ? branch : null;
        TrieNode.Branch branchAfter = after instanceof TrieNode.Branch branch ? branch : null;
        if (branchBefore != null || branchAfter != null) {
            walkHalves(branchBefore, branchAfter, 0);
            walkHalves(branchBefore, branchAfter, 1);
        }
    }

    private void walkHalves(TrieNode.Branch before, TrieNode.Branch after, int bit) {
        TrieNode halfBefore = before == null ? null : before.child(bit);
        TrieNode halfAfter = after == null ? null : after.child(bit);
        if (halfBefore == halfAfter) {
            return;
        }
        path.down(bit);
        walk(halfBefore, halfAfter);
        if (halfAfter instanceof TrieNode.Bucket bucket) {
            addBucket(bucket, after.hash(bit));
        }
        path.up();
    }

    /** Must follow the removal of the buckets below, since the first of them has the same row key. */
    private void addBucket(TrieNode.Bucket bucket, Hash hash) {
        added.add(bucket);
        TrieStore.putBucket(batch, path, bucket, hash);
    }
}
