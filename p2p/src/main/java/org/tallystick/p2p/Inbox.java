package org.tallystick.p2p;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** A bounded FIFO queue of tasks from any thread to the I/O thread. */
final class Inbox {
    private static final int MAX_TASKS = 16_384;
    private static final int DRAIN_BATCH_SIZE = 256;

    private final IoThread io;
    private final ByteBudget.Share bytes;
    private final AtomicInteger count = new AtomicInteger();
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final Queue<Task> tasks = new ConcurrentLinkedQueue<>();

    Inbox(IoThread io, ByteBudget.Share bytes) {
        this.io = io;
        this.bytes = bytes;
    }

    /** Queues a task that retains the given number of bytes; returns false if the queue is full or the transport has closed. */
    boolean offer(long size, Runnable action) {
        if (count.incrementAndGet() > MAX_TASKS || !bytes.tryAcquire(size)) {
            count.decrementAndGet();
            return false;
        }
        tasks.add(new Task(size, action));
        return !scheduled.compareAndSet(false, true) || io.execute(this::drain);
    }

    /** Drops queued tasks and rejects new ones. */
    void close() {
        bytes.close();
        tasks.clear();
    }

    private void drain() {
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
