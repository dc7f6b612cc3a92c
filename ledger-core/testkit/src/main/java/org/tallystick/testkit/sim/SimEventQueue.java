package org.tallystick.testkit.sim;

import java.util.Arrays;

/**
 * The simulator's event queue, ordered by time and then by insertion. It is a calendar queue (Brown, 1988): tasks in the
 * current time slice are in a small heap, those in the next slices are in unsorted buckets, and later ones are in a second
 * heap. Cancelled tasks, which most timers become, stay until they are due or form the majority.
 */
final class SimEventQueue {
    private static final int SLICE_BITS = 12; // 4 µs; the buckets cover 4 ms, enough for most messages
    private static final int SLICES = 1 << 10;
    private static final int MIN_SWEEP_SIZE = 4_096;
    private static final int NONE = -1;

    // Parallel arrays; a task keeps the same slot while it is queued.
    private long[] times = new long[1_024];
    private long[] orders = new long[1_024];
    private Runnable[] tasks = new Runnable[1_024];
    private int[] nexts = new int[1_024]; // the next slot in the same bucket or in the free list

    private final int[] slices = new int[SLICES]; // the first slot of each bucket
    private final long[] filled = new long[SLICES / Long.SIZE]; // one bit per non-empty slice
    private final Heap due = new Heap();
    private final Heap later = new Heap();
    private long slice; // the current slice; tasks up to and including it are in due
    private int inSlices;
    private int free = NONE;
    private int used;
    private int size;
    private int cancelled;
    private int sweepAt = MIN_SWEEP_SIZE;
    private long count;

    SimEventQueue() {
        Arrays.fill(slices, NONE);
    }

    boolean isEmpty() {
        return size == 0;
    }

    /** The time of the first task. The queue must not be empty. */
    long firstTime() {
        advance();
        return times[due.first()];
    }

    void add(long time, Runnable task) {
        int slot = allocateSlot();
        times[slot] = time;
        orders[slot] = count++;
        tasks[slot] = task;
        size++;
        enqueue(slot);
    }

    /** Records that a queued task has been cancelled. */
    void cancelled() {
        if (++cancelled >= sweepAt) {
            int before = size;
            later.sweep();
            cancelled -= before - size;
            sweepAt = cancelled + Math.max(MIN_SWEEP_SIZE, size / 2);
        }
    }

    /** Removes the first task. The queue must not be empty. */
    Runnable poll() {
        advance();
        int slot = due.poll();
        Runnable first = tasks[slot];
        if (SimScheduler.isDone(first)) {
            cancelled--;
        }
        releaseSlot(slot);
        return first;
    }

    private int allocateSlot() {
        if (free != NONE) {
            int slot = free;
            free = nexts[slot];
            return slot;
        }
        if (used == tasks.length) {
            times = Arrays.copyOf(times, 2 * used);
            orders = Arrays.copyOf(orders, 2 * used);
            tasks = Arrays.copyOf(tasks, 2 * used);
            nexts = Arrays.copyOf(nexts, 2 * used);
        }
        return used++;
    }

    private void releaseSlot(int slot) {
        tasks[slot] = null;
        nexts[slot] = free;
        free = slot;
        size--;
    }

    private void enqueue(int slot) {
        long of = times[slot] >> SLICE_BITS;
        if (of <= slice) {
            due.add(slot);
        } else if (of - slice < SLICES) {
            int index = (int) of & (SLICES - 1);
            nexts[slot] = slices[index];
            slices[index] = slot;
            filled[index >> 6] |= 1L << index;
            inSlices++;
        } else {
            later.add(slot);
        }
    }

    /** Advances to the next non-empty slice, unless tasks are still due. */
    private void advance() {
        if (due.isEmpty()) {
            slice = inSlices > 0 ? nextSlice() : times[later.first()] >> SLICE_BITS;
            while (!later.isEmpty() && (times[later.first()] >> SLICE_BITS) - slice < SLICES) {
                enqueue(later.poll());
            }
            int index = (int) slice & (SLICES - 1);
            for (int slot = slices[index]; slot != NONE; slot = nexts[slot]) {
                due.add(slot);
                inSlices--;
            }
            slices[index] = NONE;
            filled[index >> 6] &= ~(1L << index);
        }
    }

    private long nextSlice() {
        long next = slice + 1;
        while (true) {
            int index = (int) next & (SLICES - 1);
            long bits = filled[index >> 6] >>> index;
            if (bits != 0) {
                return next + Long.numberOfTrailingZeros(bits);
            }
            next += Long.SIZE - (index & (Long.SIZE - 1));
        }
    }

    /** A 4-ary heap of slots, by time and insertion order. */
    private final class Heap {
        private static final int CHILDREN = 4;

        private int[] slots = new int[64];
        private int held;

        boolean isEmpty() {
            return held == 0;
        }

        int first() {
            return slots[0];
        }

        void add(int slot) {
            if (held == slots.length) {
                slots = Arrays.copyOf(slots, 2 * held);
            }
            int at = held++;
            while (at > 0) {
                int parent = (at - 1) / CHILDREN;
                if (!isBefore(slot, slots[parent])) {
                    break;
                }
                slots[at] = slots[parent];
                at = parent;
            }
            slots[at] = slot;
        }

        int poll() {
            int first = slots[0];
            int last = slots[--held];
            if (held > 0) {
                sink(0, last);
            }
            return first;
        }

        private void sink(int from, int slot) {
            int at = from;
            while (true) {
                int min = CHILDREN * at + 1;
                if (min >= held) {
                    break;
                }
                int end = Math.min(min + CHILDREN, held);
                for (int other = min + 1; other < end; other++) {
                    if (isBefore(slots[other], slots[min])) {
                        min = other;
                    }
                }
                if (!isBefore(slots[min], slot)) {
                    break;
                }
                slots[at] = slots[min];
                at = min;
            }
            slots[at] = slot;
        }

        /** Removes cancelled tasks. This does not affect the order of the others. */
        void sweep() {
            int kept = 0;
            for (int i = 0; i < held; i++) {
                int slot = slots[i];
                if (SimScheduler.isDone(tasks[slot])) {
                    releaseSlot(slot);
                } else {
                    slots[kept++] = slot;
                }
            }
            held = kept;
            for (int at = (held - 2) / CHILDREN; at >= 0 && held > 1; at--) {
                sink(at, slots[at]);
            }
        }

        private boolean isBefore(int slot, int other) {
            return times[slot] < times[other] || (times[slot] == times[other] && orders[slot] < orders[other]);
        }
    }
}
