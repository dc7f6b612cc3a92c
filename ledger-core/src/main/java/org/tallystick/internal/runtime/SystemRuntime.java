package org.tallystick.internal.runtime;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.internal.runtime.TaskQueue.Kind;
import org.tallystick.internal.runtime.ThreadQuota.Holding;
import org.tallystick.model.SafeText;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * The operating system's clock, threads and random numbers. The executors are {@link TaskQueue}s on the threads of a host. A
 * runtime that no {@link Tenant} has made has a host of its own, which ends with it.
 *
 * <p>All threads are daemons, and start when they are first needed, so a runtime that was never used has none. While a thread
 * serves a runtime, it has the runtime's name and the context class loader of the thread that made the runtime. A task that throws is
 * logged and reported to the handler given, and its thread continues with the next task.
 * The queues in front of the executors have no limit of their own: a task cannot be rejected halfway, so a caller that adds
 * work bounds what it has under way.
 *
 * <p>{@link #close()} drops what is scheduled and runs what has been handed over. Tasks that have not ended after
 * {@link #DRAIN} are interrupted; after {@link #INTERRUPTED} more it gives up, and logs which thread is stuck in what.
 * It may be called from one of the runtime's own tasks. It does not wait for a thread that has called {@code System.exit}.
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
    private static final long OVERDRAFT_PAUSE_NANOS = 50_000_000;
    private static final Logger LOG = LoggerFactory.getLogger(SystemRuntime.class);

    private final Tenant tenant;
    private final Holding ofTasks;
    private final Holding ofCallbacks;
    private final TaskQueue.Owner owner;
    private final Thread.UncaughtExceptionHandler uncaught;
    private final Clock clock;
    private final Duration drain;
    private final RandomGenerator random = () -> ThreadLocalRandom.current().nextLong();
    private final Object lock = new Object();
    private final List<TaskQueue> queues = new ArrayList<>(); // guarded by lock; without those for callbacks
    private final List<CallbackThreads> callbacks = new ArrayList<>(); // guarded by lock
    private final Set<Alarm> alarms = ConcurrentHashMap.newKeySet();
    private final TaskQueue parallel;
    private final TaskQueue timer;
    private volatile boolean closed; // written under lock

    /**
     * Makes a runtime with a host of its own; no thread starts yet.
     *
     * @param node the first part of every thread's name
     * @param uncaught receives everything that a task throws, on the thread that ran it; must not throw
     */
    public SystemRuntime(String node, Thread.UncaughtExceptionHandler uncaught) {
        this(node, uncaught, CLOCK, DRAIN);
    }

    /** The same with another wall clock, and another limit than {@link #DRAIN}. */
    public SystemRuntime(String node, Thread.UncaughtExceptionHandler uncaught, Clock clock, Duration drain) {
        this(HostBudget.unshared(node).newTenant(), node, uncaught, clock, drain);
    }

    private SystemRuntime(
            Tenant alone, String node, Thread.UncaughtExceptionHandler uncaught, Clock clock, Duration drain) {
        this(alone, alone.ofNode(), alone.ofNode(), node, uncaught, clock, drain);
    }

    SystemRuntime(
            Tenant tenant,
            Holding ofTasks,
            Holding ofCallbacks,
            String node,
            Thread.UncaughtExceptionHandler uncaught,
            Clock clock,
            Duration drain) {
        this.tenant = tenant;
        this.ofTasks = ofTasks;
        this.ofCallbacks = ofCallbacks;
        this.owner = new TaskQueue.Owner(tenant, node, Thread.currentThread().getContextClassLoader(), this::run);
        this.uncaught = uncaught;
        this.clock = clock;
        this.drain = drain;
        this.parallel = newQueue("worker", Kind.PARALLEL);
        this.timer = newQueue("timer", Kind.SERIAL);
    }

    /** The operating system's {@link #nanoTime}. */
    static long now() {
        return System.nanoTime();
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
        return newQueue(name, Kind.SERIAL);
    }

    private TaskQueue newQueue(String name, Kind kind) {
        TaskQueue queue = new TaskQueue(owner, name, kind, ofTasks);
        synchronized (lock) {
            queues.add(queue);
            if (closed) {
                queue.stop();
            }
        }
        return queue;
    }

    @Override
    public Executor callbacks(String name) {
        TaskQueue queue = new TaskQueue(owner, name, Kind.CALLBACKS, ofCallbacks);
        CallbackThreads made = new CallbackThreads(tenant, queue, MAX_BLOCKED);
        synchronized (lock) {
            callbacks.add(made);
            if (closed) {
                queue.stop();
            }
        }
        return made;
    }

    @Override
    public Executor parallel() {
        return parallel;
    }

    @Override
    public int parallelism() {
        return tenant.processors();
    }

    @Override
    public Scheduled schedule(Duration delay, Runnable task) {
        Alarm alarm = new Alarm(task);
        alarms.add(alarm);
        if (!closed) {
            alarm.ringing = tenant.threads().schedule(delay, alarm::ring);
        }
        if (closed) {
            alarm.cancel();
        }
        return alarm;
    }

    /** A task on the host's timer. It is pending while it is among the {@link #alarms}. */
    private final class Alarm implements Scheduled {
        private final Runnable task;
        private volatile Future<?> ringing;

        Alarm(Runnable task) {
            this.task = task;
        }

        /** A shared timer runs no code of a tenant, which might wait for a lock that a hanging disk holds. */
        void ring() {
            if (tenant.isShared()) {
                timer.execute(this::runIfPending);
            } else {
                timer.runHere(this::runIfPending);
            }
        }

        private void runIfPending() {
            if (alarms.remove(this)) {
                task.run();
            }
        }

        @Override
        public void cancel() {
            alarms.remove(this);
            Future<?> future = ringing;
            if (future != null) {
                future.cancel(false);
            }
        }
    }

    @Override
    public Scheduled scheduleRoutine(Duration delay, Runnable task) {
        return tenant.isShared() ? tenant.activity().schedule(this, delay, task) : schedule(delay, task);
    }

    @Override
    public void markActive() {
        if (tenant.isShared()) {
            tenant.activity().markActive();
        }
    }

    @Override
    public boolean isIdle() {
        return tenant.isIdle();
    }

    @Override
    public void charge(long nanos) {
        tenant.outside().charge(nanos);
    }

    @Override
    public long overdraftNanos() {
        return tenant.outside().mustRest() ? OVERDRAFT_PAUSE_NANOS : 0;
    }

    @Override
    public void close() {
        boolean again;
        List<TaskQueue> stopping;
        synchronized (lock) {
            again = closed;
            closed = true;
            stopping = new ArrayList<>(queues);
        }
        stopping.forEach(TaskQueue::stop);
        alarms.forEach(Alarm::cancel);
        if (again && stopping.stream().anyMatch(TaskQueue::isServedByCaller)) {
            return; // two of our own threads that close at once must not wait for each other
        }
        if (!awaitEnd(stopping, drain)) {
            stopping.forEach(TaskQueue::interrupt);
            if (!awaitEnd(stopping, INTERRUPTED)) {
                stopping.forEach(queue -> queue.others().forEach(this::reportStuck));
            }
        }
        List<CallbackThreads> last; // as the others may have given them tasks
        synchronized (lock) {
            last = List.copyOf(callbacks);
        }
        last.forEach(CallbackThreads::close);
        last.forEach(closedOne -> stopping.add(closedOne.queue()));
        tenant.closed(this, stopping);
    }

    private static boolean awaitEnd(List<TaskQueue> stopped, Duration patience) {
        long deadline = now() + patience.toNanos();
        boolean ended = true;
        for (TaskQueue queue : stopped) {
            ended &= queue.awaitEnd(deadline);
        }
        return ended;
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
    static boolean isExiting(Thread thread) {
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
