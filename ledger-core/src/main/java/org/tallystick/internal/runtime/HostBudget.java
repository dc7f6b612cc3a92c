package org.tallystick.internal.runtime;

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
 * The threads, processor time and memory of a host, which its {@link Tenant}s share. Safe for use by several threads.
 *
 * <p>The threads are divided into four equal quotas, so that a full one cannot cause a deadlock. Services wait for callbacks, and
 * callbacks wait for the node, whose tasks wait for the disk only. The fourth quota is for callbacks that have blocked.
 */
public final class HostBudget implements AutoCloseable {
    private static final int QUOTAS = 4;

    /** Enough for the periodic tasks of some hundreds of idle tenants, which then start no thread. */
    private static final int CORE_THREADS = 8;

    /** Callbacks may block for ever, and all tenants may run the same application. So each gets a smaller part of these. */
    private static final int PART_OF_BLOCKED = 4;

    final HostThreads threads;
    final ThreadQuota ofNodes;
    final ThreadQuota ofCallbacks;
    final ThreadQuota ofServices;
    final ThreadQuota ofBlocked;
    final ProcessorShares shares;
    final LongSupplier clock;
    final int processors;
    final boolean isShared;
    final Set<Tenant> tenants = ConcurrentHashMap.newKeySet();

    /** The queues whose tasks had not returned when their runtime was closed. */
    private final Set<TaskQueue> abandoned = ConcurrentHashMap.newKeySet();

    private final long memoryBytes;

    /**
     * @param clock nanoseconds, by which tenants become idle and shares are settled
     * @param threadClock the processor time of a thread; null for a budget with only one tenant
     */
    HostBudget(
            String name,
            int processors,
            int maxThreads,
            long memoryBytes,
            LongSupplier clock,
            ToLongFunction<Thread> threadClock) {
        this.threads = new HostThreads(name, threadClock == null ? 0 : CORE_THREADS);
        this.ofNodes = new ThreadQuota(maxThreads / QUOTAS, 1);
        this.ofCallbacks = new ThreadQuota(maxThreads / QUOTAS, 1);
        this.ofServices = new ThreadQuota(maxThreads / QUOTAS, 1);
        this.ofBlocked = new ThreadQuota(maxThreads / QUOTAS, PART_OF_BLOCKED);
        this.shares = new ProcessorShares(processors, clock, threadClock);
        this.clock = clock;
        this.processors = processors;
        this.isShared = threadClock != null;
        this.memoryBytes = memoryBytes;
    }

    /** A budget for any number of tenants. Throws {@link LedgerException} if the JVM does not tell the time of threads. */
    public static HostBudget shared(int processors, int maxThreads, long memoryBytes) {
        return shared(processors, maxThreads, memoryBytes, SystemRuntime::now);
    }

    /** The same with another clock for idleness and shares, in nanoseconds. */
    public static HostBudget shared(int processors, int maxThreads, long memoryBytes, LongSupplier clock) {
        return new HostBudget("tallystick-host", processors, maxThreads, memoryBytes, clock, threadClock());
    }

    /** The budget of a runtime that shares with no other. It sets no limit and measures nothing. */
    static HostBudget unshared(String name) {
        int processors = Runtime.getRuntime().availableProcessors();
        return new HostBudget(name, processors, Integer.MAX_VALUE, Long.MAX_VALUE, SystemRuntime::now, null);
    }

    private static ToLongFunction<Thread> threadClock() {
        ThreadMXBean bean = ManagementFactory.getThreadMXBean();
        if (!bean.isThreadCpuTimeSupported() || !bean.isThreadCpuTimeEnabled()) {
            throw new LedgerException("a host divides processor time, and this JVM does not measure that of threads;"
                    + " use another JVM, or open each ledger without a host");
        }
        return thread -> thread.equals(Thread.currentThread())
                ? bean.getCurrentThreadCpuTime()
                : bean.getThreadCpuTime(thread.getId());
    }

    /** Adds a tenant, until that is closed. */
    public Tenant newTenant() {
        Tenant tenant = new Tenant(this);
        tenants.add(tenant);
        return tenant;
    }

    /**
     * The memory that a tenant may use, in bytes. The tenants that are not idle get equal parts. What others still hold beyond
     * theirs, from a time when fewer were active, is not handed out again; but each gets half of a part of all tenants.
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

    /** Notes a queue of a closed runtime, so that {@link #close} does not wait for tasks that it still runs. */
    void abandon(TaskQueue queue) {
        abandoned.removeIf(old -> old.seats().isEmpty());
        if (!queue.seats().isEmpty()) {
            abandoned.add(queue);
        }
    }

    /** Ends the threads, after the runtimes have been closed. Idempotent. */
    @Override
    public void close() {
        threads.close(
                abandoned.stream().flatMap(queue -> queue.others().stream()).toList());
    }
}
