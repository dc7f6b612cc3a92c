package org.tallystick.internal.runtime;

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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.internal.runtime.ThreadQuota.Holding;
import org.tallystick.internal.runtime.ThreadQuota.Lease;
import org.tallystick.model.SafeText;

/**
 * The threads of a host, which it lends to {@link TaskQueue}s, and its timer. A thread starts when none is free, and ends when
 * it has been free for {@link #KEEP_ALIVE}; but a few stay, for the periodic tasks of idle tenants. Safe for use by several threads.
 */
final class HostThreads {
    /** Not shorter: the caller that starts a thread, perhaps a shared I/O thread, waits until that has had a processor. */
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(8);

    private static final Logger LOG = LoggerFactory.getLogger(HostThreads.class);

    private final String name;
    private final int coreSize;
    private final ScheduledThreadPoolExecutor timer;
    private final List<Thread> started = new ArrayList<>(); // guarded by this; some may have ended
    private final Deque<Carrier> free = new ArrayDeque<>(); // guarded by this; the last came back last
    private int carriers; // guarded by this
    private volatile boolean closed; // written under this

    /**
     * @param name the first part of the names of the timer, and of threads that are not lent
     * @param coreSize the first leases each start a thread until there are this many, and this many stay until the close
     */
    HostThreads(String name, int coreSize) {
        this.coreSize = coreSize;
        this.name = name;
        timer = new ScheduledThreadPoolExecutor(
                1, body -> newThread("timer", body), new ThreadPoolExecutor.DiscardPolicy());
        timer.setRemoveOnCancelPolicy(true);
        timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /** Runs a task on the timer's thread, where it holds up the timers of all tenants. */
    Future<?> schedule(Duration delay, Runnable task) {
        return timer.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Runs the work of a lease as soon as its quota allows, also after {@link #close}. Throws if no thread can be started. */
    void lend(Lease lease) {
        synchronized (this) {
            if (!lease.holding.takeOrWait(lease)) {
                return;
            }
        }
        boolean begun = false;
        try {
            begin(lease);
            begun = true;
        } finally {
            if (!begun) {
                release(lease).forEach(this::beginAdmitted);
            }
        }
    }

    /** Counts a lease that is running towards another holding; false if that has no room. */
    boolean transfer(Lease lease, Holding to) {
        List<Lease> admitted;
        synchronized (this) {
            if (!to.tryTake()) {
                return false;
            }
            admitted = release(lease);
            lease.holding = to;
        }
        admitted.forEach(this::beginAdmitted);
        return true;
    }

    private synchronized List<Lease> release(Lease lease) {
        return lease.holding.release();
    }

    private void begin(Lease lease) {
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

    /** The lease has waited, so there is no caller to tell of a failure. */
    private void beginAdmitted(Lease lease) {
        try {
            begin(lease);
        } catch (OutOfMemoryError e) {
            LOG.error("no thread can be started; it is tried again", e);
            var unused = schedule(KEEP_ALIVE, () -> beginAdmitted(lease));
        }
    }

    private synchronized Thread newThread(String role, Runnable body) {
        Thread thread = new Thread(null, body, name + "/" + role, 0, /* inheritThreadLocals= */ false);
        thread.setDaemon(true);
        thread.setContextClassLoader(HostThreads.class.getClassLoader());
        thread.setUncaughtExceptionHandler(HostThreads::report);
        started.removeIf(old -> old.getState() == Thread.State.TERMINATED);
        started.add(thread);
        return thread;
    }

    private static void report(Thread thread, Throwable thrown) {
        LOG.error("uncaught exception on thread {}", thread.getName(), SafeText.thrown(thrown));
    }

    /** One thread, which carries one lease after another. */
    private final class Carrier implements Runnable {
        private final Thread thread = newThread("free", this);
        private volatile Lease next;

        Carrier(Lease first) {
            next = first;
        }

        @Override
        public void run() {
            do {
                carry();
            } while (awaitLease());
        }

        private void carry() {
            Lease lease = next;
            next = null;
            try {
                lease.work.accept(lease);
            } catch (RuntimeException | Error e) {
                report(thread, e);
            } finally {
                List<Lease> admitted;
                synchronized (HostThreads.this) {
                    admitted = release(lease);
                    free.add(this);
                }
                admitted.forEach(HostThreads.this::beginAdmitted);
            }
        }

        private boolean awaitLease() {
            while (true) {
                awaitLeaseBriefly();
                if (next != null) {
                    return true;
                }
                synchronized (HostThreads.this) {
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
     * Drops what is scheduled, and waits for the end of the threads. Idempotent.
     *
     * @param blocked threads whose tasks have not returned; these end later, as does the calling thread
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
        SystemRuntime.joinAll(ending, SystemRuntime.INTERRUPTED);
    }
}
