package org.tallystick.internal.execution.trie;

import java.util.concurrent.atomic.LongAdder;

/** Counts a trie's hashing and reads since it was opened. Thread-safe. */
public final class TrieWork {
    private final LongAdder hashes = new LongAdder();
    private final LongAdder bucketsRead = new LongAdder();
    private final LongAdder leavesRead = new LongAdder();
    private volatile boolean hadToRead;

    TrieWork() {}

    void add(TrieHasher hasher, int buckets, int leaves) {
        hashes.add(hasher.takeCount());
        bucketsRead.add(buckets);
        leavesRead.add(leaves);
    }

    /** Records whether an update had a cache miss, which predicts one in the next. */
    void hadToRead(boolean value) {
        hadToRead = value;
    }

    boolean hadToRead() {
        return hadToRead;
    }

    /** The number of hashes computed, each over 65 bytes. */
    public long hashes() {
        return hashes.sum();
    }

    /** The number of buckets read from the store on cache misses. */
    public long bucketsRead() {
        return bucketsRead.sum();
    }

    /** The number of rows read to load those buckets. */
    public long leavesRead() {
        return leavesRead.sum();
    }
}
