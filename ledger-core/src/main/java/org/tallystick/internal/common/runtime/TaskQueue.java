package org.tallystick.internal.common.runtime;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.tallystick.internal.common.runtime.ThreadQuota.Allocation;
import org.tallystick.internal.common.runtime.ThreadQuota.Lease;
import org.tallystick.support.LogScope;
import org.tallystick.support.Threads;

/**
 * An executor that leases its threads from the {@link HostThreadPool}. Tasks start in submission order. Thread-safe.
 *
 * <p>An empty queue releases its thread, unless it is busy: then the thread lingers for the next task, so the hand-off needs no
 * host lock. A thread is throttled between tasks while the tenant exceeds its {@linkplain CpuFairShares fair share}.
 */
final class TaskQueue implements Executor {
    /** How long a busy queue's thread waits for the next task. With no other tenants, it waits until the queue stops. */
    private static final long LINGER_NANOS = 50_000_000;

    /** A queue counts as busy after this many consecutive idle gaps shorter than {@link #LINGER_NANOS}. */
    private static final int SHORT_GAPS = 3;

    private static final long THROTTLE_NANOS = 20_000_000;
    private static final long EXIT_CHECK_NANOS = 100_000_000;

    /** The concurrency and blocking behaviour of a queue's tasks. */
    enum Kind {
        /** Tasks run one at a time and may block. */
        SERIAL,
        /** One per CPU at a time; they never block. */
        PARALLEL,
        /** One at a time, not counting {@linkplain #replaceBlocked replaced} workers. A stopped queue still accepts them. */
        CALLBACKS
    }

    /**
     * Settings shared by the queues of one runtime.
     *
     * @param name the first part of the threads' names
     * @param loader the context class loader of the tasks
     * @param logScope the scope of the tasks
     * @param runner runs a task, and reports what it throws
     * @param uncaught is told when a thread has no memory to start serving
     */
    record Owner(
            Tenant tenant,
            String name,
            ClassLoader loader,
            LogScope logScope,
            Consumer<Runnable> runner,
            Thread.UncaughtExceptionHandler uncaught) {}

    private final Owner owner;
    private final String name;
    private final Kind kind;
    private final int maxConcurrency;
    private final Allocation allocation;
    private final CpuFairShares.Account account;

    @SuppressWarnings("JdkObsolete") // an ArrayDeque loses all its elements if it runs out of memory while it grows
    private final Queue<Runnable> tasks = new LinkedList<>(); // guarded by this, like all following fields

    private final List<Worker> workers = new ArrayList<>();
    private final Deque<Worker> lingering = new ArrayDeque<>(1);
    private int activeWorkers; // threads that will poll the queue without being woken, including those still starting
    private int startingWorkers;
    private int shortGaps;
    private long emptiedAt;
    private long calledAt;
    private boolean stopped;

    TaskQueue(Owner owner, String name, Kind kind, Allocation allocation) {
        this.owner = owner;
        this.name = name;
        this.kind = kind;
        this.maxConcurrency = kind == Kind.PARALLEL ? owner.tenant().processors() : 1;
        this.allocation = allocation;
        this.account = owner.tenant().share().newAccount();
    }

    /** A thread while it serves this queue. Mutable fields are guarded by the queue. */
    static final class Worker {
        final Thread thread = Thread.currentThread();
        final ThreadMeter meter;
        private final Lease lease;
        private volatile Runnable task; // null between tasks
        private boolean isActive = true; // counted as an active worker
        private boolean replaced;
        private boolean hasRun;

        private Worker(Lease lease, ThreadMeter meter) {
            this.lease = lease;
            this.meter = meter;
        }

        /** Returns the running task; null between tasks. */
        Runnable task() {
            return task;
        }
    }

    @Override
    public void execute(Runnable task) {
        Objects.requireNonNull(task, "task");
        Worker called;
        synchronized (this) {
            if (stopped && kind != Kind.CALLBACKS) {
                return;
            }
            tasks.add(task);
            if (activeWorkers >= maxConcurrency) {
                return;
            }
            called = addActiveWorker();
        }
        wakeOrLease(called);
    }

