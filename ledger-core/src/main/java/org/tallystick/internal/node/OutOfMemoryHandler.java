package org.tallystick.internal.node;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.tallystick.api.Health;
import org.tallystick.api.Health.Cause;
import org.tallystick.api.Health.State;
import org.tallystick.internal.common.runtime.HeapMonitor;
import org.tallystick.internal.node.health.NodeCondition;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.internal.node.lifecycle.NodeLifecycle;

/**
 * Stops a node whose heap is full, since any of its threads may have lost work. Its supervisor reopens it once the heap has room.
 * The ledger fails permanently if that has not happened after {@link #MAX_OUTAGE}, or if one of the supervisor's own tasks has run
 * out of memory: those are not replaced with the node. Nor is a class whose initialisation has run out of memory.
 *
 * <p>All decisions need no memory. Each step that does is repeated with every sample until it succeeds. Thread-safe, if the samples
 * come from one thread.
 */
final class OutOfMemoryHandler implements HeapMonitor.Listener {
    static final Duration MAX_OUTAGE = Duration.ofSeconds(60);

    private static final Optional<Health> STOPPED = Optional.of(Health.of(
            State.STALLED,
            Findings.of(Cause.OUT_OF_MEMORY, "The heap is full. The node has stopped until there is room again.")));
    private static final Optional<Health> FAILED = Optional.of(Health.of(
            State.FAILED, Findings.of(Cause.OUT_OF_MEMORY, "The heap was full, and the node could not be reopened.")));

    private final NodeSupervisor supervisor;
    private final Consumer<Health> onFailed;
    private volatile boolean isHeapFull;
    private volatile boolean wasHeapFull;
    private volatile boolean hasLostTask;
    private volatile boolean hasFailed;
    private volatile NodeLifecycle stopped; // of the node that awaits its replacement; null if there is none
    private long stoppedAtNanos;
    private boolean hasClearedCaches;

    /** @param onFailed called with every sample once the ledger has failed permanently */
    OutOfMemoryHandler(NodeSupervisor supervisor, Consumer<Health> onFailed) {
        this.supervisor = supervisor;
        this.onFailed = onFailed;
        // A node reports its failure to its peers, and could then no longer initialise these classes.
        var unused = STOPPED.flatMap(Health::reason).flatMap(NodeCondition::of);
    }

    @Override
    public void onSample(boolean isFull, long nowNanos) {
        isHeapFull = isFull;
        if (isFull) {
            wasHeapFull = true;
        }
        try {
            handle(isFull, nowNanos);
        } catch (LinkageError e) {
            onUnusableClass(e);
        }
    }

    /** Fails the ledger and returns its health, if a full heap may have caused the error. Otherwise throws the error. */
    Health onUnusableClass(LinkageError error) {
        if (!wasHeapFull) {
            throw error;
        }
        hasFailed = true;
        return FAILED.orElseThrow();
    }

    private void handle(boolean isFull, long nowNanos) {
        NodeParts node = supervisor.node();
        NodeLifecycle lifecycle = node.lifecycle();
        if (isFull || hasFailed) {
            lifecycle.failOutOfMemory();
        }
        // A node that awaits a restart for another cause has that cause again once the heap has room.
        boolean isStopped = lifecycle.isOutOfMemory() || ((isFull || hasLostTask) && supervisor.isRestartPending());
        if (!isStopped || !lifecycle.equals(stopped)) {
            stopped = isStopped ? lifecycle : null;
            stoppedAtNanos = nowNanos;
            hasClearedCaches = false;
        }
        if (stopped != null && (hasLostTask || nowNanos - stoppedAtNanos >= MAX_OUTAGE.toNanos())) {
            hasFailed = true;
        }

        lifecycle.resumeNotification();
        if (stopped != null && !hasClearedCaches) {
            node.clearCaches();
            hasClearedCaches = true;
        }
        if (hasFailed) {
            onFailed.accept(FAILED.orElseThrow());
        }
    }

    /** Records that a task of the supervisor has run out of memory. */
    void onTaskLost() {
        hasLostTask = true;
    }

    /** A node that is opened on a full heap could fail halfway, and keep its files and ports. */
    boolean allowsRestart() {
        return !isHeapFull;
    }

    boolean hasFailed() {
        return hasFailed;
    }

    /** Returns the ledger's health while this node is stopped for lack of memory, and after a permanent failure. */
    Optional<Health> health(NodeParts node) {
        if (hasFailed) {
            return FAILED;
        } else if (node.lifecycle().equals(stopped)) {
            return STOPPED;
        }
        return wasHeapFull && lacksClass(node.lifecycle()) ? FAILED : Optional.empty();
    }

    private static boolean lacksClass(NodeLifecycle node) {
        return node.failure()
                .flatMap(failure -> failure.detail(Findings.ERROR))
                .filter(error -> error.contains(NoClassDefFoundError.class.getName()))
                .isPresent();
    }
}
