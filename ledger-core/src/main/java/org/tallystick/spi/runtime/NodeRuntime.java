package org.tallystick.spi.runtime;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

/**
 * Time, threads and randomness for a node. Production code gets the operating system's; the simulator gives a seeded one in
 * which a whole cluster runs on one thread.
 *
 * <p>A runtime belongs to one node. {@link #close()} stops its threads.
 */
public interface NodeRuntime extends AutoCloseable {
    /** Milliseconds since 1970-01-01T00:00Z. May jump; used only for timestamps and expiry. */
    long wallClockMillis();

    /** How many ms the host has set the wall clock ahead on purpose. A node does not doubt a jump that this explains. */
    default long shiftMillis() {
        return 0;
    }

    /** Nanoseconds from an arbitrary origin; never goes back. */
    long nanoTime();

    /** Random numbers for jitter and sampling; not for secrets. May be called from any thread. */
    RandomGenerator random();

    /**
     * A new executor that runs one task at a time, in the order given. Tasks may block. Each sees what the one before
     * has written, but may run on another thread. A task handed over after {@link #close()} is dropped.
     *
     * @param name names the thread
     */
    Executor serial(String name);

    /**
     * A new executor for code of the application, which may block for ever. Tasks begin in the order given; one that
     * blocks holds up the others for some milliseconds only, and then runs beside them. {@link #close()} runs all tasks
     * that were handed over before it, and does not wait for those that block.
     *
     * @param name names the threads
     */
    Executor callbacks(String name);

    /** The executor for processor-bound work, on as many threads as there are processors. Tasks must not block. */
    Executor parallel();

    /** The number of tasks that {@link #parallel()} runs at once. */
    int parallelism();

    /**
     * Runs a task once after a delay, on an unspecified thread of the runtime; the task must be short and must not
     * block, so it usually only hands work to a serial executor.
     */
    Scheduled schedule(Duration delay, Runnable task);

    /**
     * Like {@link #schedule}, for the next round of a periodic task. While the ledger {@linkplain #isIdle is idle}, the task is put
     * off until the ledger is active again, but for at most 20 seconds.
     */
    default Scheduled scheduleRoutine(Duration delay, Runnable task) {
        return schedule(delay, task);
    }

    /** Says that something has happened on the ledger, so that it is not idle. Cheap; for any thread; never blocks. */
    default void markActive() {}

    /** Whether the ledger shares a host, and nothing has {@linkplain #markActive happened} on it for two seconds. */
    default boolean isIdle() {
        return false;
    }

    /**
     * Counts work that a thread outside this runtime has done for its ledger, such as a shared I/O thread, towards the ledger's
     * share of its host. For any thread; never blocks.
     */
    default void charge(long nanos) {}

    /**
     * For how many nanoseconds a shared I/O thread should stop reading for this ledger, because it has used more than its share
     * while other ledgers wait; at most 100 ms. Always 0 for the only ledger of a host. For any thread; never blocks.
     */
    default long overdraftNanos() {
        return 0;
    }

    /** A task that was scheduled. */
    interface Scheduled {
        /** Keeps the task from running if it has not begun; idempotent. */
        void cancel();
    }

    /**
     * Stops accepting tasks, lets running ones end, and returns when it has no thread but those that the application
     * blocks. Idempotent.
     */
    @Override
    void close();
}
