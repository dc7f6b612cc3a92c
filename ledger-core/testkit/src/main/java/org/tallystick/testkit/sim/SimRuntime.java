package org.tallystick.testkit.sim;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.LongPredicate;
import java.util.random.RandomGenerator;
import org.tallystick.model.Bytes;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Simulated time, threads and randomness for one incarnation of a node, from start to crash. A task's disk and CPU time
 * advances its local clock, delays its messages, and keeps its executor busy. Nothing runs after {@link #kill}.
 */
public final class SimRuntime implements NodeRuntime {
    private static final long HANDOFF_NANOS = 8_000;
    private static final long PARALLEL = 60_000;
    private static final long TIMER_LATE = 300_000;
    private static final long SAMPLE_NANOS = 10_000_000;

    private final int node;
    private final SimScheduler scheduler;
    private final SimClock clock;
    private final SplittableRandom schedulingRandom;
    private final SimTrace trace;
    private final BiConsumer<Integer, Throwable> failures;
    private final RandomGenerator random;
    private final Executor parallel = this::executeParallel;
    private final long nanoOrigin;
    private Thread.UncaughtExceptionHandler uncaught = (thread, failure) -> {};
    private int executors;
    private boolean alive = true;
    private long diedAt = Long.MAX_VALUE;
    private long spent;
    private long latestNano = Long.MIN_VALUE;
    private long pausedUntil;
    private LongPredicate supervisor; // null outside a supervised task
    private boolean abandoned;
    private SimCosts costs = SimCosts.NONE;
    private SimProcessor processor; // null without costs
    private boolean isInTask;

    /**
     * Creates the runtime of a new incarnation.
     *
     * @param node the node's number, for the trace
     * @param failures receives exceptions thrown by tasks
     */
    public SimRuntime(
            int node,
            SimScheduler scheduler,
            SimClock clock,
            long seed,
            SimTrace trace,
            BiConsumer<Integer, Throwable> failures) {
        this.node = node;
        this.scheduler = scheduler;
        this.clock = clock;
        this.schedulingRandom = new SplittableRandom(seed);
        this.trace = trace;
        this.failures = failures;
        this.random = schedulingRandom.split();
        this.nanoOrigin = schedulingRandom.nextLong(-1L << 60, 1L << 60);
    }

    /** Sets the node's own handler, which also receives exceptions thrown by tasks. */
    public void setUncaught(Thread.UncaughtExceptionHandler handler) {
        uncaught = handler;
    }

    /** Whether this incarnation is still running. */
    public boolean isAlive() {
        return alive;
    }

    /** Returns the simulated time as seen by the current task. */
    public long now() {
        return scheduler.now() + spent;
    }

    /** When this incarnation ended; far in the future while it is running. */
    long diedAt() {
        return diedAt;
    }

    /** Adds simulated execution time to the current task. */
    public void spend(long nanos) {
        spent += nanos;
    }

    /** Sets the processor costs; call before the first task. */
    void setCosts(SimCosts processorCosts) {
        costs = processorCosts;
        processor = costs.isFree() ? null : new SimProcessor(costs.cores());
    }

    SimCosts costs() {
        return costs;
    }

    /** Occupies a core, and returns when the work is complete. The current task, if it is this node's, continues then. */
    long occupyCore(long nanos) {
        if (processor == null || nanos == 0) {
            return now();
        }
        long end = processor.work(scheduler.now(), now(), nanos);
        if (isInTask) {
            spent = end - scheduler.now();
        }
        return end;
    }

    /** Like {@link #spend}, but throws an Error that unwinds a {@linkplain #supervise supervised} task once it is abandoned. */
    public void compute(long nanos) {
        for (long left = nanos; left > 0; left -= SAMPLE_NANOS) {
            long slice = Math.min(left, SAMPLE_NANOS);
            spend(slice);
            if (supervisor != null && supervisor.test(slice)) {
                abandoned = true;
                throw new AssertionError("the task was abandoned");
            }
        }
    }

    @Override
    public void supervise(Runnable task, LongPredicate shouldAbandon) {
        supervisor = shouldAbandon;
        abandoned = false;
        try {
            task.run();
        } catch (Error e) {
            if (!abandoned) {
                throw e;
            }
        } finally {
            supervisor = null;
        }
    }

    /** Crashes this incarnation: no further task runs, and unsent messages are lost. */
    public void kill() {
        if (alive) {
            alive = false;
            diedAt = now();
        }
    }

    /** Pauses everything, simulating a long garbage collection or a suspended machine. */
    public void pause(long nanos) {
        pausedUntil = Math.max(pausedUntil, scheduler.now() + nanos);
    }

    @Override
    public long wallClockMillis() {
        return clock.millisAt(now());
    }

    @Override
    public long nanoTime() {
        latestNano = Math.max(latestNano, now());
        return nanoOrigin + latestNano;
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    @Override
    public Bytes secret(int size) {
        byte[] secret = new byte[size];
        random.nextBytes(secret);
        return Bytes.wrap(secret);
    }

    @Override
    public Executor serial(String name) {
        return new Serial(++executors);
    }

    @Override
    public Executor callbacks(String name) {
        return serial(name); // nothing blocks in a simulation
    }

    @Override
    public Executor parallel() {
        return parallel;
    }

    @Override
    public int parallelism() {
        return costs.cores();
    }

    @Override
    public Scheduled schedule(Duration delay, Runnable task) {
        Objects.requireNonNull(task, "task");
        long due = now() + Math.max(0, delay.toNanos()) + schedulingRandom.nextLong(TIMER_LATE);
        return scheduler.at(due, () -> enter(SimTrace.Kind.TIMER, 0, task));
    }

    @Override
    public void close() {
        kill();
    }

    /** Runs a task of this node now, or after its pause; never after a crash. */
    public void enter(SimTrace.Kind kind, long what, Runnable task) {
        if (!alive) {
            return;
        }
        if (scheduler.now() < pausedUntil) {
            scheduler.put(pausedUntil, () -> enter(kind, what, task));
            return;
        }
        trace.record(scheduler.now(), node, kind, what);
        spent = 0;
        isInTask = true;
        if (processor != null) {
            processor.startTask();
        }
        try {
            task.run();
        } catch (Throwable e) {
            if (alive) {
                failures.accept(node, e);
                uncaught.uncaughtException(Thread.currentThread(), e);
            }
        } finally {
            spent = 0;
            isInTask = false;
        }
    }

    private void executeParallel(Runnable task) {
        Objects.requireNonNull(task, "task");
        if (alive) {
            scheduler.put(now() + schedulingRandom.nextLong(PARALLEL), () -> enter(SimTrace.Kind.TASK, 0, task));
        }
    }

    /** One task at a time, in order. */
    private final class Serial implements Executor {
        private final ArrayDeque<Runnable> queue = new ArrayDeque<>();
        private final Runnable runNext; // allocated once, as this is the simulator's hot path
        private long busyUntil;
        private boolean scheduled;

        Serial(int number) {
            Runnable next = this::runOne;
            runNext = () -> enter(SimTrace.Kind.TASK, number, next);
        }

        @Override
        public void execute(Runnable task) {
            scheduler.requireOwner();
            Objects.requireNonNull(task, "task");
            // Until the caller's work ends, this executor is free for other tasks.
            if (spent >= SAMPLE_NANOS || (processor != null && spent > 0)) {
                scheduler.put(now(), () -> enqueue(task));
            } else {
                enqueue(task);
            }
        }

        private void enqueue(Runnable task) {
            queue.add(task);
            scheduleNext();
        }

        private void scheduleNext() {
            if (!scheduled && alive) {
                scheduled = true;
                long start = Math.max(now() + schedulingRandom.nextLong(HANDOFF_NANOS), busyUntil);
                scheduler.put(start, runNext);
            }
        }

        private void runOne() {
            try {
                queue.poll().run();
            } finally {
                busyUntil = now();
                scheduled = false;
                if (!queue.isEmpty()) {
                    scheduleNext();
                }
            }
        }
    }
}
