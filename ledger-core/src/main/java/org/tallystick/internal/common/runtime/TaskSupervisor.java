package org.tallystick.internal.common.runtime;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Implements {@link SystemRuntime#supervise}: runs each task on another thread, which the caller samples. Thread-safe. */
final class TaskSupervisor {
    private static final long SAMPLE_NANOS = 10_000_000;
    private static final int MAX_IDLE = 8;

    /** A thread's state; its CPU time is -1 if the JVM does not measure it. */
    private record Sample(long threadId, long cpuNanos, boolean isRunnable) {
        long nanosSince(Sample before) {
            if (!isRunnable || cpuNanos < 0) {
                return SAMPLE_NANOS;
            }
            return before == null || before.threadId != threadId || before.cpuNanos < 0
                    ? 0
                    : cpuNanos - before.cpuNanos;
        }
    }

    private final Supplier<TaskQueue> queueFactory;
    private final Deque<TaskQueue> idle = new ArrayDeque<>(); // guarded by this, like the following fields
    private final List<TaskQueue> busy = new ArrayList<>();
    private final List<TaskQueue> stopped = new ArrayList<>();
    private boolean closed;

    TaskSupervisor(Supplier<TaskQueue> queueFactory) {
        this.queueFactory = queueFactory;
    }

    void supervise(Runnable task, LongPredicate shouldAbandon) {
        AtomicReference<Thread> runner = new AtomicReference<>();
        FutureTask<Void> future = new FutureTask<>(() -> {
            runner.set(Thread.currentThread());
            task.run();
            return null;
        });
        TaskQueue queue = acquire();
        try {
            queue.execute(future);
            Sample before = null;
            while (!awaitBriefly(future)) {
                Thread thread = runner.get();
                if (thread != null) {
                    Sample sample = sample(thread);
                    long nanos = sample.nanosSince(before);
                    before = sample;
                    if (shouldAbandon.test(nanos)) {
                        future.cancel(true);
                        return;
                    }
                } else if (queue.isStarved()) {
                    future.run(); // the caller may hold the last thread of the quota, so waiting could deadlock
                }
            }
        } finally {
            release(queue, !future.isCancelled());
        }
    }

    /** Samples a thread, or the owner of the lock that it waits for: that one may be loading a class, and waiting for a CPU. */
    private static Sample sample(Thread thread) {
        ThreadMXBean bean = ManagementFactory.getThreadMXBean();
        ThreadInfo info = bean.getThreadInfo(thread.getId());
        if (info != null && info.getLockOwnerId() >= 0) {
            info = bean.getThreadInfo(info.getLockOwnerId());
        }
        if (info == null || !bean.isThreadCpuTimeSupported()) {
            return new Sample(thread.getId(), -1, false);
        }
        return new Sample(
                info.getThreadId(),
                bean.getThreadCpuTime(info.getThreadId()),
                info.getThreadState() == Thread.State.RUNNABLE);
    }

    /** Returns whether the task has ended, and rethrows its exception. Preserves the interrupt flag. */
    private static boolean awaitBriefly(FutureTask<Void> future) {
        boolean interrupted = Thread.interrupted();
        try {
            future.get(SAMPLE_NANOS, TimeUnit.NANOSECONDS);
            return true;
        } catch (InterruptedException e) {
            interrupted = true;
            return false;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(e);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private synchronized TaskQueue acquire() {
        TaskQueue queue = idle.isEmpty() ? queueFactory.get() : idle.removeLast();
        busy.add(queue);
        return queue;
    }

    private synchronized void release(TaskQueue queue, boolean hasEnded) {
        busy.remove(queue);
        if (hasEnded && !closed && idle.size() < MAX_IDLE) {
            idle.add(queue);
        } else {
            queue.stop();
            stopped.add(queue);
            stopped.removeIf(old -> !old.isInUse());
        }
    }

    /** Releases the idle threads, and returns the queues whose tasks have not ended. */
    synchronized List<TaskQueue> close() {
        closed = true;
        idle.forEach(TaskQueue::stop);
        idle.clear();
        return Stream.concat(busy.stream(), stopped.stream())
                .filter(TaskQueue::isInUse)
                .toList();
    }
}
