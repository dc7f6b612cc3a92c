package org.tallystick.internal.runtime;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.tallystick.internal.runtime.ThreadQuota.Holding;
import org.tallystick.internal.runtime.ThreadQuota.Lease;

/**
 * An executor that borrows its threads from the {@link HostThreads}. Tasks begin in the order given. Safe for use by several
 * threads.
 *
 * <p>A queue that runs empty gives its thread back, unless it is busy: then the thread lingers for the next task, and a hand-over
 * takes no lock of the host. Between two tasks a thread rests while the tenant is over its {@linkplain ProcessorShares share}.
 */
final class TaskQueue implements Executor {
    /** How long the thread of a busy queue waits for the next task. Without other tenants it waits until the queue stops. */
    private static final long LINGER_NANOS = 50_000_000;

    /** A queue is busy when it has been empty for less than {@link #LINGER_NANOS} this many times in a row. */
    private static final int SHORT_GAPS = 3;

    private static final long REST_NANOS = 20_000_000;
    private static final long EXIT_CHECK_NANOS = 100_000_000;

    /** What the tasks of a queue may do. */
    enum Kind {
        /** One at a time; they may block. */
        SERIAL,
        /** One for each processor at a time; they only compute. */
        PARALLEL,
        /** One at a time, beside those that were {@linkplain #writeOff written off}. A stopped queue still takes them. */
        CALLBACKS
    }

    /**
     * What the queues of one runtime have in common.
     *
     * @param name the first part of the threads' names
     * @param loader the context class loader of the tasks
     * @param runner runs a task, and reports what it throws
     */
    record Owner(Tenant tenant, String name, ClassLoader loader, Consumer<Runnable> runner) {}

    private final Owner owner;
    private final String name;
    private final Kind kind;
    private final int width;
    private final Holding holding;
    private final ProcessorShares.Account account;
    private final Queue<Runnable> tasks = new ArrayDeque<>(1); // guarded by this, as all that follows
    private final List<Seat> seats = new ArrayList<>();
    private final Deque<Seat> lingering = new ArrayDeque<>(1);
    private int takers; // threads that will look at the tasks without being called, with those that are on their way
    private int onTheirWay;
    private int shortGaps;
    private long emptiedAt;
    private long calledAt;
    private boolean stopped;

    TaskQueue(Owner owner, String name, Kind kind, Holding holding) {
        this.owner = owner;
        this.name = name;
        this.kind = kind;
        this.width = kind == Kind.PARALLEL ? owner.tenant().processors() : 1;
        this.holding = holding;
        this.account = owner.tenant().share().newAccount();
    }

    /** A thread while it serves this queue. The fields that change are guarded by the queue. */
    static final class Seat {
        final Thread thread = Thread.currentThread();
        final ThreadMeter meter;
        private final Lease lease;
        private volatile Runnable task; // null between two
        private boolean takes = true; // it counts among the takers
        private boolean writtenOff;
        private boolean hasRun;

        private Seat(Lease lease, ThreadMeter meter) {
            this.lease = lease;
            this.meter = meter;
        }

        /** The task that runs now; null between two. */
        Runnable task() {
            return task;
        }
    }

    @Override
    public void execute(Runnable task) {
        Objects.requireNonNull(task, "task");
        Seat called;
        synchronized (this) {
            if (stopped && kind != Kind.CALLBACKS) {
                return;
            }
            tasks.add(task);
            if (takers >= width) {
                return;
            }
            called = addTaker();
        }
        call(called);
    }

    /** Counts one more taker. Returns the lingering thread that becomes it, or null if the host must lend one. */
    private Seat addTaker() {
        takers++;
        calledAt = SystemRuntime.now();
        shortGaps = calledAt - emptiedAt < LINGER_NANOS ? Math.min(SHORT_GAPS, shortGaps + 1) : 0;
        Seat seat = lingering.pollLast();
        if (seat == null) {
            onTheirWay++;
        } else {
            seat.takes = true;
            seat.meter.wake(calledAt);
        }
        return seat;
    }

    private void call(Seat lingerer) {
        if (lingerer != null) {
            LockSupport.unpark(lingerer.thread);
            return;
        }
        try {
            owner.tenant().threads().lend(new Lease(holding, this::serve));
        } catch (RuntimeException | Error e) { // the next task tries again
            synchronized (this) {
                takers--;
                onTheirWay--;
            }
            throw e;
        }
    }

    private void serve(Lease lease) {
        Thread thread = Thread.currentThread();
        String ownName = thread.getName();
        ClassLoader ownLoader = thread.getContextClassLoader();
        Seat seat = new Seat(lease, ThreadMeter.of(account, kind == Kind.PARALLEL));
        try {
            int number = arrive(seat);
            thread.setName(owner.name() + "/" + name + (kind == Kind.SERIAL ? "" : "-" + number));
            thread.setContextClassLoader(owner.loader());
            while (awaitTask(seat)) {
                owner.runner().accept(seat.task);
                seat.task = null;
                seat.meter.afterTask();
            }
        } finally {
            try {
                thread.setName(ownName);
                thread.setContextClassLoader(ownLoader);
                seat.meter.read();
            } finally {
                leave(seat);
            }
        }
    }

    private synchronized int arrive(Seat seat) {
        onTheirWay--;
        seats.add(seat);
        seat.meter.wake(calledAt);
        return seats.size();
    }

