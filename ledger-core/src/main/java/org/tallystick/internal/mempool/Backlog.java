package org.tallystick.internal.mempool;

import java.util.HashMap;
import java.util.Map;

/**
 * Bounds the transactions that wait for their signatures to be checked. A source may hold no more than is still free, so
 * one that floods gets half, and the next always finds room. Safe for use by several threads.
 */
final class Backlog {
    /** Room for some batches of signatures, however short the host is of memory. */
    private static final long MIN_MEMORY = 256 << 10;

    private final int maxCount;
    private final long maxBytes;
    private final int maxOfOne;
    private long memory = Long.MAX_VALUE; // guarded by this
    private final Holdings all = new Holdings(null); // guarded by this
    private final Map<Object, Holdings> bySource = new HashMap<>(); // guarded by this

    Backlog(int maxCount, long maxBytes) {
        this(maxCount, maxBytes, maxCount);
    }

    /** With a further bound on the places of one source. */
    Backlog(int maxCount, long maxBytes, int maxOfOne) {
        this.maxOfOne = maxOfOne;
        this.maxCount = maxCount;
        this.maxBytes = maxBytes;
    }

    /** Takes a place for a transaction of a size in bytes; false when its source has its share. */
    synchronized boolean reserve(Object source, int size) {
        Holdings own = bySource.containsKey(source) ? bySource.get(source) : new Holdings(all);
        if (own.count() >= Math.min(maxOfOne, maxCount - all.count()) || own.bytes() >= maxBytes - all.bytes()) {
            return false;
        } else if (own.heapBytes() >= memory - all.heapBytes()) {
            return false;
        }
        own.hold(1, size);
        bySource.put(source, own);
        return true;
    }

    synchronized void release(Object source, int size) {
        Holdings own = bySource.get(source);
        own.hold(-1, size);
        if (own.count() == 0) {
            bySource.remove(source);
        }
    }

    /** Also bounds the heap that the transactions take, in bytes. Returns what they take now. */
    synchronized long limitMemory(long bytes) {
        memory = Math.max(MIN_MEMORY, bytes);
        return all.heapBytes();
    }

    synchronized int count() {
        return all.count();
    }

    synchronized int count(Object source) {
        Holdings own = bySource.get(source);
        return own == null ? 0 : own.count();
    }
}
