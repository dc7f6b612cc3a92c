package org.tallystick.internal.common.runtime;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.tallystick.internal.common.runtime.ThreadQuota.Allocation;
import org.tallystick.spi.runtime.NodeRuntime;

/** One ledger's share of a {@link HostBudget}, used by all its runtimes. Thread-safe. */
public final class Tenant implements AutoCloseable {
    private final HostBudget budget;
    private final Allocation nodeThreads;
    private final Allocation callbackThreads;
    private final Allocation serviceThreads;
    private final Allocation blocked;
    private final CpuFairShares.Share share;
    private final CpuFairShares.Account externalAccount;
    private final ActivityTracker activity;
    private final Set<SystemRuntime> runtimes = ConcurrentHashMap.newKeySet();
    private volatile long heldBytes;
    private volatile Runnable afterLastRuntime = () -> {};

    Tenant(HostBudget budget) {
        this.budget = budget;
        this.nodeThreads = budget.nodeQuota.newAllocation();
        this.callbackThreads = budget.callbackQuota.newAllocation();
        this.serviceThreads = budget.serviceQuota.newAllocation();
        this.blocked = budget.blockedQuota.newAllocation();
        this.share = budget.shares.newShare();
        this.externalAccount = share.newAccount();
        this.activity = new ActivityTracker(budget.clock);
    }

    /** Creates a runtime for the node. Its serial and parallel tasks must not wait for tasks that have not started. */
    public NodeRuntime nodeRuntime(String name, Thread.UncaughtExceptionHandler uncaught, Clock clock) {
        return opened(new SystemRuntime(
                this, nodeThreads, callbackThreads, name, uncaught, clock, SystemRuntime.DRAIN_TIMEOUT));
    }

    /** Creates a runtime for a service, whose tasks may wait for the node. Their exceptions are logged, and passed to the handler. */
    public NodeRuntime serviceRuntime(String name, Duration drain, Thread.UncaughtExceptionHandler uncaught) {
        return opened(
                new SystemRuntime(this, serviceThreads, serviceThreads, name, uncaught, SystemRuntime.CLOCK, drain));
    }

    /** Creates a service runtime that, when closed, also closes this tenant and then runs an action. */
    public NodeRuntime soleRuntime(String name, Thread.UncaughtExceptionHandler uncaught, Runnable onClose) {
        afterLastRuntime = () -> {
            close();
            onClose.run();
        };
        return serviceRuntime(name, SystemRuntime.DRAIN_TIMEOUT, uncaught);
    }

    private NodeRuntime opened(SystemRuntime runtime) {
        runtimes.add(runtime);
        return runtime;
    }

    /** Called when a runtime has closed. Tasks still running on its queues may never return. */
    void closed(SystemRuntime runtime, List<TaskQueue> queues) {
        runtimes.remove(runtime);
        queues.forEach(budget::abandon);
        if (!budget.isShared) {
            budget.close();
        } else if (runtimes.isEmpty()) {
            afterLastRuntime.run();
        }
    }

    /** Returns the tenant's CPU time in nanoseconds. */
    public long cpuNanos() {
        return share.usedNanos();
    }

    /** Returns the nanoseconds for which the tenant was throttled for exceeding its fair share. */
    public long throttledNanos() {
        return share.overdrawnNanos();
    }

    /** Returns the tenant's memory budget for pending transactions and caches; if it is idle, the budget it would get when active. */
    public long allowedBytes() {
        return budget.memoryOf(this);
    }

    /** Returns the tenant's last reported memory usage in bytes. */
    public long heldBytes() {
        return heldBytes;
    }

    /** Reports the tenant's memory usage in bytes. */
    public void reportMemory(long bytes) {
        heldBytes = bytes;
    }

    boolean isIdle() {
        return isShared() && activity.isIdle();
    }

    boolean isShared() {
        return budget.isShared;
    }

    int processors() {
        return budget.processors;
    }

    HostThreadPool threads() {
        return budget.threads;
    }

    Allocation nodeThreads() {
        return nodeThreads;
    }

    Allocation blocked() {
        return blocked;
    }

    CpuFairShares.Share share() {
        return share;
    }

    /** Returns the account for work on threads outside the host's pool. */
    CpuFairShares.Account externalAccount() {
        return externalAccount;
    }

    ActivityTracker activity() {
        return activity;
    }

    /** Disables CPU throttling. A closing ledger waits for its tasks, and would mistake a throttled one for stuck. */
    public void disableThrottling() {
        share.close();
    }

    /** Closes any open runtimes and releases the budget to other tenants. Idempotent. */
    @Override
    public void close() {
        List.copyOf(runtimes).forEach(SystemRuntime::close);
        budget.tenants.remove(this);
        share.close();
    }
}
