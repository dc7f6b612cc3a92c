package org.tallystick.internal.common.runtime;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongPredicate;
import java.util.random.RandomGenerator;
import org.tallystick.internal.common.runtime.TaskQueue.Kind;
import org.tallystick.internal.common.runtime.ThreadQuota.Allocation;
import org.tallystick.model.SafeText;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.LogScope;
import org.tallystick.support.ThrottledLogger;

/**
 * The production runtime: the operating system's clock, threads and randomness. Executors are {@link TaskQueue}s on a host's
 * threads. A runtime that no {@link Tenant} created has a dedicated host, which closes with it.
 *
 * <p>All threads are daemons and start lazily, so an unused runtime has none. While a thread serves a runtime, it has the
 * runtime's name, and the context class loader and {@link LogScope} of the thread that created the runtime. If that had no
 * scope, the runtime has its own. A task's exception is logged and passed to the handler, and the thread continues with the next
 * task. The queues are unbounded, because work cannot be rejected halfway; callers must limit their own in-flight work.
 *
 * <p>{@link #close()} cancels scheduled tasks and drains the submitted ones. Tasks still running after {@link #DRAIN_TIMEOUT}
 * are interrupted; after a further {@link #INTERRUPT_TIMEOUT}, it logs the stuck threads with their stack traces and returns.
 * It may be called from one of the runtime's own tasks, and does not wait for a thread that has called {@code System.exit}.
 */
public final class SystemRuntime implements NodeRuntime {
    /** The operating system's wall clock. */
    public static final Clock CLOCK = Clock.systemUTC();

    /** How long closing lets submitted tasks run before it interrupts them. */
    public static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(10);

    /** How long closing waits for interrupted threads to terminate. */
    public static final Duration INTERRUPT_TIMEOUT = Duration.ofSeconds(5);

    /** Maximum number of concurrently blocked tasks per callback executor. Further tasks wait until one returns. */
    public static final int MAX_BLOCKED = 1_000;

    private static final long THROTTLE_NANOS = 50_000_000;
    private static final ThrottledLogger LOG = ThrottledLogger.of(SystemRuntime.class);

    private final Tenant tenant;
    private final Allocation taskThreads;
    private final Allocation callbackThreads;
    private final TaskQueue.Owner owner;
    private final Thread.UncaughtExceptionHandler uncaught;
    private final Clock clock;
    private final Duration drain;
    private final RandomGenerator random = () -> ThreadLocalRandom.current().nextLong();
    private final Object lock = new Object();
    private final List<TaskQueue> queues = new ArrayList<>(); // guarded by lock; excludes callback queues
    private final List<CallbackThreads> callbacks = new ArrayList<>(); // guarded by lock
    private final Set<TimerEntry> timerEntries = ConcurrentHashMap.newKeySet();
    private final TaskQueue parallel;
    private final TaskQueue timer;
    private final TaskSupervisor supervisor;
    private volatile boolean closed; // written under lock

    /**
     * Creates a runtime with a dedicated host, without starting any thread.
     *
     * @param node the first part of every thread's name
     * @param uncaught receives everything that a task throws, on the thread that ran it; must not throw
     */
    public SystemRuntime(String node, Thread.UncaughtExceptionHandler uncaught) {
        this(node, uncaught, CLOCK, DRAIN_TIMEOUT);
    }

    /** Creates a runtime with a custom wall clock, and a custom timeout instead of {@link #DRAIN_TIMEOUT}. */
    public SystemRuntime(String node, Thread.UncaughtExceptionHandler uncaught, Clock clock, Duration drain) {
        this(HostBudget.unshared(node).newTenant(), node, uncaught, clock, drain);
    }

    private SystemRuntime(
            Tenant alone, String node, Thread.UncaughtExceptionHandler uncaught, Clock clock, Duration drain) {
        this(alone, alone.nodeThreads(), alone.nodeThreads(), node, uncaught, clock, drain);
    }

    SystemRuntime(
            Tenant tenant,
            Allocation taskThreads,
            Allocation callbackThreads,
            String node,
            Thread.UncaughtExceptionHandler uncaught,
            Clock clock,
            Duration drain) {
        this.tenant = tenant;
        this.taskThreads = taskThreads;
        this.callbackThreads = callbackThreads;
        LogScope logScope = LogScope.current().orElseGet(() -> newLogScope(Map.of()));
        this.owner = new TaskQueue.Owner(
                tenant, node, Thread.currentThread().getContextClassLoader(), logScope, this::run, uncaught);
        this.uncaught = uncaught;
        this.clock = clock;
        this.drain = drain;
        this.parallel = newQueue("worker", Kind.PARALLEL);
        this.timer = newQueue("timer", Kind.SERIAL);
        this.supervisor = new TaskSupervisor(() -> new TaskQueue(owner, "contracts", Kind.SERIAL, taskThreads));
        logScope.attach(this);
    }

    /** Creates a log scope on the operating system's clock. The first runtime that is created in it logs its counts on time. */
    public static LogScope newLogScope(Map<String, String> labels) {
        return new LogScope(labels, SystemRuntime::now);
    }

