package org.tallystick.internal.runtime;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.tallystick.internal.runtime.ThreadQuota.Holding;
import org.tallystick.spi.runtime.NodeRuntime;

/** One ledger's part of a {@link HostBudget}, on which all its runtimes draw. Safe for use by several threads. */
public final class Tenant implements AutoCloseable {
    private final HostBudget budget;
    private final Holding ofNode;
    private final Holding ofCallbacks;
    private final Holding ofServices;
    private final Holding blocked;
    private final ProcessorShares.Share share;
    private final ProcessorShares.Account outside;
    private final Activity activity;
    private final Set<SystemRuntime> runtimes = ConcurrentHashMap.newKeySet();
    private volatile long heldBytes;
    private volatile Runnable afterLastRuntime = () -> {};

    Tenant(HostBudget budget) {
        this.budget = budget;
        this.ofNode = budget.ofNodes.newHolding();
        this.ofCallbacks = budget.ofCallbacks.newHolding();
        this.ofServices = budget.ofServices.newHolding();
        this.blocked = budget.ofBlocked.newHolding();
        this.share = budget.shares.newShare();
        this.outside = share.newAccount();
        this.activity = new Activity(budget.clock);
    }

    /** A runtime for the node. Its serial and parallel tasks must not wait for tasks that have not begun. */
    public NodeRuntime nodeRuntime(String name, Thread.UncaughtExceptionHandler uncaught, Clock clock) {
        return opened(new SystemRuntime(this, ofNode, ofCallbacks, name, uncaught, clock, SystemRuntime.DRAIN));
    }

    /** A runtime for a service, whose tasks may wait for the node's answers. What they throw is logged. */
    public NodeRuntime serviceRuntime(String name, Duration drain) {
        return opened(
                new SystemRuntime(this, ofServices, ofServices, name, (thread, e) -> {}, SystemRuntime.CLOCK, drain));
    }

    /** A runtime for a service, whose close also closes this tenant, and then runs an action. */
    public NodeRuntime soleRuntime(String name, Runnable onClose) {
        afterLastRuntime = () -> {
            close();
            onClose.run();
        };
        return serviceRuntime(name, SystemRuntime.DRAIN);
    }

    private NodeRuntime opened(SystemRuntime runtime) {
        runtimes.add(runtime);
        return runtime;
    }

    /** A runtime has been closed; the tasks that its queues still run may never return. */
    void closed(SystemRuntime runtime, List<TaskQueue> queues) {
        runtimes.remove(runtime);
        queues.forEach(budget::abandon);
        if (!budget.isShared) {
            budget.close();
        } else if (runtimes.isEmpty()) {
            afterLastRuntime.run();
        }
    }

    /** The processor time that the tenant has used, in nanoseconds. */
    public long processorNanos() {
        return share.usedNanos();
    }

    /** For how many nanoseconds the tenant has been slowed, because it had used more than its share. */
    public long throttledNanos() {
        return share.overdrawnNanos();
    }

    /** The bytes that the tenant may use for pending transactions and caches now, or as soon as it is no longer idle. */
    public long allowedBytes() {
        return budget.memoryOf(this);
    }

    /** The bytes that the tenant has last said it uses. */
    public long heldBytes() {
        return heldBytes;
    }

    /** Says how many bytes the tenant uses. */
    public void hold(long bytes) {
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

    HostThreads threads() {
        return budget.threads;
    }

    Holding ofNode() {
        return ofNode;
    }

    Holding blocked() {
        return blocked;
    }

    ProcessorShares.Share share() {
        return share;
    }

    /** For the work of threads that are not the host's. */
    ProcessorShares.Account outside() {
        return outside;
    }

    Activity activity() {
        return activity;
    }

    /** Lifts the limit on its processor time. A ledger that closes waits for its tasks, and would take a slow one for stuck. */
    public void stopResting() {
        share.close();
    }

    /** Closes the runtimes that are still open, and leaves the budget to the other tenants. Idempotent. */
    @Override
    public void close() {
        List.copyOf(runtimes).forEach(SystemRuntime::close);
        budget.tenants.remove(this);
        share.close();
    }
}