    /** Gives the seat its next task; false when its thread is to go back to the host. */
    private boolean awaitTask(Seat seat) {
        long lingersUntil = 0;
        while (true) {
            long pause;
            synchronized (this) {
                Thread.interrupted(); // an interrupt is meant for one task
                if (seat.writtenOff) {
                    return false;
                } else if (seat.takes && !tasks.isEmpty()) {
                    if (seat.hasRun && holding.isWanted()) {
                        return false;
                    } else if (stopped || !account.mustRest()) {
                        seat.task = tasks.remove();
                        seat.hasRun = true;
                        return true;
                    }
                    seat.meter.discard();
                    pause = REST_NANOS;
                } else {
                    long now = SystemRuntime.now();
                    if (seat.takes) {
                        lingersUntil = now + (shortGaps == SHORT_GAPS ? LINGER_NANOS : 0);
                        beginLingering(seat, now);
                    }
                    pause = owner.tenant().isShared() ? lingersUntil - now : Long.MAX_VALUE;
                    if (stopped || pause <= 0 || holding.isWanted()) {
                        lingering.remove(seat);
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

    private void beginLingering(Seat seat, long now) {
        lingering.add(seat);
        seat.takes = false;
        seat.meter.sleep(now);
        takers--;
        emptiedAt = now;
    }

    private void leave(Seat seat) {
        Seat called;
        synchronized (this) {
            seats.remove(seat);
            Thread.interrupted(); // from here on this queue cannot interrupt the thread
            if (seat.takes) {
                takers--;
            }
            if (stopped) {
                notifyAll();
            }
            if (tasks.isEmpty() || takers >= width) {
                return;
            }
            called = addTaker();
        }
        call(called);
    }

    /** Runs a task on the timer of an unshared host, which {@link #awaitEnd} then waits for as for any other thread. */
    void runHere(Runnable task) {
        Seat seat = new Seat(null, ThreadMeter.NONE);
        seat.takes = false;
        seat.task = task;
        synchronized (this) {
            if (stopped) {
                return;
            }
            seats.add(seat);
        }
        try {
            seat.thread.setContextClassLoader(owner.loader());
            owner.runner().accept(task);
        } finally {
            leave(seat);
        }
    }

    /** Whether the tasks that wait depend on the thread of this seat. */
    synchronized boolean holdsUp(Seat seat) {
        return seat.takes && !tasks.isEmpty();
    }

    /**
     * Gives the place of a thread that is blocked to another. The blocked one goes back to the host when its task returns.
     *
     * @return false if the tenant may have no more blocked threads
     */
    boolean writeOff(Seat seat) {
        Seat called;
        synchronized (this) {
            if (seat.task == null || !holdsUp(seat)) {
                return true;
            } else if (!owner.tenant()
                    .threads()
                    .transfer(seat.lease, owner.tenant().blocked())) {
                return false;
            }
            seat.writtenOff = true;
            seat.takes = false;
            takers--;
            called = addTaker();
        }
        call(called);
        return true;
    }

    synchronized List<Seat> seats() {
        return List.copyOf(seats);
    }

    /** How many tasks have not begun. */
    synchronized int waiting() {
        return tasks.size();
    }

    /** Whether a task runs or waits. */
    synchronized boolean isInUse() {
        return !tasks.isEmpty() || seats.stream().anyMatch(seat -> seat.task != null);
    }

    /** Whether tasks wait because the host has no thread for this tenant, or could not start one. */
    synchronized boolean isStarved() {
        return onTheirWay > 0 ? holding.isWanted() : takers == 0 && !tasks.isEmpty();
    }

    /** Takes no further tasks, and runs those that it has without a rest. */
    synchronized void stop() {
        stopped = true;
        seats.stream().filter(seat -> seat.task == null).forEach(seat -> LockSupport.unpark(seat.thread));
    }

    /** Interrupts the tasks that run now, but not the caller's. */
    synchronized void interrupt() {
        others().forEach(Thread::interrupt);
    }

    synchronized boolean isServedByCaller() {
        return others().size() < seats.size();
    }

    /** The threads that serve this queue now, without the calling one. */
    synchronized List<Thread> others() {
        return seats.stream()
                .map(seat -> seat.thread)
                .filter(thread -> !thread.equals(Thread.currentThread()))
                .toList();
    }

    /**
     * Waits until a stopped queue has no thread but the calling one, and those in {@code System.exit}. The interrupt flag stays.
     *
     * @param deadline as of {@link SystemRuntime#now}
     * @return false if the deadline came first
     */
    synchronized boolean awaitEnd(long deadline) {
        boolean interrupted = false;
        boolean ended = onTheirWay == 0 && others().isEmpty();
        long left = deadline - SystemRuntime.now();
        while (!ended && left > 0) {
            long began = SystemRuntime.now();
            try {
                TimeUnit.NANOSECONDS.timedWait(this, Math.min(left, EXIT_CHECK_NANOS));
            } catch (InterruptedException e) {
                interrupted = true; // closing must finish what it began
            }
            long now = SystemRuntime.now();
            boolean isLong = now - began >= EXIT_CHECK_NANOS;
            ended = onTheirWay == 0 && others().stream().allMatch(other -> isLong && SystemRuntime.isExiting(other));
            left = deadline - now;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return ended;
    }
}
