package org.tallystick.internal.runtime;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.model.SafeText;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * The operating system's clock, threads and random numbers.
 *
 * <p>All threads are daemons, carry the node's name, and start when they are first needed, so a runtime that was never used
 * has none. A task that throws is logged and reported to the handler given, and its thread continues with the next task.
 * The queues in front of the executors have no limit of their own: a task cannot be rejected halfway, so a caller that adds
 * work bounds what it has under way.
 *
 * <p>{@link #close()} drops what is scheduled and runs what has been handed over. Threads that have not ended after
 * {@link #DRAIN} are interrupted; after {@link #INTERRUPTED} more it gives up, and logs which thread is stuck in what.
 * It may be called from one of the runtime's own threads; that one ends when its task returns. It does not wait for a
 * thread that has called {@code System.exit}.
 */
public final class SystemRuntime implements NodeRuntime {
    /** The operating system's wall clock. */
    public static final Clock CLOCK = Clock.systemUTC();

    /** How long a close lets accepted tasks run before it interrupts them. */
    public static final Duration DRAIN = Duration.ofSeconds(10);

    /** How long a close waits for interrupted threads to end. */
    public static final Duration INTERRUPTED = Duration.ofSeconds(5);

    /** How many tasks of one executor for callbacks may block at a time; those behind them wait until one returns. */
    public static final int MAX_BLOCKED = 1_000;

    private static final Duration BETWEEN_EXIT_CHECKS = Duration.ofMillis(100);
    private static final Logger LOG = LoggerFactory.getLogger(SystemRuntime.class);

    private final String node;
    private final Thread.UncaughtExceptionHandler uncaught;
    private final Clock clock;
    private final Duration drain;
    private final int parallelism = Runtime.getRuntime().availableProcessors();
    private final RandomGenerator random = () -> ThreadLocalRandom.current().nextLong();
    private final Object lock = new Object();
    private final List<Thread> threads = new ArrayList<>(); // guarded by lock
    private final List<ThreadPoolExecutor> groups = new ArrayList<>(); // guarded by lock
    private final List<CallbackThreads> callbacks = new ArrayList<>(); // guarded by lock
    private final Executor parallel;
    private final ScheduledThreadPoolExecutor timer;
    private boolean closed; // guarded by lock

    /**
     * Makes a runtime; no thread starts yet.
     *
     * @param node the first part of every thread's name
     * @param uncaught receives everything that a task throws, on the thread that ran it; must not throw
     */
    public SystemRuntime(String node, Thread.UncaughtExceptionHandler uncaught) {
        this(node, uncaught, CLOCK, DRAIN);
    }

    /** The same with another wall clock, and another limit than {@link #DRAIN}. */
    public SystemRuntime(String node, Thread.UncaughtExceptionHandler uncaught, Clock clock, Duration drain) {
        this.clock = clock;
        this.node = node;
        this.drain = drain;
        this.uncaught = uncaught;
        AtomicInteger count = new AtomicInteger();
        this.parallel = workers(parallelism, body -> newWorker("worker-" + count.incrementAndGet(), body));
        timer = new ScheduledThreadPoolExecutor(
                1, body -> newWorker("timer", body), new ThreadPoolExecutor.DiscardPolicy());
        timer.setRemoveOnCancelPolicy(true);
        timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    @Override
    public long wallClockMillis() {
        return clock.millis();
    }

    @Override
    public long shiftMillis() {
        return clock.equals(CLOCK) ? 0 : clock.millis() - CLOCK.millis();
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    @Override
    public Executor serial(String name) {
        return workers(1, body -> newWorker(name, body));
    }

    /** Threads behind one queue, which start as tasks come; once stopped they run what was queued before it, and end. */
    private Executor workers(int size, ThreadFactory factory) {
        ThreadPoolExecutor group = new ThreadPoolExecutor(
                size,
                size,
                0,
                TimeUnit.NANOSECONDS,
                new LinkedBlockingQueue<>(),
                factory,
                new ThreadPoolExecutor.DiscardPolicy());
        boolean tooLate;
        synchronized (lock) {
            groups.add(group);
            tooLate = closed;
        }
        if (tooLate) {
            group.shutdown();
        }
        return task -> {
            Objects.requireNonNull(task, "task");
            group.execute(() -> run(task));
        };
    }

    @Override
    public Executor callbacks(String name) {
        AtomicInteger count = new AtomicInteger();
        CallbackThreads made = new CallbackThreads(
                this, MAX_BLOCKED, this::run, body -> newThread(name + "-" + count.incrementAndGet(), body));
        boolean tooLate;
        synchronized (lock) {
            callbacks.add(made);
            tooLate = closed;
        }
        if (tooLate) {
            made.close();
        }
        return made;
    }

    @Override
    public Executor parallel() {
        return parallel;
    }

    @Override
    public int parallelism() {
        return parallelism;
    }

    @Override
    public Scheduled schedule(Duration delay, Runnable task) {
        ScheduledFuture<?> future = timer.schedule(() -> run(task), delay.toNanos(), TimeUnit.NANOSECONDS);
        return () -> future.cancel(false);
    }

    @Override
    public void close() {
        boolean again;
        List<ThreadPoolExecutor> stopping;
        synchronized (lock) {
            again = closed;
            closed = true;
            stopping = new ArrayList<>(groups);
        }
        stopping.forEach(ThreadPoolExecutor::shutdown); // outside the lock: a group that starts a thread takes it
        timer.shutdown();
        List<Thread> others;
        synchronized (lock) {
            others = new ArrayList<>(threads);
        }
        boolean own = others.remove(Thread.currentThread());
        if (own && again) {
            return; // two of our own threads that close at once must not wait for each other
        }
        if (!joinAll(others, drain)) {
            others.forEach(Thread::interrupt);
            if (!joinAll(others, INTERRUPTED)) {
                others.stream().filter(Thread::isAlive).forEach(this::reportStuck);
            }
        }
        List<CallbackThreads> last; // as the others may have given them tasks
        synchronized (lock) {
            last = List.copyOf(callbacks);
        }
        last.forEach(CallbackThreads::close);
    }

    private void run(Runnable task) {
        try {
            task.run();
        } catch (Throwable e) {
            try {
                LOG.error("a task failed on {}", Thread.currentThread().getName(), SafeText.thrown(e));
            } finally { // logging needs memory, which may be what is short
                uncaught.uncaughtException(Thread.currentThread(), e);
            }
        }
    }

    private Thread newThread(String name, Runnable body) {
        Thread thread = new Thread(body, node + "/" + name);
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler(
                (t, e) -> LOG.error("uncaught exception on thread {}", t.getName(), SafeText.thrown(e)));
        return thread;
    }

    private Thread newWorker(String name, Runnable body) {
        Thread thread = newThread(name, body);
        synchronized (lock) {
            threads.add(thread);
        }
        return thread;
    }

    public static boolean joinAll(List<Thread> threads, Duration patience) {
        long deadline = System.nanoTime() + patience.toNanos();
        boolean interrupted = false;
        for (Thread thread : threads) {
            long left = deadline - System.nanoTime();
            while (thread.isAlive() && left > 0) {
                try {
                    TimeUnit.NANOSECONDS.timedJoin(thread, Math.min(left, BETWEEN_EXIT_CHECKS.toNanos()));
                } catch (InterruptedException e) {
                    interrupted = true; // closing must finish what it began; the interrupt is passed on below
                }
                left = isExiting(thread) ? 0 : deadline - System.nanoTime();
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return threads.stream().noneMatch(thread -> thread.isAlive() && !isExiting(thread));
    }

    /** A thread in {@code System.exit} never returns, and waits for the shutdown hook that may be closing this runtime. */
    private static boolean isExiting(Thread thread) {
        return thread.isAlive()
                && Stream.of(thread.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().equals("java.lang.Shutdown"));
    }

    private void reportStuck(Thread thread) {
        Exception where = new Exception("stuck here");
        where.setStackTrace(thread.getStackTrace());
        LOG.error("thread {} is still running after an interrupt", thread.getName(), where);
    }
}
