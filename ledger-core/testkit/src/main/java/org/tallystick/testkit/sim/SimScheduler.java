package org.tallystick.testkit.sim;

import java.util.function.BooleanSupplier;
import org.tallystick.support.Scheduler;

/**
 * The discrete-event scheduler, which orders tasks by time and then by insertion. Time is in nanoseconds from 0 and does not
 * advance during a task. Confined to the creating thread; a call from another thread indicates a bug in the code under test,
 * and throws.
 */
public final class SimScheduler {
    /** A cancellable scheduled task. */
    public final class Entry implements Scheduler.Scheduled, Runnable {
        private Runnable task;

        private Entry(Runnable task) {
            this.task = task;
        }

        /** Called only by the scheduler. */
        @Override
        public void run() {
            Runnable now = task;
            task = null;
            now.run();
        }

        @Override
        public void cancel() {
            if (task != null) {
                task = null;
                queue.cancelled();
            }
        }
    }

    private final SimEventQueue queue = new SimEventQueue();
    private final Thread owner = Thread.currentThread();
    private long now;
    private long steps;

    /** The time, in nanoseconds. */
    public long now() {
        return now;
    }

    /** Returns the number of tasks executed. */
    public long steps() {
        return steps;
    }

    /** Schedules a task. A time in the past means now, after the tasks that are already due. */
    public Entry at(long time, Runnable task) {
        requireOwner();
        Entry entry = new Entry(task);
        queue.add(Math.max(time, now), entry);
        return entry;
    }

    /** Schedules a task that cannot be cancelled, which is cheaper. */
    void put(long time, Runnable task) {
        requireOwner();
        queue.add(Math.max(time, now), task);
    }

    /** Schedules a task after a delay in nanoseconds. */
    public Entry after(long nanos, Runnable task) {
        return at(now + nanos, task);
    }

    /** Executes the next task that is due by a time; if there is none, advances to that time. */
    public boolean step(long until) {
        requireOwner();
        while (!queue.isEmpty()) {
            long time = queue.firstTime();
            if (time > until) {
                break;
            }
            Runnable next = queue.poll();
            if (!isDone(next)) {
                now = time;
                steps++;
                next.run();
                return true;
            }
        }
        now = Math.max(now, until);
        return false;
    }

    /** Advances time by some nanoseconds. */
    public void run(long nanos) {
        long until = now + nanos;
        while (step(until)) {
            // each step does one thing
        }
    }

    /**
     * Runs until a condition holds, checking it after each task.
     *
     * @return whether it held within the time
     */
    public boolean runUntil(BooleanSupplier condition, long nanos) {
        long until = now + nanos;
        while (!condition.getAsBoolean()) {
            if (!step(until)) {
                return condition.getAsBoolean();
            }
        }
        return true;
    }

    void requireOwner() {
        if (Thread.currentThread() != owner) {
            throw new IllegalStateException(
                    "called from " + Thread.currentThread() + ", but a simulated node has no thread of its own");
        }
    }

    /** Whether a queued task has been cancelled or executed. */
    static boolean isDone(Runnable task) {
        return task instanceof Entry entry && entry.task == null;
    }
}
