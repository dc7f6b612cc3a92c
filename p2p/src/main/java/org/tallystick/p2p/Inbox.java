package org.tallystick.p2p;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** A bounded FIFO queue of tasks from any thread to the I/O thread. */
final class Inbox {
    private static final int MAX_TASKS = 16_384;
    private static final int DRAIN_BATCH_SIZE = 256;

    /** Larger items fill TLS records by themselves. */
    private static final int MAX_BATCHED_BYTES = 4 << 10;

    private final IoThread io;
    private final ByteBudget.Share bytes;
    private final AtomicInteger count = new AtomicInteger();
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final AtomicBoolean isBatchScheduled = new AtomicBoolean();
    private final Queue<Task> tasks = new ConcurrentLinkedQueue<>();
    private final long batchNanos;
    private volatile long lastDrainAt;

    /** @param batchInterval see {@link #offerBatched} */
    Inbox(IoThread io, ByteBudget.Share bytes, Duration batchInterval) {
        this.batchNanos = batchInterval.toNanos();
        this.lastDrainAt = io.now() - batchNanos;
        this.io = io;
        this.bytes = bytes;
    }

    /** Queues a task that retains the given number of bytes; returns false if the queue is full or the transport has closed. */
    boolean offer(long size, Runnable action) {
        return tryToAdd(size, action) && scheduleDrain();
    }

    /**
     * Like {@link #offer}, but the task waits until the batch interval has passed since the last tasks ran. A stream of
     * transactions then needs one wake-up and one TLS record per interval and peer, and a single one does not wait.
     */
    boolean offerBatched(long size, Runnable action) {
        if (!tryToAdd(size, action)) {
            return false;
        }
        long wait = lastDrainAt + batchNanos - io.now();
        if (wait <= 0 || size > MAX_BATCHED_BYTES) {
            return scheduleDrain();
        }
        if (isBatchScheduled.compareAndSet(false, true)) {
            try {
                io.schedule(Duration.ofNanos(wait), this::drainBatch);
            } catch (RejectedExecutionException e) {
                return false;
            }
        }
        return true;
    }

    private boolean tryToAdd(long size, Runnable action) {
        if (count.incrementAndGet() > MAX_TASKS || !bytes.tryAcquire(size)) {
            count.decrementAndGet();
            return false;
        }
        tasks.add(new Task(size, action));
        return true;
    }

    private boolean scheduleDrain() {
        return !scheduled.compareAndSet(false, true) || io.execute(this::drain);
    }

    private void drainBatch() {
        isBatchScheduled.set(false);
        if (!tasks.isEmpty() && scheduled.compareAndSet(false, true)) {
            drain();
        }
    }

    /** Drops queued tasks and rejects new ones. */
    void close() {
        bytes.close();
        tasks.clear();
    }

    private void drain() {
        lastDrainAt = io.now();
        for (int i = 0; i < DRAIN_BATCH_SIZE; i++) {
            Task task = tasks.poll();
            if (task == null) {
                break;
            }
            count.decrementAndGet();
            bytes.release(task.size);
            io.run(task.action); // the queue keeps running even if the task throws
        }
        scheduled.set(false);
        if (!tasks.isEmpty() && scheduled.compareAndSet(false, true)) {
            io.execute(this::drain);
        }
    }

    private record Task(long size, Runnable action) {}
}