    /** Counts one more active worker. Returns the lingering worker to wake, or null if a thread must be leased from the host. */
    private Worker addActiveWorker() {
        activeWorkers++;
        calledAt = SystemRuntime.now();
        shortGaps = calledAt - emptiedAt < LINGER_NANOS ? Math.min(SHORT_GAPS, shortGaps + 1) : 0;
        Worker worker = lingering.pollLast();
        if (worker == null) {
            startingWorkers++;
        } else {
            worker.isActive = true;
            worker.meter.wake(calledAt);
        }
        return worker;
    }

    private void wakeOrLease(Worker lingerer) {
        if (lingerer != null) {
            LockSupport.unpark(lingerer.thread);
            return;
        }
        try {
            owner.tenant().threads().lend(new Lease(allocation, this::serveInScope));
        } catch (RuntimeException | Error e) {
            abandonStart();
            throw e;
        }
    }

    private void serveInScope(Lease lease) {
        Worker worker;
        int number;
        try {
            worker = new Worker(lease, ThreadMeter.of(account, kind == Kind.PARALLEL));
            number = register(worker);
        } catch (OutOfMemoryError e) {
            abandonStart();
            owner.uncaught().uncaughtException(Thread.currentThread(), e);
            return;
        }
        try {
            owner.logScope().run(() -> serve(worker, number));
        } finally {
            unregister(worker);
        }
    }

    /** Undoes {@link #addActiveWorker} for a thread that could not start. The tasks wait for the next one to arrive. */
    private synchronized void abandonStart() {
        activeWorkers--;
        startingWorkers--;
    }

    private void serve(Worker worker, int number) {
        Thread thread = Thread.currentThread();
        String ownName = thread.getName();
        ClassLoader ownLoader = thread.getContextClassLoader();
        try {
            thread.setName(owner.name() + "/" + name + (kind == Kind.SERIAL ? "" : "-" + number));
            thread.setContextClassLoader(owner.loader());
            Requester.enter(Requester.SERVICE);
            while (awaitTask(worker)) {
                owner.runner().accept(worker.task);
                worker.task = null;
                worker.meter.afterTask();
            }
        } finally {
            thread.setName(ownName);
            thread.setContextClassLoader(ownLoader);
            worker.meter.read();
        }
    }

    private synchronized int register(Worker worker) {
        worker.meter.wake(calledAt);
        workers.add(worker);
        startingWorkers--; // last, since the other steps need memory
        return workers.size();
    }

    /** Assigns the worker its next task; false if its thread should be released. */
    private boolean awaitTask(Worker worker) {
        long lingersUntil = 0;
        while (true) {
            long pause;
            synchronized (this) {
                Thread.interrupted(); // an interrupt must not leak into the next task
                if (worker.replaced) {
                    return false;
                } else if (worker.isActive && !tasks.isEmpty()) {
                    if (worker.hasRun && allocation.shouldYield()) {
                        return false;
                    } else if (stopped || !account.isThrottled()) {
                        worker.task = tasks.remove();
                        worker.hasRun = true;
                        return true;
                    }
                    worker.meter.discard();
                    pause = THROTTLE_NANOS;
                } else {
                    long now = SystemRuntime.now();
                    if (worker.isActive) {
                        lingersUntil = now + (shortGaps == SHORT_GAPS ? LINGER_NANOS : 0);
                        startLingering(worker, now);
                    }
                    pause = owner.tenant().isShared() ? lingersUntil - now : Long.MAX_VALUE;
                    if (stopped || pause <= 0 || allocation.shouldYield()) {
                        lingering.remove(worker);
                        return false;
                    }
                }
            }
            if (pause == Long.MAX_VALUE) {
                LockSupport.park(this);
            } else {
                LockSupport.parkNanos(this, pause);
            }
        }
    }

    private void startLingering(Worker worker, long now) {
        lingering.add(worker);
        worker.isActive = false;
        worker.meter.sleep(now);
        activeWorkers--;
        emptiedAt = now;
    }

