package org.tallystick.internal.common.runtime;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.Scheduler;

/** Tracks whether a tenant is idle, and defers its periodic tasks while it is. Thread-safe. */
final class ActivityTracker {
    /** Inactivity after which a tenant is idle. Kept short, because a peer's restart wakes all tenants simultaneously. */
    static final Duration IDLE_AFTER = Duration.ofSeconds(2);

    /** A periodic task is deferred by between half and all of this. The jitter spreads out the tasks of many tenants. */
    static final Duration MAX_DEFERRAL = Duration.ofSeconds(20);

    /** Minimum interval between updates of the last activity time, which all of the tenant's threads read. */
    private static final long PRECISION_NANOS = 100_000_000;

    private final LongSupplier clock;
    private final Set<Routine> deferred = ConcurrentHashMap.newKeySet();
    private volatile long activeAt;

    ActivityTracker(LongSupplier clock) {
        this.clock = clock;
        this.activeAt = clock.getAsLong();
    }

    boolean isIdle() {
        return clock.getAsLong() - activeAt >= IDLE_AFTER.toNanos();
    }

    void markActive() {
        long now = clock.getAsLong();
        if (now - activeAt >= PRECISION_NANOS) {
            activeAt = now;
            List.copyOf(deferred).forEach(Routine::resume);
        }
    }

    /** See {@link NodeRuntime#scheduleRoutine}. */
    Scheduler.Scheduled schedule(NodeRuntime runtime, Duration delay, Runnable task) {
        long maxDeferral = MAX_DEFERRAL.toNanos();
        if (!isIdle() || delay.toNanos() >= maxDeferral / 2) {
            return runtime.schedule(delay, task);
        }
        Routine routine = new Routine(runtime, clock.getAsLong() + delay.toNanos(), task);
        routine.deferFor(Duration.ofNanos(runtime.random().nextLong(maxDeferral / 2, maxDeferral)));
        if (!isIdle()) { // it became active before it could see this task
            routine.resume();
        }
        return routine;
    }

    /** A deferred task. The caller that removes it from {@link #deferred} owns it. */
    private final class Routine implements Scheduler.Scheduled {
        private final NodeRuntime runtime;
        private final long due;
        private final Runnable task;
        private Scheduler.Scheduled timer; // guarded by this

        Routine(NodeRuntime runtime, long due, Runnable task) {
            this.runtime = runtime;
            this.due = due;
            this.task = task;
        }

        synchronized void deferFor(Duration pause) {
            deferred.add(this);
            timer = runtime.schedule(pause, () -> {
                if (deferred.remove(this)) {
                    task.run();
                }
            });
        }

        synchronized void resume() {
            if (deferred.remove(this)) {
                timer.cancel();
                timer = runtime.schedule(Duration.ofNanos(Math.max(0, due - clock.getAsLong())), task);
            }
        }

        @Override
        public synchronized void cancel() {
            deferred.remove(this);
            timer.cancel();
        }
    }
}
