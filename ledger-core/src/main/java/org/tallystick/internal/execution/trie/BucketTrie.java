package org.tallystick.internal.execution.trie;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.tallystick.model.Hash;
import org.tallystick.model.KeyProof;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StoreReader;
import org.tallystick.spi.storage.WriteBatch;

/**
 * A binary Merkle trie. Its upper part is in memory and shared between versions. Its buckets, subtrees of up to
 * {@value #BUCKET} keys, are stored as the state's own value rows, from which their inner hashes are recomputed. An update
 * therefore reads one bucket, and writes the value's row and a small bucket row.
 *
 * <p>A subtree of one key is that key's leaf, so the tree over n random keys is about log₂ n deep; a subtree of none has
 * the hash of 32 zero bytes. Leaf: SHA-256(0x00 ‖ key ‖ value hash); branch: SHA-256(0x01 ‖ left ‖ right). The leaf
 * holds the whole key, so a path that ends in another key's leaf, or in an empty subtree, proves that a key has no
 * value. The root depends on the content alone, not on the order of the changes nor on where the buckets are.
 *
 * <p>What a version that is not stored yet has changed is in memory, and is freed with it.
 */
public final class BucketTrie implements StateTree {
    static final int BUCKET = 16;

    /** The default size of the bucket cache, in bytes. */
    public static final long DEFAULT_CACHE_BYTES = 64L << 20;

    private static final Executor NO_HELPER = task -> {};

    /** An empty store, for a trie that is entirely in memory. */
    private static final StoreReader NO_STORE = new StoreReader() {
        @Override
        public byte[] get(ColumnFamily column, byte[] key) {
            return null;
        }

        @Override
        public void scan(ColumnFamily column, byte[] from, byte[] to, Visitor visitor) {
            // nothing to visit
        }
    };

    private final StoreReader store;
    private final BucketCache cache;
    private final TrieWork work;
    private final Executor helper;
    private final Subtree top;

    /** The version that this one was derived from, until it is stored. */
    private BucketTrie parent;

    private BucketTrie(
            StoreReader store, BucketCache cache, TrieWork work, Executor helper, Subtree top, BucketTrie parent) {
        this.store = store;
        this.cache = cache;
        this.work = work;
        this.helper = helper;
        this.top = top;
        this.parent = parent;
    }

    /** Creates an empty tree that is never persisted. */
    public static BucketTrie inMemory() {
        return new BucketTrie(NO_STORE, new BucketCache(0), new TrieWork(), NO_HELPER, Subtree.NONE, null);
    }

    /** Opens the stored tree with a cache size in bytes; throws CORRUPT if its parts are inconsistent. */
    public static BucketTrie open(StoreReader store, long cacheBytes) {
        return open(store, cacheBytes, NO_HELPER);
    }

    /**
     * As {@link #open(StoreReader, long)}, with an executor that may update part of the trie in parallel. The caller runs any
     * task that has not started by then, so the executor may delay or drop tasks.
     */
    public static BucketTrie open(StoreReader store, long cacheBytes, Executor helper) {
        Subtree top = TrieStore.load(store, new TrieHasher());
        return new BucketTrie(store, new BucketCache(cacheBytes), new TrieWork(), helper, top, null);
    }

    /** The work counters shared by all versions of this tree. */
    public TrieWork work() {
        return work;
    }

    /** The current size of the bucket cache, in bytes. */
    public long cachedBytes() {
        return cache.bytes();
    }

    @Override
    public long limitCache(long maxBytes) {
        cache.limit(maxBytes);
        return cache.bytes();
    }

    @Override
    public Hash root() {
        return top.hash();
    }

    @Override
    public boolean lacks(Hash key) {
        TrieNode node = top.node();
        for (int depth = 0; node instanceof TrieNode.Branch branch; depth++) {
            node = branch.child(key.bit(depth));
        }
        byte[] entries = node instanceof TrieNode.Bucket bucket ? bucket.entries : BucketEntries.NONE;
        return entries != null && BucketEntries.find(entries, key) < 0;
    }

    @Override
    public BucketTrie with(List<Change> next) {
        ParallelTrieUpdate update = new ParallelTrieUpdate(store, new TrieChanges(next), work, helper);
        Subtree changed = helper == NO_HELPER ? update.runSequentially(top) : update.run(top);
        update.touched().forEach(this::cacheBucket);
        return new BucketTrie(store, cache, work, helper, changed, this);
    }

