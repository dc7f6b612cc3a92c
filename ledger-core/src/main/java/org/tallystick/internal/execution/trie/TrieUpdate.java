package org.tallystick.internal.execution.trie;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.StoreReader;

/**
 * Applies a batch of changes to a subtree: reads all affected buckets together, then rebuilds the changed paths. Skips the read
 * while everything is in memory. Not thread-safe.
 */
final class TrieUpdate {
    /** Sibling buckets with at most this many keys in total are merged. */
    private static final int MERGE_THRESHOLD = BucketTrie.BUCKET / 2;

    private final StoreReader store;
    private final TrieChanges changes;
    private final TrieWork work;
    private final TrieHasher hasher = new TrieHasher();
    private final TriePath path;
    private final List<TrieStore.BucketRead> touched = new ArrayList<>();
    private int next;
    private boolean collected; // whether the touched buckets have been collected
    private boolean hasCacheMiss; // whether an uncached bucket was encountered

    TrieUpdate(StoreReader store, TrieChanges changes, TriePath path, TrieWork work) {
        this.store = store;
        this.changes = changes;
        this.path = path;
        this.work = work;
    }

    /** Applies the changes from {@code from} to {@code to}, which must all fall within the subtree. */
    Subtree run(Subtree subtree, int from, int to) {
        if (from == to) {
            return subtree;
        }
        boolean reading = work.hadToRead(); // read once, since the other half may change it
        Subtree changed = reading ? subtree : apply(subtree.node(), from, to);
        if (reading || hasCacheMiss) {
            collect(subtree.node(), subtree.hash(), from, to);
            work.hadToRead(TrieStore.read(store, touched, hasher, work) > 0);
            collected = true;
            changed = apply(subtree.node(), from, to);
        }
        work.add(hasher, 0, 0);
        return changed;
    }

    /** Joins two children produced by other updates. */
    Subtree join(Subtree zeros, Subtree ones) {
        Subtree joined = join(zeros, ones, 0);
        work.add(hasher, 0, 0);
        return joined;
    }

    /** Returns the modified buckets with their loaded entries. */
    List<TrieStore.BucketRead> touched() {
        return touched;
    }

    private void collect(TrieNode node, Hash hash, int from, int to) {
        if (from == to) {
            return;
        }
        if (node instanceof TrieNode.Bucket bucket) {
            touched.add(new TrieStore.BucketRead(bucket, hash, path, bucket.entries));
        } else if (node instanceof TrieNode.Branch branch) {
            int split = changes.split(path.depth(), from, to);
            path.down(0);
            collect(branch.zeros, branch.hash(0), from, split);
            path.up();
            path.down(1);
            collect(branch.ones, branch.hash(1), split, to);
            path.up();
        }
    }

    /** The subtree after at least one change; undefined after a cache miss. */
    private Subtree apply(TrieNode node, int from, int to) {
        if (hasCacheMiss && !collected) {
            return Subtree.NONE;
        }
        if (node instanceof TrieNode.Branch branch) {
            int split = changes.split(path.depth(), from, to);
            Subtree zeros = half(branch, 0, from, split);
            Subtree ones = half(branch, 1, split, to);
            return hasCacheMiss && !collected ? Subtree.NONE : join(zeros, ones, from == split ? 1 : 0);
        }
        byte[] before = node instanceof TrieNode.Bucket bucket ? entries(bucket) : BucketEntries.NONE;
        if (before == null) {
            hasCacheMiss = true;
            return Subtree.NONE;
        }
        byte[] after = BucketEntries.with(before, changes, from, to);
        return build(after, 0, BucketEntries.count(after), path.depth(), from, to);
    }

    private Subtree half(TrieNode.Branch branch, int bit, int from, int to) {
        if (from == to) {
            return branch.half(bit);
        }
        path.down(bit);
        Subtree changed = apply(branch.child(bit), from, to);
        path.up();
        return changed;
    }

    /** Returns null if the entries have not been loaded from the store yet. */
    private byte[] entries(TrieNode.Bucket bucket) {
        return collected ? touched.get(next++).entries : bucket.entries;
    }

    /** Builds the subtree for a range of entries, which covers the changes from {@code first} to {@code last}. */
    private Subtree build(byte[] entries, int from, int to, int depth, int first, int last) {
        int count = to - from;
        if (count == 0) {
            return Subtree.NONE;
        }
        if (count <= BucketTrie.BUCKET) {
            byte[] own = count == BucketEntries.count(entries)
                    ? entries
                    : Arrays.copyOfRange(entries, from * BucketEntries.SIZE, to * BucketEntries.SIZE);
            return bucket(own, hasher.changed(own, 0, count, depth, changes, first, last));
        }
        int split = BucketEntries.split(entries, from, to, depth);
        int middle = changes.split(depth, first, last);
        return branch(
                build(entries, from, split, depth + 1, first, middle),
                build(entries, split, to, depth + 1, middle, last));
    }

    /** Joins two children into a branch or a single bucket. Checks the changed child first, since the other is not cached. */
    private Subtree join(Subtree zeros, Subtree ones, int changed) {
        TrieNode changedHalf = (changed == 0 ? zeros : ones).node();
        TrieNode otherHalf = (changed == 0 ? ones : zeros).node();
        if (!isSmall(changedHalf) || !isSmall(otherHalf) || count(changedHalf) + count(otherHalf) > MERGE_THRESHOLD) {
            return branch(zeros, ones);
        }
        byte[] both = BucketEntries.join(entries(zeros, 0), entries(ones, 1));
        int count = BucketEntries.count(both);
        return count == 0 ? Subtree.NONE : bucket(both, hasher.subtree(both, 0, count, path.depth()));
    }

    private static boolean isSmall(TrieNode node) {
        return !(node instanceof TrieNode.Branch) && count(node) <= MERGE_THRESHOLD;
    }

    private Subtree branch(Subtree zeros, Subtree ones) {
        return new Subtree(new TrieNode.Branch(zeros, ones), hasher.branch(zeros.hash(), ones.hash()));
    }

    private static Subtree bucket(byte[] entries, Hash hash) {
        return new Subtree(new TrieNode.Bucket(BucketEntries.count(entries), entries), hash);
    }

    private static int count(TrieNode node) {
        return node instanceof TrieNode.Bucket bucket ? bucket.count : 0;
    }

    /** Returns a child's entries, loading them now if the child is unchanged. */
    private byte[] entries(Subtree child, int bit) {
        if (!(child.node() instanceof TrieNode.Bucket bucket)) {
            return BucketEntries.NONE;
        }
        path.down(bit);
        TrieStore.BucketRead wanted = new TrieStore.BucketRead(bucket, child.hash(), path, bucket.entries);
        path.up();
        TrieStore.read(store, List.of(wanted), hasher, work);
        return wanted.entries;
    }
}
