package org.tallystick.internal.common.runtime;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.tallystick.model.LedgerException;

/**
 * The threads, CPU time and memory that a host's {@link Tenant}s share. Thread-safe.
 *
 * <p>Threads are divided into four equal bulkheads, so that exhausting one cannot cause a deadlock. Services wait for
 * callbacks, callbacks wait for the node, and the node's tasks wait only for the disk. The fourth quota is for blocked
 * callbacks.
 */
public final class HostBudget implements AutoCloseable {
    private static final int QUOTAS = 4;

    /** Enough to run the periodic tasks of a few hundred idle tenants without starting threads. */
    private static final int CORE_THREADS = 8;

    /**
     * Callbacks may block indefinitely, and all tenants may run the same application, so each gets a smaller fraction of this
     * quota.
     */
    private static final int BLOCKED_QUOTA_DIVISOR = 4;

    final HostThreadPool threads;
    final ThreadQuota nodeQuota;
    final ThreadQuota callbackQuota;
    final ThreadQuota serviceQuota;
    final ThreadQuota blockedQuota;
    final CpuFairShares shares;
    final LongSupplier clock;
    final int processors;
    final boolean isShared;
    final Set<Tenant> tenants = ConcurrentHashMap.newKeySet();

    /** Queues with tasks still running when their runtime was closed. */
    private final Set<TaskQueue> abandoned = ConcurrentHashMap.newKeySet();

    private final long memoryBytes;

    /**
     * @param clock nanosecond clock for idle detection and fair-share accounting
     * @param threadClock returns a thread's CPU time; null for a single-tenant budget
     */
    HostBudget(
            String name,
            int processors,
            int maxThreads,
            long memoryBytes,
            LongSupplier clock,
            ToLongFunction<Thread> threadClock) {
        this.threads = new HostThreadPool(name, threadClock == null ? 0 : CORE_THREADS);
        this.nodeQuota = new ThreadQuota(maxThreads / QUOTAS, 1);
        this.callbackQuota = new ThreadQuota(maxThreads / QUOTAS, 1);
        this.serviceQuota = new ThreadQuota(maxThreads / QUOTAS, 1);
        this.blockedQuota = new ThreadQuota(maxThreads / QUOTAS, BLOCKED_QUOTA_DIVISOR);
        this.shares = new CpuFairShares(processors, clock, threadClock);
        this.clock = clock;
        this.processors = processors;
        this.isShared = threadClock != null;
        this.memoryBytes = memoryBytes;
    }

    /** Creates a multi-tenant budget. Throws {@link LedgerException} if the JVM cannot measure thread CPU time. */
    public static HostBudget shared(int processors, int maxThreads, long memoryBytes) {
        return shared(processors, maxThreads, memoryBytes, SystemRuntime::now);
    }

    /** Creates a multi-tenant budget with a custom nanosecond clock for idle detection and fair shares. */
    public static HostBudget shared(int processors, int maxThreads, long memoryBytes, LongSupplier clock) {
        return new HostBudget("tallystick-host", processors, maxThreads, memoryBytes, clock, threadClock());
    }

    /** Creates the budget of a dedicated runtime, without limits or metering. */
    static HostBudget unshared(String name) {
        int processors = Runtime.getRuntime().availableProcessors();
        return new HostBudget(name, processors, Integer.MAX_VALUE, Long.MAX_VALUE, SystemRuntime::now, null);
    }

    private static ToLongFunction<Thread> threadClock() {
        ThreadMXBean bean = ManagementFactory.getThreadMXBean();
        if (!bean.isThreadCpuTimeSupported() || !bean.isThreadCpuTimeEnabled()) {
            throw new LedgerException(
                    "a shared host requires thread CPU time measurement, which this JVM does not support; use"
                            + " another JVM, or open each ledger without a host");
        }
        return thread -> thread.equals(Thread.currentThread())
                ? bean.getCurrentThreadCpuTime()
                : bean.getThreadCpuTime(thread.getId());
    }

    /** Adds a tenant, which is removed when it is closed. */
    public Tenant newTenant() {
        Tenant tenant = new Tenant(this);
        tenants.add(tenant);
        return tenant;
    }

    /**
     * Returns a tenant's memory limit in bytes. Active tenants get equal shares. Memory that others still hold above their
     * share, from when fewer were active, is not reallocated; but each tenant gets at least half of an equal share among all
     * tenants.
     */
    long memoryOf(Tenant tenant) {
        List<Tenant> active = new ArrayList<>();
        long taken = 0;
        int all = 1;
        for (Tenant other : tenants) {
            if (!other.equals(tenant)) {
                all++;
                if (other.isIdle()) {
                    taken += other.heldBytes();
                } else {
                    active.add(other);
                }
            }
        }
        int parts = 1 + active.size();
        for (Tenant other : active) {
            taken += Math.max(0, other.heldBytes() - memoryBytes / parts);
        }
        return Math.max((memoryBytes - taken) / parts, memoryBytes / 2 / all);
    }

    /** Marks a queue of a closed runtime as abandoned, so that {@link #close} does not wait for its tasks. */
    void abandon(TaskQueue queue) {
        abandoned.removeIf(old -> old.workers().isEmpty());
        if (!queue.workers().isEmpty()) {
            abandoned.add(queue);
        }
    }

    /** Stops the threads, after the runtimes have been closed. Idempotent. */
    @Override
    public void close() {
        threads.close(
                abandoned.stream().flatMap(queue -> queue.others().stream()).toList());
    }
}