    /** Caches a bucket that was read: the next block may change it again, or this block may be re-executed. */
    private void cacheBucket(TrieStore.BucketRead touched) {
        cache.adopt(touched.bucket, touched.entries);
    }

    @Override
    public Stored store(StateTree stored, WriteBatch batch) {
        Deque<BucketTrie> path = since(tree -> tree == stored);
        if (path == null) { // executing a block twice yields two equal trees, and its child derives from only
            // one
            path = since(tree -> tree.root().equals(stored.root()));
        }
        if (path == null || !(stored instanceof BucketTrie base)) {
            throw new IllegalArgumentException("this tree was not made from the one that is stored");
        }
        Deque<BucketTrie> steps = path;
        TrieDiff diff = new TrieDiff(base.top, top, batch);
        return () -> {
            steps.forEach(step -> step.parent = null);
            diff.removed().forEach(cache::drop);
            diff.added().forEach(cache::admit);
        };
    }

    /** Returns the trees after the matching ancestor up to this one, oldest first, or null if no ancestor matches. */
    private Deque<BucketTrie> since(Predicate<BucketTrie> base) {
        Deque<BucketTrie> path = new ArrayDeque<>();
        BucketTrie tree = this;
        while (tree != null && !base.test(tree)) {
            path.addFirst(tree);
            tree = tree.parent;
        }
        return tree == null ? null : path;
    }

    /** Verifies every stored bucket, reports corrupt ones by their first key, and returns the number of keys. */
    public long check(StoreReader reader, BiConsumer<Hash, String> onCorruption) {
        return new TrieCheck(reader, work, onCorruption).run(top);
    }

    @Override
    public Optional<PartialSubtree> outline(TriePrefix place, int levels) {
        Subtree subtree = top;
        for (int depth = 0; depth < place.depth(); depth++) {
            if (!(subtree.node() instanceof TrieNode.Branch branch)) {
                return Optional.empty();
            }
            subtree = branch.half(place.prefix().bit(depth));
        }
        return subtree.node() instanceof TrieNode.Branch ? Optional.of(outline(subtree, levels)) : Optional.empty();
    }

    private static PartialSubtree outline(Subtree subtree, int levels) {
        return levels > 0 && subtree.node() instanceof TrieNode.Branch branch
                ? new PartialSubtree.Fork(outline(branch.half(0), levels - 1), outline(branch.half(1), levels - 1))
                : new PartialSubtree.End(subtree.hash());
    }

    @Override
    public KeyProof prove(Hash key, StoreReader reader) {
        List<Hash> siblings = new ArrayList<>();
        TriePath path = new TriePath();
        Subtree subtree = top;
        while (subtree.node() instanceof TrieNode.Branch branch) {
            int bit = key.bit(path.depth());
            siblings.add(branch.hash(1 - bit));
            subtree = branch.half(bit);
            path.down(bit);
        }
        KeyProof.End end = new KeyProof.Nothing();
        if (subtree.node() instanceof TrieNode.Bucket bucket) {
            TrieHasher hasher = new TrieHasher();
            TrieStore.BucketRead wanted = new TrieStore.BucketRead(bucket, subtree.hash(), path, bucket.entries);
            TrieStore.read(reader, List.of(wanted), hasher, work);
            end = endInBucket(wanted.entries, key, path.depth(), siblings, hasher);
        }
        Collections.reverse(siblings);
        return new KeyProof(end, siblings);
    }

    private static KeyProof.End endInBucket(
            byte[] entries, Hash key, int from, List<Hash> siblings, TrieHasher hasher) {
        int low = 0;
        int high = BucketEntries.count(entries);
        for (int depth = from; high - low > 1; depth++) {
            int split = BucketEntries.split(entries, low, high, depth);
            int bit = key.bit(depth);
            int otherLow = bit == 0 ? split : low;
            int otherHigh = bit == 0 ? high : split;
            siblings.add(hasher.cached(entries, otherLow, otherHigh, depth + 1));
            low = bit == 0 ? low : split;
            high = bit == 0 ? split : high;
        }
        if (low == high) {
            return new KeyProof.Nothing();
        }
        return BucketEntries.key(entries, low).equals(key)
                ? new KeyProof.Found()
                : new KeyProof.Other(BucketEntries.key(entries, low), BucketEntries.valueHash(entries, low));
    }
}
