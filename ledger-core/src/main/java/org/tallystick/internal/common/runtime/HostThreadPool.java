package org.tallystick.internal.common.runtime;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.tallystick.internal.common.runtime.ThreadQuota.Allocation;
import org.tallystick.internal.common.runtime.ThreadQuota.Lease;
import org.tallystick.model.SafeText;
import org.tallystick.support.Threads;
import org.tallystick.support.ThrottledLogger;

/**
 * A host's thread pool and timer. Threads are leased to {@link TaskQueue}s. A thread starts when none is idle, and terminates
 * after being idle for {@link #KEEP_ALIVE}; a few core threads remain for the periodic tasks of idle tenants. Thread-safe.
 */
final class HostThreadPool {
    /** Long, because starting a thread blocks the caller, possibly a shared I/O thread, until the new thread is scheduled. */
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(8);

    private static final ThrottledLogger LOG = ThrottledLogger.of(HostThreadPool.class);

    private final String name;
    private final int coreSize;
    private final ScheduledThreadPoolExecutor timer;
    private final List<Thread> started = new ArrayList<>(); // guarded by this; may include terminated threads
    private final Deque<Carrier> free = new ArrayDeque<>(); // guarded by this; most recently returned last
    private int carriers; // guarded by this
    private volatile boolean closed; // written under this

    /**
     * @param name the name prefix of the timer and of idle threads
     * @param coreSize the number of core threads, which the first leases start and which remain until the pool is closed
     */
    HostThreadPool(String name, int coreSize) {
        this.coreSize = coreSize;
        this.name = name;
        timer = new ScheduledThreadPoolExecutor(
                1, body -> newThread("timer", body), new ThreadPoolExecutor.DiscardPolicy());
        timer.setRemoveOnCancelPolicy(true);
        timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /** Schedules a task on the timer thread. While it runs, it delays the timers of all tenants. */
    Future<?> schedule(Duration delay, Runnable task) {
        return timer.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Runs a lease's work as soon as its quota allows, even after {@link #close}. Throws if no thread can be started. */
    void lend(Lease lease) {
        synchronized (this) {
            if (!lease.allocation.acquireOrQueue(lease)) {
                return;
            }
        }
        boolean hasStarted = false;
        try {
            startLease(lease);
            hasStarted = true;
        } finally {
            if (!hasStarted) {
                release(lease).forEach(this::startAdmitted);
            }
        }
    }

    /** Transfers a running lease to another allocation; false if that has no capacity. */
    boolean transfer(Lease lease, Allocation to) {
        List<Lease> admitted;
        synchronized (this) {
            if (!to.tryAcquire()) {
                return false;
            }
            admitted = release(lease);
            lease.allocation = to;
        }
        admitted.forEach(this::startAdmitted);
        return true;
    }

    private synchronized List<Lease> release(Lease lease) {
        return lease.allocation.release();
    }

    private void startLease(Lease lease) {
        Carrier carrier;
        synchronized (this) {
            carrier = carriers < coreSize ? null : free.pollLast();
            if (carrier == null) {
                carriers++;
            } else {
                carrier.next = lease;
            }
        }
        if (carrier != null) {
            LockSupport.unpark(carrier.thread);
            return;
        }
        try {
            new Carrier(lease).thread.start();
        } catch (OutOfMemoryError e) {
            synchronized (this) {
                carriers--;
            }
            throw e;
        }
    }

    /** The lease was queued, so there is no caller to report a failure to. */
    private void startAdmitted(Lease lease) {
        try {
            startLease(lease);
        } catch (OutOfMemoryError e) {
            LOG.error("cannot start a thread; retrying", e);
            var unused = schedule(KEEP_ALIVE, () -> startAdmitted(lease));
        }
    }

    private synchronized Thread newThread(String role, Runnable body) {
        Thread thread = new Thread(null, body, name + "/" + role, 0, /* inheritThreadLocals= */ false);
        thread.setDaemon(true);
        thread.setContextClassLoader(HostThreadPool.class.getClassLoader());
        thread.setUncaughtExceptionHandler(HostThreadPool::report);
        started.removeIf(old -> old.getState() == Thread.State.TERMINATED);
        started.add(thread);
        return thread;
    }

    private static void report(Thread thread, Throwable thrown) {
        LOG.error("uncaught exception on thread {}", thread.getName(), SafeText.thrown(thrown));
    }

    /** A pool thread, which runs leases sequentially. */
    private final class Carrier implements Runnable {
        private final Thread thread = newThread("free", this);
        private volatile Lease next;

        Carrier(Lease first) {
            next = first;
        }

        @Override
        public void run() {
            do {
                try {
                    runLease();
                } catch (OutOfMemoryError expected) {
                    // From logging. The thread must survive, since it may already be listed as free.
                }
            } while (awaitLease());
        }

        private void runLease() {
            Lease lease = next;
            next = null;
            try {
                lease.work.accept(lease);
            } catch (RuntimeException | Error e) {
                report(thread, e);
            } finally {
                List<Lease> admitted;
                synchronized (HostThreadPool.this) {
                    admitted = release(lease);
                    free.add(this);
                }
                admitted.forEach(HostThreadPool.this::startAdmitted);
            }
        }

        private boolean awaitLease() {
            while (true) {
                awaitLeaseBriefly();
                if (next != null) {
                    return true;
                }
                synchronized (HostThreadPool.this) {
                    if (next == null && (closed || carriers > coreSize)) {
                        free.remove(this);
                        carriers--;
                        return false;
                    }
                }
            }
        }

        private void awaitLeaseBriefly() {
            long left = KEEP_ALIVE.toNanos();
            long end = SystemRuntime.now() + left;
            while (next == null && !closed && left > 0) {
                Thread.interrupted();
                LockSupport.parkNanos(this, left);
                left = end - SystemRuntime.now();
            }
        }
    }

    /**
     * Cancels scheduled tasks, and waits for the threads to terminate. Idempotent.
     *
     * @param blocked threads whose tasks have not returned; these and the calling thread terminate later
     */
    void close(List<Thread> blocked) {
        timer.shutdown(); // outside the lock, which the timer takes to start its thread
        List<Thread> ending;
        synchronized (this) {
            closed = true;
            free.forEach(carrier -> LockSupport.unpark(carrier.thread));
            ending = new ArrayList<>(started);
        }
        ending.removeAll(blocked);
        ending.remove(Thread.currentThread());
        Threads.joinAll(ending, SystemRuntime.INTERRUPT_TIMEOUT);
    }
}