    /** Returns the log scope of a runtime's threads, for threads that work for it. Any other kind of runtime gets a new one. */
    public static LogScope logScopeOf(NodeRuntime runtime) {
        return runtime instanceof SystemRuntime system ? system.owner.logScope() : new LogScope(runtime::nanoTime);
    }

    /** Returns a health warning for each callback executor of a runtime that has no thread left. */
    public static List<String> callbackWarningsOf(NodeRuntime runtime) {
        return runtime instanceof SystemRuntime system
                ? system.callbackExecutors().stream()
                        .flatMap(executor -> executor.warning().stream())
                        .toList()
                : List.of();
    }

    /** Returns the logger of an object that is called {@linkplain ThrottledLogger#forAnyThread on any thread}. */
    public static ThrottledLogger newLogger(Class<?> owner) {
        return ThrottledLogger.of(owner).forAnyThread(SystemRuntime::now);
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
        TaskQueue queue = new TaskQueue(owner, name, kind, taskThreads);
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
        return newCallbackThreads(
                name, new CallbackBypass((suffix, bypass) -> newCallbackThreads(name + suffix, bypass)));
    }

    private CallbackThreads newCallbackThreads(String name, CallbackBypass bypass) {
        TaskQueue queue = new TaskQueue(owner, name, Kind.CALLBACKS, callbackThreads);
        CallbackThreads made = new CallbackThreads(tenant, queue, MAX_BLOCKED, bypass);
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
    public void supervise(Runnable task, LongPredicate shouldAbandon) {
        supervisor.supervise(task, shouldAbandon);
    }

    @Override
    public int parallelism() {
        return tenant.processors();
    }

    @Override
    public Scheduled schedule(Duration delay, Runnable task) {
        TimerEntry entry = new TimerEntry(task);
        timerEntries.add(entry);
        if (!closed) {
            entry.timerFuture = tenant.threads().schedule(delay, entry::fire);
        }
        if (closed) {
            entry.cancel();
        }
        return entry;
    }

    /** A task on the host's timer. It is pending while it is among the {@link #timerEntries}. */
    private final class TimerEntry implements Scheduled {
        private final Runnable task;
        private volatile Future<?> timerFuture;

        TimerEntry(Runnable task) {
            this.task = task;
        }

        /** A shared timer runs no tenant code, which might wait for a lock held during a hung disk access. */
        void fire() {
            try {
                if (tenant.isShared()) {
                    timer.execute(this::runIfPending);
                } else {
                    timer.runInline(this::runIfPending);
                }
            } catch (OutOfMemoryError e) { // the timer's future would swallow it
                uncaught.uncaughtException(Thread.currentThread(), e);
            }
        }

        private void runIfPending() {
            if (timerEntries.remove(this)) {
                task.run();
            }
        }

        @Override
        public void cancel() {
            timerEntries.remove(this);
            Future<?> future = timerFuture;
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
        tenant.externalAccount().charge(nanos);
    }

    @Override
    public long throttleDelayNanos() {
        return tenant.externalAccount().isThrottled() ? THROTTLE_NANOS : 0;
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
        timerEntries.forEach(TimerEntry::cancel);
        if (again && stopping.stream().anyMatch(TaskQueue::isServedByCaller)) {
            return; // two of our own threads that close concurrently must not deadlock
        }
        if (!awaitTermination(stopping, drain)) {
            stopping.forEach(TaskQueue::interrupt);
            if (!awaitTermination(stopping, INTERRUPT_TIMEOUT)) {
                stopping.forEach(queue -> queue.others().forEach(this::reportStuck));
            }
        }
        // Last, as the others may have submitted tasks to them. Closing one may add the pools of its bypass.
        for (int i = 0; i < callbackExecutors().size(); i++) {
            CallbackThreads executor = callbackExecutors().get(i);
            executor.close();
            stopping.add(executor.queue());
        }
        stopping.addAll(supervisor.close());
        tenant.closed(this, stopping);
        owner.logScope().detach(this);
    }

    private List<CallbackThreads> callbackExecutors() {
        synchronized (lock) {
            return List.copyOf(callbacks);
        }
    }

    private static boolean awaitTermination(List<TaskQueue> stopped, Duration timeout) {
        long deadline = now() + timeout.toNanos();
        boolean ended = true;
        for (TaskQueue queue : stopped) {
            ended &= queue.awaitTermination(deadline);
        }
        return ended;
    }

    private void run(Runnable task) {
        try {
            task.run();
        } catch (Throwable e) {
            try {
                LOG.error("a task failed on {}", Thread.currentThread().getName(), SafeText.thrown(e));
            } finally { // logging needs memory, which may be exhausted
                uncaught.uncaughtException(Thread.currentThread(), e);
            }
        }
    }

    private void reportStuck(Thread thread) {
        Exception where = new Exception("stuck here");
        where.setStackTrace(thread.getStackTrace());
        LOG.error("thread {} is still running after an interrupt", thread.getName(), where);
    }
}
