package org.tallystick.internal.mempool;

import java.util.HashMap;
import java.util.Map;

/**
 * Limits the transactions awaiting signature verification. A source may occupy no more capacity than remains free, so a
 * flooding source gets half and the next source always finds capacity. Thread-safe.
 */
final class VerificationBacklog {
    /** Enough for a few signature batches, even if the host is short of memory. */
    private static final long MIN_MEMORY = 256 << 10;

    private final int maxCount;
    private final long maxBytes;
    private final int maxPerSource;
    private long memory = Long.MAX_VALUE; // guarded by this
    private final MempoolUsage all = new MempoolUsage(null); // guarded by this
    private final Map<Object, MempoolUsage> bySource = new HashMap<>(); // guarded by this

    VerificationBacklog(int maxCount, long maxBytes) {
        this(maxCount, maxBytes, maxCount);
    }

    /** Creates a backlog with an additional per-source slot limit. */
    VerificationBacklog(int maxCount, long maxBytes, int maxPerSource) {
        this.maxPerSource = maxPerSource;
        this.maxCount = maxCount;
        this.maxBytes = maxBytes;
    }

    /** Reserves a slot for a transaction of the given size in bytes; false if its source has used its fair share. */
    synchronized boolean reserve(Object source, int size) {
        MempoolUsage own = bySource.containsKey(source) ? bySource.get(source) : new MempoolUsage(all);
        if (own.count() >= Math.min(maxPerSource, maxCount - all.count()) || own.bytes() >= maxBytes - all.bytes()) {
            return false;
        } else if (own.heapBytes() >= memory - all.heapBytes()) {
            return false;
        }
        own.adjust(1, size);
        bySource.put(source, own);
        return true;
    }

    synchronized void release(Object source, int size) {
        MempoolUsage own = bySource.get(source);
        own.adjust(-1, size);
        if (own.count() == 0) {
            bySource.remove(source);
        }
    }

    /** Limits the transactions' heap usage in bytes, and returns the current usage. */
    synchronized long limitMemory(long bytes) {
        memory = Math.max(MIN_MEMORY, bytes);
        return all.heapBytes();
    }

    synchronized int count() {
        return all.count();
    }

    synchronized int count(Object source) {
        MempoolUsage own = bySource.get(source);
        return own == null ? 0 : own.count();
    }
}
