package org.tallystick.internal.runtime;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.tallystick.spi.runtime.NodeRuntime;

/** Whether a tenant is idle, and the routine tasks that are put off meanwhile. Safe for use by several threads. */
final class Activity {
    /** A tenant is idle when nothing has happened for this long. Not longer: a peer's restart wakes all tenants at once. */
    static final Duration IDLE_AFTER = Duration.ofSeconds(2);

    /** A routine task is put off for between half of this and all of it, so that those of many tenants do not come at once. */
    static final Duration LONGEST_PAUSE = Duration.ofSeconds(20);

    /** The time of the last activity is written no more often, as all threads of the tenant read it. */
    private static final long PRECISION_NANOS = 100_000_000;

    private final LongSupplier clock;
    private final Set<Routine> putOff = ConcurrentHashMap.newKeySet();
    private volatile long activeAt;

    Activity(LongSupplier clock) {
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
            List.copyOf(putOff).forEach(Routine::resume);
        }
    }

    /** See {@link NodeRuntime#scheduleRoutine}. */
    NodeRuntime.Scheduled schedule(NodeRuntime runtime, Duration delay, Runnable task) {
        long longest = LONGEST_PAUSE.toNanos();
        if (!isIdle() || delay.toNanos() >= longest / 2) {
            return runtime.schedule(delay, task);
        }
        Routine routine = new Routine(runtime, clock.getAsLong() + delay.toNanos(), task);
        routine.putOffFor(Duration.ofNanos(runtime.random().nextLong(longest / 2, longest)));
        if (!isIdle()) { // it has become active before it could see this one
            routine.resume();
        }
        return routine;
    }

    /** A task that was put off. The caller that removes it from {@link #putOff} decides what becomes of it. */
    private final class Routine implements NodeRuntime.Scheduled {
        private final NodeRuntime runtime;
        private final long due;
        private final Runnable task;
        private NodeRuntime.Scheduled timer; // guarded by this

        Routine(NodeRuntime runtime, long due, Runnable task) {
            this.runtime = runtime;
            this.due = due;
            this.task = task;
        }

        synchronized void putOffFor(Duration pause) {
            putOff.add(this);
            timer = runtime.schedule(pause, () -> {
                if (putOff.remove(this)) {
                    task.run();
                }
            });
        }

        synchronized void resume() {
            if (putOff.remove(this)) {
                timer.cancel();
                timer = runtime.schedule(Duration.ofNanos(Math.max(0, due - clock.getAsLong())), task);
            }
        }

        @Override
        public synchronized void cancel() {
            putOff.remove(this);
            timer.cancel();
        }
    }
}
