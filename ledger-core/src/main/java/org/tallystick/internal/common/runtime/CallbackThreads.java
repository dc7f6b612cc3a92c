package org.tallystick.internal.common.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.tallystick.internal.common.runtime.TaskQueue.Worker;
import org.tallystick.support.ThrottledLogger;

/**
 * Executor for application callbacks, which may block indefinitely. One thread drains the queue. If two consecutive watchdog
 * checks find it in the same task while others are queued, a new thread replaces it. Each blocked task therefore costs one
 * thread, and non-blocking tasks run sequentially. What the blocked tasks may be waiting for takes the {@link CallbackBypass}.
 */
final class CallbackThreads implements Executor {
    private static final ThrottledLogger LOG = ThrottledLogger.of(CallbackThreads.class);
    private static final long MIN_CHECK_INTERVAL_MS = 1;
    private static final long INITIAL_CHECK_INTERVAL_MS = 8;
    private static final long MAX_CHECK_INTERVAL_MS = 32;
    private static final long WARN_NANOS = 5_000_000_000L;

    /** Closing abandons the queued tasks if all threads are busy and no task starts for this long. */
    private static final long STALL_NANOS = 1_000_000_000L;

    /** Maximum number of concurrently blocked tasks whose stack traces are logged. */
    private static final int MAX_WARNINGS = 10;

    /** How long closing waits for tasks that are about to finish. */
    private static final long LAST_WAIT_NANOS = 100_000_000;

    /** A task that uses this much CPU time between two checks counts as CPU-bound, not blocked, for {@link #COMPUTING_NANOS}. */
    private static final long PROGRESS_NANOS = 200_000;

    private static final long COMPUTING_NANOS = 1_000_000_000L;

    private final Tenant tenant;
    private final TaskQueue queue;
    private final int maxThreads;
    private final CallbackBypass bypass;
    private Map<Worker, RunningTask> runningTasks = Map.of(); // guarded by this
    private volatile boolean watched; // written under this
    private long checkInterval; // guarded by this; in milliseconds
    private boolean isHoldingUp; // guarded by this; whether the last check found tasks queued behind a blocked one
    private volatile boolean full; // written under this
    private volatile boolean isCongested; // written under this
    private long fullSince; // guarded by this

    /** @param maxThreads the thread limit; if this many tasks block, queued tasks wait until one returns */
    CallbackThreads(Tenant tenant, TaskQueue queue, int maxThreads, CallbackBypass bypass) {
        this.tenant = tenant;
        this.queue = queue;
        this.maxThreads = maxThreads;
        this.bypass = bypass;
    }

    /** A running task observed by the watchdog. */
    private static final class RunningTask {
        final Runnable task;
        final long since;
        long computesUntil;
        boolean warned;

        RunningTask(Runnable task, long since) {
            this.task = task;
            this.since = since;
            this.computesUntil = since;
        }
    }

    @Override
    public void execute(Runnable task) {
        if (task instanceof Completion completion && completion.mayBeAwaited() && onAwaited(completion)) {
            return;
        }
        queue.execute(task);
        if (!watched) {
            watch();
        }
    }

    /** Called when a completion for this executor may be awaited. Returns whether it has moved to the bypass at once. */
    boolean onAwaited(Completion completion) {
        if (full) {
            return bypass.move(completion);
        }
        bypass.add(completion);
        return false;
    }

    private synchronized void watch() {
        if (!watched) {
            watched = true;
            scheduleCheck(INITIAL_CHECK_INTERVAL_MS);
        }
    }

    private void scheduleCheck(long millis) {
        checkInterval = millis;
        var unused = tenant.threads().schedule(Duration.ofMillis(millis), this::check);
    }

    private void check() {
        checkAndReschedule();
        bypassIfHoldingUp();
    }

    /** Not under the lock, since the pools of a bypass submit to each other. */
    private void bypassIfHoldingUp() {
        synchronized (this) {
            if (!isHoldingUp) {
                return;
            }
        }
        bypass.moveAwaited(full);
    }

    private synchronized void checkAndReschedule() {
        boolean replaced = false;
        try {
            replaced = replaceBlockedThread();
        } finally {
            watched =
                    // otherwise the next task restarts the check
                    !runningTasks.isEmpty() || checkInterval < MAX_CHECK_INTERVAL_MS;
            watched |= queue.isInUse(); // by a task that arrived before it could see that
            if (watched) {
                scheduleCheck(replaced ? MIN_CHECK_INTERVAL_MS : Math.min(2 * checkInterval, MAX_CHECK_INTERVAL_MS));
            }
        }
    }

