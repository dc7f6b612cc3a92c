package org.tallystick.internal.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.internal.runtime.TaskQueue.Seat;

/**
 * Runs tasks that may block for ever, as code of the application may. One thread takes all tasks from the queue. When two looks
 * find it at the same task while others wait, another thread takes its place. So each task that blocks costs a thread of its
 * own, and tasks that do not block run one after another.
 */
final class CallbackThreads implements Executor {
    private static final Logger LOG = LoggerFactory.getLogger(CallbackThreads.class);
    private static final long SHORTEST_LOOK_MS = 1;
    private static final long FIRST_LOOK_MS = 8;
    private static final long LONGEST_LOOK_MS = 32;
    private static final long WARN_NANOS = 5_000_000_000L;

    /** A close leaves the waiting tasks behind when all threads are busy and none of them begins for this long. */
    private static final long STALL_NANOS = 1_000_000_000L;

    /** Of more tasks than this that block at the same time, the log has no trace. */
    private static final int MAX_WARNINGS = 10;

    /** How long a close waits for tasks that are about to end. */
    private static final long LAST_WAIT_NANOS = 100_000_000;

    /** A task computes, and is not blocked, for {@link #COMPUTING_NANOS} after it has used this much time between two looks. */
    private static final long PROGRESS_NANOS = 200_000;

    private static final long COMPUTING_NANOS = 1_000_000_000L;

    private final Tenant tenant;
    private final TaskQueue queue;
    private final int maxThreads;
    private Map<Seat, Sighting> sightings = Map.of(); // guarded by this
    private volatile boolean watched; // written under this
    private long pause; // guarded by this; between two looks, in milliseconds
    private boolean full; // guarded by this

    /** @param maxThreads when this many tasks block, those behind them wait until one returns */
    CallbackThreads(Tenant tenant, TaskQueue queue, int maxThreads) {
        this.tenant = tenant;
        this.queue = queue;
        this.maxThreads = maxThreads;
    }

    /** A task that a look has found running. */
    private static final class Sighting {
        final Runnable task;
        final long since;
        long computesUntil;
        boolean told;

        Sighting(Runnable task, long since) {
            this.task = task;
            this.since = since;
            this.computesUntil = since;
        }
    }

    @Override
    public void execute(Runnable task) {
        queue.execute(task);
        if (!watched) {
            watch();
        }
    }

    private synchronized void watch() {
        if (!watched) {
            watched = true;
            lookAfter(FIRST_LOOK_MS);
        }
    }

    private void lookAfter(long millis) {
        pause = millis;
        var unused = tenant.threads().schedule(Duration.ofMillis(millis), this::lookAndGoOn);
    }

    private synchronized void lookAndGoOn() {
        boolean replaced = false;
        try {
            replaced = look();
        } finally {
            watched = !sightings.isEmpty() || pause < LONGEST_LOOK_MS; // else the next task restarts it
            watched |= queue.isInUse(); // by one that came before it could see that
            if (watched) {
                lookAfter(replaced ? SHORTEST_LOOK_MS : Math.min(2 * pause, LONGEST_LOOK_MS));
            }
        }
    }

    /** Sees to it that tasks do not wait behind one that blocks; returns whether it has replaced a thread for that. */
    private synchronized boolean look() {
        long now = SystemRuntime.now();
        Map<Seat, Sighting> found = new HashMap<>();
        Seat blocked = null; // while others wait
        for (Seat seat : queue.seats()) {
            Runnable task = seat.task();
            Sighting before = sightings.get(seat);
            if (task != null && before != null && before.task == task) {
                found.put(seat, before);
                blocked = queue.holdsUp(seat) ? seat : blocked;
                if (seat.meter.sample() >= PROGRESS_NANOS && seat.thread.getState() == Thread.State.RUNNABLE) {
                    before.computesUntil = now + COMPUTING_NANOS;
                }
            } else if (task != null) {
                found.put(seat, new Sighting(task, now));
                seat.meter.sample();
            }
        }
        sightings = found;
        warn(now, WARN_NANOS);
        boolean wasFull = full;
        boolean isHeldBack = blocked != null && computesEnough(now);
        full = blocked != null && (isHeldBack || found.size() >= maxThreads || !queue.writeOff(blocked));
        if (full && !wasFull && !isHeldBack) {
            LOG.error("{} application callbacks are blocked; all others wait until one returns", found.size());
        }
        return blocked != null && !full;
    }

    /** Further threads for tasks that compute, such as long queries, would only take processors from other tenants. */
    private boolean computesEnough(long now) {
        long computing = sightings.values().stream()
                .filter(sighting -> sighting.computesUntil - now > 0)
                .count();
        return computing >= Math.max(2, tenant.processors());
    }

    private synchronized void warn(long now, long patience) {
        List<Seat> overdue = new ArrayList<>();
        sightings.forEach((seat, sighting) -> {
            if (!sighting.told && now - sighting.since >= patience) {
                overdue.add(seat);
            }
        });
        long told =
                sightings.values().stream().filter(sighting -> sighting.told).count();
        for (Seat seat : overdue.subList(0, (int) Math.min(overdue.size(), MAX_WARNINGS - told))) {
            Sighting sighting = sightings.get(seat);
            sighting.told = true;
            Exception where = new Exception("blocked here");
            where.setStackTrace(seat.thread.getStackTrace());
            LOG.warn(
                    "a callback of the application has not returned for {} ms, on thread {}",
                    (now - sighting.since) / 1_000_000,
                    seat.thread.getName(),
                    where);
        }
    }

    /**
     * Has all tasks begin, unless too many block, and does not wait for those that do. Later tasks run too, but may wait
     * for one that blocks. Idempotent; a task may call it.
     */
    void close() {
        queue.stop();
        boolean hopeless = false;
        while (!hopeless && (queue.waiting() > 0 || hasThreadBetweenTasks())) {
            pauseBriefly();
            hopeless = isStuck() && !queueShrinks();
        }
        if (!queue.awaitEnd(SystemRuntime.now() + LAST_WAIT_NANOS)) {
            look();
            warn(SystemRuntime.now(), 0);
        }
    }

    private boolean hasThreadBetweenTasks() {
        return queue.seats().stream().anyMatch(seat -> seat.task() == null);
    }

    private synchronized boolean isStuck() {
        look();
        return full || queue.isStarved();
    }

    /** Tells tasks that block from those that are slow, or that the machine has paused. One look cannot. */
    private boolean queueShrinks() {
        int waiting = queue.waiting();
        long end = SystemRuntime.now() + STALL_NANOS;
        while (waiting > 0 && queue.waiting() >= waiting) {
            if (SystemRuntime.now() - end >= 0) {
                return false;
            }
            pauseBriefly();
        }
        return waiting > 0;
    }

    private void pauseBriefly() {
        queue.awaitEnd(SystemRuntime.now() + SHORTEST_LOOK_MS * 1_000_000);
    }

    TaskQueue queue() {
        return queue;
    }
}
