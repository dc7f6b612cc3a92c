package org.tallystick.internal.mempool;

/** Counts the transactions that the mempool holds of one party, and of all parties that it is part of. */
final class Holdings {
    /** What a transaction that waits takes of the heap beside its encoding: its decoded form, and its places in maps. */
    static final int HEAP_OVERHEAD = 800;

    private final Holdings whole;
    private int count;
    private long bytes;
    private int ready;
    private long readyBytes;

    /** @param whole what this is a part of, or null */
    Holdings(Holdings whole) {
        this.whole = whole;
    }

    /** Adds ({@code +1}) or removes ({@code -1}) a transaction that is not ready. */
    void hold(int change, int size) {
        count += change;
        bytes += (long) change * size;
        if (whole != null) {
            whole.hold(change, size);
        }
    }

    /** Counts a held transaction as ready ({@code +1}), or no longer ({@code -1}). */
    void makeReady(int change, int size) {
        ready += change;
        readyBytes += (long) change * size;
        if (whole != null) {
            whole.makeReady(change, size);
        }
    }

    int count() {
        return count;
    }

    long bytes() {
        return bytes;
    }

    /** How many could be ordered now. */
    int ready() {
        return ready;
    }

    long readyBytes() {
        return readyBytes;
    }

    /** How many wait behind a gap in their lane. */
    int parked() {
        return count - ready;
    }

    long parkedBytes() {
        return bytes - readyBytes;
    }

    /** About what the transactions take of the heap. */
    long heapBytes() {
        return bytes() + (long) count() * HEAP_OVERHEAD;
    }
}