    /** Replaces a blocked thread if other tasks are queued behind it; returns whether it did. */
    private synchronized boolean replaceBlockedThread() {
        long now = SystemRuntime.now();
        Map<Worker, RunningTask> found = new HashMap<>();
        Worker blocked = null; // while others wait
        for (Worker worker : queue.workers()) {
            Runnable task = worker.task();
            RunningTask before = runningTasks.get(worker);
            if (task != null && before != null && before.task == task) {
                found.put(worker, before);
                blocked = queue.isBlockedBy(worker) ? worker : blocked;
                if (worker.meter.sample() >= PROGRESS_NANOS && worker.thread.getState() == Thread.State.RUNNABLE) {
                    before.computesUntil = now + COMPUTING_NANOS;
                }
            } else if (task != null) {
                found.put(worker, new RunningTask(task, now));
                worker.meter.sample();
            }
        }
        runningTasks = found;
        warn(now, WARN_NANOS);
        boolean wasFull = full;
        boolean isHeldBack = blocked != null && isCpuSaturated(now);
        full = blocked != null && (isHeldBack || found.size() >= maxThreads || !queue.replaceBlocked(blocked));
        isHoldingUp = blocked != null;
        isCongested = full || found.size() > maxThreads / 2;
        fullSince = wasFull && !isHeldBack ? fullSince : now;
        if (full && !wasFull && !isHeldBack) {
            LOG.error("{} application callbacks are blocked; all others wait until one returns", found.size());
        }
        return blocked != null && !full;
    }

    /** Returns whether more than half of the threads are blocked, or none is left. */
    boolean isCongested() {
        return isCongested;
    }

    /** Returns a health warning if for some time no thread has been left for the queued callbacks. */
    synchronized Optional<String> warning() {
        return full && SystemRuntime.now() - fullSince >= WARN_NANOS
                ? Optional.of(runningTasks.size() + " callbacks of the application are blocked, and " + queue.waiting()
                        + " more cannot start until one returns. The log shows where they wait.")
                : Optional.empty();
    }

    /** More threads for CPU-bound tasks, such as long queries, would only take CPU time from other tenants. */
    private boolean isCpuSaturated(long now) {
        long computing = runningTasks.values().stream()
                .filter(sighting -> sighting.computesUntil - now > 0)
                .count();
        return computing >= Math.max(2, tenant.processors());
    }

    private synchronized void warn(long now, long threshold) {
        List<Worker> overdue = new ArrayList<>();
        runningTasks.forEach((worker, sighting) -> {
            if (!sighting.warned && now - sighting.since >= threshold) {
                overdue.add(worker);
            }
        });
        if (overdue.isEmpty()) {
            return;
        }
        long warned = runningTasks.values().stream()
                .filter(sighting -> sighting.warned)
                .count();
        for (Worker worker : overdue.subList(0, (int) Math.min(overdue.size(), MAX_WARNINGS - warned))) {
            RunningTask sighting = runningTasks.get(worker);
            sighting.warned = true;
            Exception where = new Exception("blocked here");
            where.setStackTrace(worker.thread.getStackTrace());
            LOG.warn(
                    "a callback of the application has not returned for {} ms, on thread {}",
                    (now - sighting.since) / 1_000_000,
                    worker.thread.getName(),
                    where);
        }
    }

    /**
     * Starts all queued tasks, unless too many block, without waiting for blocked ones. Later tasks still run, but may queue
     * behind a blocked one. Idempotent; may be called from a task.
     */
    void close() {
        queue.stop();
        boolean hopeless = false;
        while (!hopeless && (queue.waiting() > 0 || hasThreadBetweenTasks())) {
            pauseBriefly();
            hopeless = isStuck() && !queueShrinks();
        }
        if (!queue.awaitTermination(SystemRuntime.now() + LAST_WAIT_NANOS)) {
            replaceBlockedThread();
            warn(SystemRuntime.now(), 0);
        }
    }

    private boolean hasThreadBetweenTasks() {
        return queue.workers().stream().anyMatch(worker -> worker.task() == null);
    }

    private boolean isStuck() {
        replaceBlockedThread();
        bypassIfHoldingUp();
        return full || queue.isStarved();
    }

    /** Distinguishes blocked tasks from slow or descheduled ones, which a single check cannot. */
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
        queue.awaitTermination(SystemRuntime.now() + MIN_CHECK_INTERVAL_MS * 1_000_000);
    }

    TaskQueue queue() {
        return queue;
    }
}