    private void unregister(Worker worker) {
        Worker called;
        synchronized (this) {
            workers.remove(worker);
            Thread.interrupted(); // from here on this queue cannot interrupt the thread
            if (worker.isActive) {
                activeWorkers--;
            }
            if (stopped) {
                notifyAll();
            }
            if (tasks.isEmpty() || activeWorkers >= maxConcurrency) {
                return;
            }
            called = addActiveWorker();
        }
        wakeOrLease(called);
    }

    /** Runs a task on the timer of an unshared host, which {@link #awaitTermination} then waits for as for any other thread. */
    void runInline(Runnable task) {
        Worker worker = new Worker(null, ThreadMeter.NONE);
        worker.isActive = false;
        worker.task = task;
        synchronized (this) {
            if (stopped) {
                return;
            }
            workers.add(worker);
        }
        try {
            worker.thread.setContextClassLoader(owner.loader());
            Requester.enter(Requester.SERVICE);
            owner.logScope().run(() -> owner.runner().accept(task));
        } finally {
            unregister(worker);
        }
    }

    /** Returns whether the queued tasks depend on this worker. */
    synchronized boolean isBlockedBy(Worker worker) {
        return worker.isActive && !tasks.isEmpty();
    }

    /**
     * Replaces a blocked worker with another. The blocked thread is released when its task returns.
     *
     * @return false if the tenant has reached its limit of blocked threads
     */
    boolean replaceBlocked(Worker worker) {
        Worker called;
        synchronized (this) {
            if (worker.task == null || !isBlockedBy(worker)) {
                return true;
            } else if (!owner.tenant()
                    .threads()
                    .transfer(worker.lease, owner.tenant().blocked())) {
                return false;
            }
            worker.replaced = true;
            worker.isActive = false;
            activeWorkers--;
            called = addActiveWorker();
        }
        wakeOrLease(called);
        return true;
    }

    synchronized List<Worker> workers() {
        return List.copyOf(workers);
    }

    /** Returns the number of tasks that have not started. */
    synchronized int waiting() {
        return tasks.size();
    }

    /** Whether any task is running or queued. */
    synchronized boolean isInUse() {
        return !tasks.isEmpty() || workers.stream().anyMatch(worker -> worker.task != null);
    }

    /** Whether tasks are waiting because the host has no thread for this tenant, or failed to start one. */
    synchronized boolean isStarved() {
        return startingWorkers > 0 ? allocation.shouldYield() : activeWorkers == 0 && !tasks.isEmpty();
    }

    /** Stops accepting tasks, and drains the queue without throttling. */
    synchronized void stop() {
        stopped = true;
        workers.stream().filter(worker -> worker.task == null).forEach(worker -> LockSupport.unpark(worker.thread));
    }

    /** Interrupts all running tasks except the caller's. */
    synchronized void interrupt() {
        others().forEach(Thread::interrupt);
    }

    synchronized boolean isServedByCaller() {
        return others().size() < workers.size();
    }

    /** Returns the threads currently serving this queue, except the calling thread. */
    synchronized List<Thread> others() {
        return workers.stream()
                .map(worker -> worker.thread)
                .filter(thread -> !thread.equals(Thread.currentThread()))
                .toList();
    }

    /**
     * Waits until a stopped queue has no threads other than the caller and those in {@code System.exit}. Preserves the
     * interrupt flag.
     *
     * @param deadline on the clock of {@link SystemRuntime#now}
     * @return false on timeout
     */
    synchronized boolean awaitTermination(long deadline) {
        boolean interrupted = false;
        boolean ended = startingWorkers == 0 && others().isEmpty();
        long left = deadline - SystemRuntime.now();
        while (!ended && left > 0) {
            long startedAt = SystemRuntime.now();
            try {
                TimeUnit.NANOSECONDS.timedWait(this, Math.min(left, EXIT_CHECK_NANOS));
            } catch (InterruptedException e) {
                interrupted = true; // closing must complete
            }
            long now = SystemRuntime.now();
            boolean isLong = now - startedAt >= EXIT_CHECK_NANOS;
            ended = startingWorkers == 0 && others().stream().allMatch(other -> isLong && Threads.isExiting(other));
            left = deadline - now;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return ended;
    }
}
