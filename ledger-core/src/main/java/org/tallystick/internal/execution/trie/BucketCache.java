package org.tallystick.internal.execution.trie;

import java.util.Arrays;

/**
 * A size-bounded cache of stored buckets' entries, with random eviction: trie keys are hashes, so access is effectively random
 * too. Thread-safe.
 */
final class BucketCache {
    /** The per-bucket overhead: the array header and the cache slot. */
    private static final int OVERHEAD = 24;

    private static final int MIN_SIZE = 16;

    private long capacityBytes;
    private TrieNode.Bucket[] buckets = new TrieNode.Bucket[MIN_SIZE];
    private int size;
    private long bytes;
    private long randomState = 0x9E3779B97F4A7C15L;

    BucketCache(long capacityBytes) {
        this.capacityBytes = capacityBytes;
    }

    /** Registers a bucket whose entries are now persisted, and may therefore be evicted. */
    synchronized void admit(TrieNode.Bucket bucket) {
        byte[] entries = bucket.entries;
        if (bucket.slot >= 0 || entries == null) {
            return;
        }
        if (size == buckets.length) {
            buckets = Arrays.copyOf(buckets, size + (size >> 1));
        }
        bucket.slot = size;
        buckets[size++] = bucket;
        bytes += entries.length + OVERHEAD;
        shrink();
    }

    /** Changes the bound. */
    synchronized void limit(long maxBytes) {
        capacityBytes = maxBytes;
        shrink();
        if (size == 0 && buckets.length > MIN_SIZE) {
            buckets = new TrieNode.Bucket[MIN_SIZE];
        }
    }

    private void shrink() {
        while (bytes > capacityBytes && size > 0) {
            drop(buckets[(int) Long.remainderUnsigned(random(), size)]);
        }
    }

    /** Caches the entries that were read for a stored bucket. */
    synchronized void adopt(TrieNode.Bucket bucket, byte[] read) {
        if (bucket.entries == null) {
            bucket.entries = read;
            admit(bucket);
        }
    }

    /** Evicts a bucket that is unlikely to be needed again. */
    synchronized void drop(TrieNode.Bucket bucket) {
        if (bucket.slot < 0) {
            return;
        }
        bytes -= bucket.entries.length + OVERHEAD;
        bucket.entries = null;
        TrieNode.Bucket last = buckets[--size];
        buckets[size] = null;
        if (last != bucket) {
            buckets[bucket.slot] = last;
            last.slot = bucket.slot;
        }
        bucket.slot = -1;
    }

    synchronized long bytes() {
        return bytes;
    }

    /** Marsaglia's xorshift; affects only the eviction order. */
    private long random() {
        randomState ^= randomState << 13;
        randomState ^= randomState >>> 7;
        randomState ^= randomState << 17;
        return randomState;
    }
}
