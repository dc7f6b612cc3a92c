package org.tallystick.internal.node;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.tallystick.api.Retention;
import org.tallystick.api.StoreCorruption;
import org.tallystick.internal.client.CallbackDispatcher;
import org.tallystick.internal.client.RetryDelays;
import org.tallystick.internal.node.chain.RecoveryConsent;
import org.tallystick.internal.node.lifecycle.LedgerServices;
import org.tallystick.internal.node.repair.StoreCorruptionTracker;
import org.tallystick.model.NodeId;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.LogScope;
import org.tallystick.support.TaskWarnings;

/** The settings, threads and state that all successive nodes of a ledger share. Refers to no node. Thread-safe. */
final class LedgerContext {
    /**
     * What the application has chosen, besides the {@link NodeConfig}.
     *
     * @param keepsChanges whether a service reads the state changes of recent blocks
     * @see LedgerOpener#open
     */
    record Options(
            Retention retention,
            List<Consumer<StoreCorruption>> corruptionListeners,
            boolean keepsChanges,
            boolean hasProjection,
            boolean isCustodian,
            boolean autoRestart,
            boolean inStandby) {}

    final LogScope logScope = LogScope.current().orElseThrow(); // outlives restarts, which repeat errors
    final RecoveryConsent recoveries = new RecoveryConsent();
    final LedgerServices services = new LedgerServices();
    final TaskWarnings taskWarnings = new TaskWarnings();
    final ServedHead served = new ServedHead();
    final NodeId self;
    final Retention retention;
    final Standby standby;
    final NodeCode code;
    final NodeRuntime runtime;
    final Executor supervisorThread;
    final NodeMeters meters;
    final NodeConfig config;
    final RecentChanges recent;
    final Executor callbacks;
    final CallbackDispatcher delayDispatcher;
    final StoreCorruptionTracker knownCorruption;
    final NodeAttachments attachments;
    final ProjectionCursor projection;
    private volatile boolean isClosing;

    /** @param uncaught the handler for anything that a task of {@link #runtime} throws */
    LedgerContext(NodeConfig uncounted, Options options, Thread.UncaughtExceptionHandler uncaught) {
        self = new NodeId(uncounted.nodeKey().publicKey());
        retention = options.retention();
        standby = new Standby(options.inStandby());
        code = new NodeCode(uncounted);
        runtime = uncounted.runtime().create(NodeFactory.threadPrefix(self) + "-supervisor", uncaught);
        supervisorThread = runtime.serial("revival");
        meters = new NodeMeters(runtime::nanoTime);
        config = uncounted.countedBy(meters.signatures);
        recent = new RecentChanges(options.keepsChanges());
        callbacks = runtime.callbacks("callbacks");
        delayDispatcher = new CallbackDispatcher(callbacks);
        knownCorruption = new StoreCorruptionTracker(new CorruptionListeners(options.corruptionListeners(), callbacks));
        attachments = new NodeAttachments(options.isCustodian());
        projection = new ProjectionCursor(options.hasProjection(), services, this::isClosing);
    }

    RetryDelays retryDelays() {
        return new RetryDelays(runtime, delayDispatcher);
    }

    /** Returns whether the ledger has begun to close. Its node closes last. */
    boolean isClosing() {
        return isClosing;
    }

    void markClosing() {
        isClosing = true;
    }
}
