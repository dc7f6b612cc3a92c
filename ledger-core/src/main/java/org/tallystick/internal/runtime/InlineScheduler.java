package org.tallystick.internal.runtime;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.Scheduler;

/**
 * Implements {@link NodeRuntime#inlining}: a thread that submits a short task to an idle queue runs that task itself, once its
 * current task has returned. Only a lent event loop, and a worker during a short task, do so. Thread-safe.
 *
 * <p>Three rules limit the harm of a task that is not short after all:
 *
 * <ul>
 *   <li>A thread stops running other queues' tasks after {@link #MAX_INLINE_NANOS}.
 *   <li>After a slow task, its queue uses its own thread for a while; see {@link TaskQueue#runShortTask}.
 *   <li>A watchdog starts the queues whose tasks wait behind a blocked one, and notifies a blocked event loop.
 * </ul>
 */
final class InlineScheduler {
    /** The duration above which a task, or a series of tasks, is not short. */
    static final long MAX_INLINE_NANOS = 10_000_000;

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

    private final Scheduler scheduler;
    private final Map<Thread, Trampoline> trampolines = new ConcurrentHashMap<>();
    private final Set<TaskQueue> queues = new CopyOnWriteArraySet<>();
    private final AtomicBoolean isWatching = new AtomicBoolean();
    private volatile boolean wasUsed;
    private volatile LentThread lentThread;

    /** @param scheduler runs the watchdog */
    InlineScheduler(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Returns an executor that submits short tasks to a queue. */
    Executor shortTasksOf(TaskQueue queue) {
        queues.add(queue);
        return task -> execute(queue, new ShortTask(task, this));
    }

    /** A task that may run on the thread that has submitted it. */
    record ShortTask(Runnable task, InlineScheduler scheduler) implements Runnable {
        @Override
        public void run() {
            task.run();
        }
    }

    private void execute(TaskQueue queue, ShortTask task) {
        Trampoline trampoline = trampolines.get(Thread.currentThread());
        if (trampoline == null) {
            queue.execute(task);
        } else if (queue.addWithoutWaking(task)) {
            trampoline.add(queue);
            watch();
        }
    }

    /** Collects the calling worker's submissions until the result is closed. */
    Trampoline open() {
        Trampoline trampoline = new Trampoline();
        trampolines.put(Thread.currentThread(), trampoline);
        return trampoline;
    }

    /** See {@link NodeRuntime#lendThread}. */
    void lend(Executor eventLoop, Runnable onBlocked) {
        LentThread lent = new LentThread(eventLoop, onBlocked);
        lentThread = lent;
        trampolines.put(Thread.currentThread(), lent);
    }

    private void watch() {
        wasUsed = true;
        if (!isWatching.get() && isWatching.compareAndSet(false, true)) {
            scheduler.schedule(CHECK_INTERVAL, this::check);
        }
    }

    /** Ends one interval after the last submission, unless the event loop is still in a task. */
    private void check() {
        isWatching.set(false);
        boolean isNeeded = wasUsed;
        wasUsed = false;
        LentThread lent = lentThread;
        isNeeded |= lent != null && lent.check();
        if (isNeeded && isWatching.compareAndSet(false, true)) {
            scheduler.schedule(CHECK_INTERVAL, this::check);
        }
        queues.forEach(TaskQueue::wake);
    }

    /**
     * The queues to which one thread has submitted a task without waking their threads. They are not reserved for it, so any
     * other thread may serve them first. Confined to its thread.
     */
    class Trampoline implements AutoCloseable {
        final Queue<TaskQueue> pending = new ArrayDeque<>(4);

        void add(TaskQueue queue) {
            if (!pending.contains(queue)) {
                pending.add(queue);
            }
        }

        boolean isEmpty() {
            return pending.isEmpty();
        }

        /** Runs the pending tasks, and those that they submit, for a limited time. */
        void runAll() {
            long startedAt = SystemRuntime.now();
            while (!pending.isEmpty()) {
                runNext(startedAt);
            }
        }

        /** Runs the short tasks of one queue. */
        void runNext(long startedAt) {
            TaskQueue queue = pending.remove();
            while (SystemRuntime.now() - startedAt < MAX_INLINE_NANOS && queue.runShortTask()) {
                pending.remove(queue);
            }
            queue.wake();
        }

        void wakeAll() {
            for (TaskQueue queue = pending.poll(); queue != null; queue = pending.poll()) {
                queue.wake();
            }
        }

        /** Leaves the remaining tasks to their own threads. */
        @Override
        public void close() {
            trampolines.remove(Thread.currentThread());
            wakeAll();
        }
    }

    /** An event loop's trampoline. It yields after each queue, so that the loop sends a vote before the next block is executed. */
    private final class LentThread extends Trampoline implements Runnable {
        private final Executor eventLoop;
        private final Runnable onBlocked;
        private boolean isScheduled;
        private boolean isInSeries;
        private long startedAt;
        private volatile long steps; // odd while the loop runs tasks; written only by the loop
        private volatile long stepsAtLastCheck;

        LentThread(Executor eventLoop, Runnable onBlocked) {
            this.eventLoop = eventLoop;
            this.onBlocked = onBlocked;
        }

        @Override
        void add(TaskQueue queue) {
            super.add(queue);
            if (!isScheduled) {
                scheduleNext();
            }
        }

        private void scheduleNext() {
            isScheduled = true;
            try {
                eventLoop.execute(this);
            } catch (RejectedExecutionException e) {
                close();
            }
        }

        @Override
        @SuppressWarnings("NonAtomicVolatileUpdate") // a single writer
        public void run() {
            if (!isInSeries) {
                startedAt = SystemRuntime.now();
            }
            steps++;
            try {
                watch();
                runNext(startedAt);
            } finally {
                steps++;
                isScheduled = false;
                isInSeries = !pending.isEmpty();
                if (isInSeries) {
                    scheduleNext();
                }
            }
        }

        /** Notifies the loop if it was in the same task at the last check. Returns whether it is in a task. */
        boolean check() {
            long now = steps;
            boolean isInTask = now % 2 == 1;
            if (isInTask && now == stepsAtLastCheck) {
                onBlocked.run();
            }
            stepsAtLastCheck = now;
            return isInTask;
        }
    }
}
