package org.tallystick.internal.node;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.tallystick.api.Health;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.internal.common.runtime.DedicatedThread;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.internal.common.runtime.Tenant;
import org.tallystick.internal.node.health.HealthReporter;
import org.tallystick.internal.node.health.HealthWatch;
import org.tallystick.internal.node.lifecycle.HostEnvironment;
import org.tallystick.internal.node.tenant.TenantMemory;
import org.tallystick.model.LedgerException;
import org.tallystick.support.ThrottledLogger;
import org.tallystick.support.internal.Throwables;

/**
 * The components of a ledger that survive node restarts, with their start and their orderly shutdown. No node waits for their
 * threads. The components of one node are its {@link NodeParts}. Thread-safe.
 */
final class LedgerParts {
    private static final ThrottledLogger LOG = ThrottledLogger.of(LedgerParts.class);

    final LedgerContext context;
    final NodeSupervisor supervisor;
    final NodeRequests requests;
    final PruningCoordinator pruning;
    final BlockSubscriptions subscriptions;
    final HealthReporter health;
    final HealthWatch healthWatch;
    private volatile Runnable stopWatchingHeap = () -> {};

    /** Creates the components. None of them calls back before {@link #start}. */
    LedgerParts(NodeConfig config, LedgerContext.Options options) {
        context = new LedgerContext(config, options, this::onUncaught);
        supervisor = new NodeSupervisor(context, options.autoRestart(), this::onFinalBlocks, this::onFailedForMemory);
        requests = new NodeRequests(context, supervisor);
        pruning = new PruningCoordinator(context, supervisor);
        subscriptions = new BlockSubscriptions(supervisor, context.runtime);
        health = new HealthReporter(supervisor, context.services, context.attachments::isAwaited, this::warnings);
        healthWatch = new HealthWatch(
                context.runtime,
                context.callbacks,
                context.retryDelays(),
                context.taskWarnings,
                health::health,
                this::syncPosition);
    }

    private HealthWatch.SyncPosition syncPosition() {
        NodeParts node = supervisor.node();
        return new HealthWatch.SyncPosition(
                node.chain().head().height(), node.synchronizer().target());
    }

    /** Opens the first node, and starts the background tasks. */
    void start(List<Consumer<Health>> onHealthChange) {
        try {
            supervisor.start();
            onHealthChange.forEach(healthWatch::subscribe);
            context.config.runtime().tenant().ifPresent(this::limitMemory);
            context.standby.warnIfProlonged(context.runtime, supervisor::isClosed);
            stopWatchingHeap = context.config.runtime().watchHeap(supervisor.outOfMemory());
        } catch (RuntimeException | Error e) {
            supervisor.abandon();
            context.runtime.close();
            throw e;
        }
    }

    private void limitMemory(Tenant tenant) {
        new TenantMemory(tenant, context.runtime, () -> supervisor.node().memoryUsers(), context.recent::limit)
                .rebalancePeriodically(context.taskWarnings);
    }

    /** Lets the node join its network. As when it opens, a failure closes the ledger. */
    void leaveStandby() {
        try {
            HostEnvironment.explaining(
                    () -> DedicatedThread.call("open", () -> context.logScope.call(this::endStandby)));
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    private Void endStandby() {
        return supervisor.callExclusively(() -> {
            context.standby.end();
            return null;
        });
    }

    /** Called after new final blocks, and after a restart. Never blocks. */
    private void onFinalBlocks() {
        context.runtime.markActive();
        subscriptions.wake();
        context.attachments.onFinalBlocks();
    }

    private void onUncaught(Thread thread, Throwable thrown) {
        if (Throwables.isOutOfMemory(thrown)) {
            supervisor.outOfMemory().onTaskLost();
        }
        context.taskWarnings.uncaughtException(thread, thrown);
    }

    /**
     * Does what the tasks of the node and of its supervisor would do after a failure, since they may have been lost. Idempotent.
     * Blocks until the network is closed.
     */
    private void onFailedForMemory(Health failed) {
        LedgerException reason = new LedgerException(failed.describe());
        context.delayDispatcher.shutDown(reason); // ends the calls that wait for a retry
        healthWatch.restartListeners();
        supervisor.node().peerNetwork().close();
        context.callbacks.execute(
                () -> { // so this is repeated until the earlier callbacks have a thread
                    LOG.error("the ledger has FAILED: {}", failed.describe());
                    stopWatchingHeap.run();
                });
    }

    private List<String> warnings() {
        List<String> warnings = new ArrayList<>(context.meters.rejections.warnings());
        warnings.addAll(context.services.warnings());
        warnings.addAll(subscriptions.warnings());
        warnings.addAll(context.taskWarnings.list());
        warnings.addAll(SystemRuntime.callbackWarningsOf(context.runtime));
        return warnings;
    }

    /** Releases ports and files, and completes pending futures. Does not wait for blocked callbacks. */
    void close() {
        context.markClosing();
        try {
            stopWatchingHeap.run();
            context.config.runtime().tenant().ifPresent(Tenant::disableThrottling);
            context.logScope.run(context.services::close);
            context.logScope.run(() -> supervisor.close(this::failPendingCalls));
        } finally {
            context.runtime.close();
            context.config.runtime().release();
        }
    }

    private void failPendingCalls() {
        context.delayDispatcher.shutDown(new LedgerClosedException());
        subscriptions.close();
    }
}
