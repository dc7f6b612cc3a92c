package org.tallystick.spi.runtime;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.LongPredicate;
import java.util.random.RandomGenerator;
import org.tallystick.internal.common.crypto.JdkProvider;
import org.tallystick.model.Bytes;
import org.tallystick.support.Experimental;
import org.tallystick.support.Scheduler;

/**
 * Provides a node's clock, threads and randomness. In production these come from the operating system; the simulator supplies a
 * seeded runtime that runs a whole cluster on one thread.
 *
 * <p>A runtime belongs to one node. {@link #close()} stops its threads.
 */
@Experimental
public interface NodeRuntime extends Scheduler, AutoCloseable {
    /** Milliseconds since 1970-01-01T00:00Z. May jump; used only for timestamps and expiry. */
    long wallClockMillis();

    /**
     * Returns the deliberate forward offset of the wall clock in milliseconds. Jumps that it explains are not treated as clock
     * errors.
     */
    default long shiftMillis() {
        return 0;
    }

    /** Returns monotonic nanoseconds from an arbitrary origin. */
    long nanoTime();

    /** Random numbers for jitter and sampling; not for secrets. May be called from any thread. */
    RandomGenerator random();

    /** Returns unpredictable bytes. May be called from any thread. Only a simulation overrides it, to be reproducible. */
    default Bytes secret(int size) {
        byte[] secret = new byte[size];
        JdkProvider.random().nextBytes(secret);
        return Bytes.wrap(secret);
    }

    /**
     * Creates a serial FIFO executor. Tasks may block and may run on different threads; each happens-before the next. Tasks
     * submitted after {@link #close()} are dropped.
     *
     * @param name names the thread
     */
    Executor serial(String name);

    /**
     * Creates an executor for application callbacks, which may block indefinitely. Tasks start in submission order; a blocking
     * task delays later ones by only a few milliseconds, after which they run concurrently. {@link #close()} runs all
     * previously submitted tasks, but does not wait for blocked ones.
     *
     * @param name names the threads
     */
    Executor callbacks(String name);

    /** Returns the executor for CPU-bound work, with one thread per CPU. Tasks must not block. */
    Executor parallel();

    /** Returns the number of tasks that {@link #parallel()} runs concurrently. */
    int parallelism();

    /**
     * Runs a task once after a delay, on an unspecified thread of the runtime; the task must be short and must not
     * block, so it usually only hands work to a serial executor.
     */
    @Override
    Scheduled schedule(Duration delay, Runnable task);

    /**
     * Like {@link #schedule}, for a periodic background task. While the ledger {@linkplain #isIdle is idle}, the task is
     * deferred until there is activity, for at most 20 seconds.
     */
    default Scheduled scheduleRoutine(Duration delay, Runnable task) {
        return schedule(delay, task);
    }

    /** Records ledger activity. Cheap, thread-safe and non-blocking. */
    default void markActive() {}

    /** Whether the ledger is on a shared host and has had no {@linkplain #markActive activity} for two seconds. */
    default boolean isIdle() {
        return false;
    }

    /**
     * Charges work done outside this runtime, such as on a shared I/O thread, to the ledger's fair share of its host.
     * Thread-safe and non-blocking.
     */
    default void charge(long nanos) {}

    /**
     * Returns the backpressure delay in nanoseconds: how long a shared I/O thread should stop reading for this ledger, because
     * it has exceeded its fair share while others wait. At most 100 ms, and always 0 for a host's only ledger. Thread-safe and
     * non-blocking.
     */
    default long throttleDelayNanos() {
        return 0;
    }

    /**
     * Runs a task that may never return, and blocks until it ends or is abandoned. An abandoned task may keep running, and
     * {@link #close()} does not wait for it. The default runs the task on the calling thread and never abandons it. Thread-safe.
     *
     * @param task its exceptions propagate to the caller, unless it was abandoned
     * @param shouldAbandon called every few milliseconds with the nanoseconds that the task has used since the last call. This
     *     excludes time in which the task waited for a CPU, the disk or the garbage collector
     */
    default void supervise(Runnable task, LongPredicate shouldAbandon) {
        task.run();
    }

    /** Stops accepting tasks and waits for all threads to terminate, except those blocked in application code. Idempotent. */
    @Override
    void close();
}
