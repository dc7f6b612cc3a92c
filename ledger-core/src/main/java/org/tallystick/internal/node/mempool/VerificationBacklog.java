package org.tallystick.internal.node.mempool;

import org.tallystick.support.CapacityPool;

/**
 * Limits the transactions awaiting signature verification. A source may occupy no more capacity than remains free, so a
 * flooding source gets half and the next source always finds capacity. Thread-safe.
 */
final class VerificationBacklog {
    /** Enough for a few signature batches, even if the host is short of memory. */
    private static final long MIN_MEMORY = 256 << 10;

    private final int maxPerSource;

    // All guarded by this.
    private final CapacityPool<Object> slots;
    private final CapacityPool<Object> encodedBytes;
    private long memory = Long.MAX_VALUE;

    VerificationBacklog(int maxCount, long maxBytes) {
        this(maxCount, maxBytes, maxCount);
    }

    /** Creates a backlog with an additional per-source slot limit. */
    VerificationBacklog(int maxCount, long maxBytes, int maxPerSource) {
        this.maxPerSource = maxPerSource;
        this.slots = CapacityPool.shared(maxCount);
        this.encodedBytes = CapacityPool.shared(maxBytes);
    }

    /** Reserves a slot for a transaction of the given size in bytes; false if its source has used its fair share. */
    synchronized boolean reserve(Object source, int size) {
        long ownSlots = slots.heldBy(source);
        long ownBytes = encodedBytes.heldBy(source);
        boolean hasBytes = ownBytes < encodedBytes.free() && heapBytes(ownSlots, ownBytes) < memory - heapBytes();
        if (!hasBytes || ownSlots >= maxPerSource || !slots.tryAcquire(source)) {
            return false;
        }
        encodedBytes.acquire(source, size);
        return true;
    }

    synchronized void release(Object source, int size) {
        slots.release(source, 1);
        encodedBytes.release(source, size);
    }

    /** Limits the transactions' heap usage in bytes, and returns the current usage. */
    synchronized long limitMemory(long bytes) {
        memory = Math.max(MIN_MEMORY, bytes);
        return heapBytes();
    }

    synchronized int count() {
        return (int) slots.used();
    }

    synchronized int count(Object source) {
        return (int) slots.heldBy(source);
    }

    private long heapBytes() {
        return heapBytes(slots.used(), encodedBytes.used());
    }

    private static long heapBytes(long transactions, long bytes) {
        return bytes + transactions * MempoolUsage.HEAP_OVERHEAD;
    }
}
