package org.tallystick.support;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** A source of one-shot timers. A simulation supplies one that runs on simulated time. Thread-safe. */
@FunctionalInterface
@Experimental
public interface Scheduler {
    /**
     * Runs a task once after a delay, and never within this call. The task must be short and must not block, so it usually only
     * hands work to an executor. A closed scheduler may drop the task or throw.
     */
    Scheduled schedule(Duration delay, Runnable task);

    /** Returns a scheduler whose tasks run on an executor service, which the caller shuts down. */
    static Scheduler of(ScheduledExecutorService executor) {
        return (delay, task) -> {
            Future<?> future = executor.schedule(task, TimeUnit.NANOSECONDS.convert(delay), TimeUnit.NANOSECONDS);
            return () -> future.cancel(false);
        };
    }

    /** A handle to a scheduled task. */
    @FunctionalInterface
    interface Scheduled {
        /** Cancels the task if it has not started. Idempotent. */
        void cancel();
    }
}
