package org.tallystick.internal.node;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.tallystick.api.Health;
import org.tallystick.api.Health.Cause;
import org.tallystick.api.Health.Finding;
import org.tallystick.api.Health.State;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.internal.common.runtime.NodeResumingException;
import org.tallystick.internal.node.chain.Backup;
import org.tallystick.internal.node.health.DiagnosisCollector;
import org.tallystick.internal.node.health.HealthReporter;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.support.Backoff;
import org.tallystick.support.ThrottledLogger;

/**
 * Supervises a node, and restarts it after a transient disk, key or out-of-memory failure. The effects of the failed step are
 * unknown, so the failed node is never reused: it stops sending and voting, and only serves reads. Once the storage is writable
 * again, it is closed and a new node is created from disk, as in a process restart.
 *
 * <p>The {@link LedgerParts} survive restarts. Thread-safe.
 */
final class NodeSupervisor implements HealthReporter.Supervision {
    private static final ThrottledLogger LOG = ThrottledLogger.of(NodeSupervisor.class);
    private static final Backoff RESTART_BACKOFF = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(10));
    /** If a node fails again within this time, the backoff continues to grow. */
    private static final long BACKOFF_RESET_NANOS = 60_000_000_000L;

    private final LedgerContext context;
    private final boolean autoRestart;
    private final Runnable onFinalBlocks;
    private final OutOfMemoryHandler outOfMemory;
    private volatile NodeParts node;
    private volatile boolean closed; // written under this
    private volatile boolean restarting; // no node is open
    private volatile TransientFailure transientFailure = new TransientFailure("");
    private volatile boolean isNodeFailureRecorded; // whether transientFailure is at least as recent as the node's
    private volatile Optional<Finding> permanentFailure = Optional.empty();
    private int restartAttempts; // on the supervisor thread
    private volatile boolean quarantineFailed;
    private boolean restartScheduled; // on the supervisor thread
    private long restartedAt; // on the supervisor thread

    /**
     * Creates a supervisor that has no node yet.
     *
     * @param autoRestart whether to restart a node whose store fails or is corrupt
     * @param onFinalBlocks called after new final blocks, and after a restart; must not block
     * @param onFailedForMemory called repeatedly once the ledger has failed permanently for lack of memory
     */
    NodeSupervisor(
            LedgerContext context, boolean autoRestart, Runnable onFinalBlocks, Consumer<Health> onFailedForMemory) {
        this.context = context;
        this.autoRestart = autoRestart;
        this.onFinalBlocks = onFinalBlocks;
        this.outOfMemory = new OutOfMemoryHandler(this, onFailedForMemory);
        this.restartedAt = context.runtime.nanoTime() - BACKOFF_RESET_NANOS;
    }

    /** Opens the first node. */
    void start() {
        node = context.logScope.call(this::openNode);
        context.supervisorThread.execute(this::restartIfFailed); // it may have failed before it was registered
    }

    /** Returns the current node, which may be closed. */
    NodeParts node() {
        return node;
    }

    OutOfMemoryHandler outOfMemory() {
        return outOfMemory;
    }

    /** Called on any of the node's threads when it has failed. */
    private void onNodeFailed(Finding failure) {
        context.runtime.markActive();
        Optional<TransientFailure> passing = TransientFailure.of(failure);
        if (passing.isPresent()) {
            transientFailure = passing.get();
            isNodeFailureRecorded = true;
            if (node != null) { // otherwise it is starting, and startup checks for a failure at the end
                context.supervisorThread.execute(this::restartIfFailed);
            }
        } else if (failure.cause() == Cause.STORE_CORRUPT && !isIrreplaceable() && node != null) {
            transientFailure =
                    new TransientFailure(failure.detail(Findings.ERROR).orElseThrow());
            restarting = true; // so that the failure is not reported as permanent
            context.supervisorThread.execute(this::replaceCorruptStore);
        } else if (NodeCode.isMissingVersion(failure) && node != null) {
            context.supervisorThread.execute(this::resumeIfPossible);
        }
    }

    /** A node that lacks a version has stopped at a final block, so its replacement resumes from disk without repair. */
    synchronized void resumeIfPossible() {
        if (!closed && !restarting && context.code.shouldReplace(node)) {
            try {
                context.code.whileResuming(node, () -> {
                    restarting = true;
                    node.close(new NodeResumingException());
                    activate(openNode());
                });
            } catch (RuntimeException | Error e) {
                onOpenFailure(e);
            }
        }
    }

    /**
     * Runs an action that excludes restarts and closing.
     *
     * @throws LedgerClosedException if the ledger is closed
     */
    synchronized <T> T callExclusively(Supplier<T> action) {
        if (closed) {
            throw new LedgerClosedException();
        }
        return action.get();
    }

    /**
     * Closes the node, runs an action, and opens a new node. Call it on the supervisor thread, within {@link #callExclusively}.
     *
     * @param reason what the health and the failed requests report in the meantime
     */
    <T> T callWithoutNode(String reason, Supplier<T> action) {
        transientFailure = new TransientFailure(reason);
        closeForRestart();
        try {
            return action.get();
        } finally {
            reopenAtOnce();
        }
    }

    /** Even on a disk that is still full, an open node serves reads. */
    private void reopenAtOnce() {
        try {
            if (!context.isClosing()) {
                activate(openNode());
                restartIfFailed();
            }
        } catch (RuntimeException | Error e) {
            onOpenFailure(e);
        }
    }

    /** Opens the store or, if it is corrupt, a new one that is synced from peers. */
    private NodeParts openNode() {
        try {
            return NodeFactory.open(context, this::onNodeFailed, onFinalBlocks);
        } catch (StorageException e) {
            if (!StorageException.isCorrupt(e) || Backup.isUnfinished(e) || !quarantine(e.getMessage())) {
                throw e;
            }
            return NodeFactory.open(context, this::onNodeFailed, onFinalBlocks);
        }
    }

    /** Returns whether a corrupt store is irreplaceable, because a sole validator's chain has no other copy. */
    private boolean isIrreplaceable() {
        return !autoRestart
                || quarantineFailed
                || context.config.genesis().validators().size() < 2;
    }

    private boolean quarantine(String corruption) {
        Optional<String> place = isIrreplaceable()
                ? Optional.empty()
                : context.config.storage().quarantine(GenesisCodec.chainId(context.config.genesis()));
        quarantineFailed = place.isEmpty();
        place.ifPresent(where -> context.knownCorruption.reset());
        place.ifPresent(where -> LOG.error(
                "the store is corrupt: it was moved to {} and is being replaced from peers. Keep it: until this node has"
                        + " caught up and reports no gap in its history, it may be the only copy of some blocks. Cause: {}",
                where,
                corruption));
        return place.isPresent();
    }

    /** Replaces a store in which the node has found corruption. */
    private synchronized void replaceCorruptStore() {
        if (closed) {
            return;
        }
        try {
            closeForRestart();
            quarantine(transientFailure.message());
            activate(openNode()); // if quarantine failed: serves reads until corruption is found again
        } catch (RuntimeException | Error e) { // an Error may also be transient, such as running out of memory
            onOpenFailure(e);
        }
    }

    /** Closes the current node. */
    private void closeForRestart() {
        restarting = true;
        node.close(new NodeReopeningException(transientFailure.message()));
    }

    /** Handles a failure to open a node. Retries unless the store is corrupt. */
    private void onOpenFailure(Throwable why) {
        if (why instanceof StorageException storage && storage.kind() == StorageException.Kind.CORRUPT) {
            transientFailure = new TransientFailure(why.getMessage());
            LOG.error("the corrupt store cannot be replaced", why);
            permanentFailure = Optional.of(Findings.storeCorrupt(transientFailure.message()));
        } else if (why instanceof StorageException) {
            transientFailure = new TransientFailure(why.getMessage());
            LOG.warn("storage is still unavailable: {}", transientFailure.message());
            scheduleRestart();
        } else { // e.g. the address is now in use
            transientFailure = new TransientFailure(why.toString());
            LOG.warn("reopening the node failed; it will be retried", why);
            scheduleRestart();
        }
    }

    private void restartIfFailed() {
        if (!restarting && isRestartPending()) {
            restartAttempts = context.runtime.nanoTime() - restartedAt > BACKOFF_RESET_NANOS ? 0 : restartAttempts;
            scheduleRestart();
        }
    }

    private void scheduleRestart() {
        if (restartScheduled) {
            return;
        }
        restartScheduled = true;
        context.runtime.schedule(
                RESTART_BACKOFF.delay(++restartAttempts), () -> context.supervisorThread.execute(this::tryRestart));
    }

    private synchronized void tryRestart() {
        restartScheduled = false;
        if (closed || !isRestartPending()) {
            return;
        } else if (!outOfMemory.allowsRestart()) {
            scheduleRestart();
            return;
        }
        try {
            Optional<TransientFailure> ofKey = transientFailure.probeKey(context.config.validatorKeys());
            if (ofKey.isPresent()) {
                transientFailure = ofKey.get();
                scheduleRestart();
                return;
            }
            context.config.storage().probe();
            closeForRestart();
            NodeParts restarted = openNode();
            LOG.info(
                    "the node was reopened, and resumes from block {}",
                    restarted.chain().head().height());
            activate(restarted);
        } catch (RuntimeException | Error e) { // an Error may also be transient, such as running out of memory
            onOpenFailure(e);
        }
    }

    private void activate(NodeParts restarted) {
        restartedAt = context.runtime.nanoTime();
        context.served.retire(node);
        node = restarted;
        isNodeFailureRecorded = false;
        restarting = false;
        if (outOfMemory.hasFailed()) { // while this node was being opened
            restarted.lifecycle().failOutOfMemory();
        }
        onFinalBlocks.run();
    }

    /** Returns whether a restart is pending. */
    boolean isRestartPending() {
        if (outOfMemory.hasFailed()) {
            return false;
        }
        return restarting
                || (autoRestart
                        && node.lifecycle()
                                .failure()
                                .flatMap(TransientFailure::of)
                                .isPresent());
    }

    /** Returns whether the node is being replaced, so that none may be open. */
    boolean isRestarting() {
        return restarting;
    }

    /** Returns whether a node that is closed would be reopened. */
    boolean canRestart() {
        return autoRestart && permanentFailure.isEmpty();
    }

    @Override
    public boolean awaitsRestart() {
        return isRestartPending() || context.code.awaitedBy(node).isPresent();
    }

    @Override
    public Optional<Health> outage() {
        if (closed) {
            return Optional.of(Health.of(State.CLOSED));
        }
        if (permanentFailure.isPresent()) {
            return Optional.of(Health.of(State.FAILED, permanentFailure.get()));
        }
        Optional<Health> ofMemory = outOfMemory.health(node);
        if (ofMemory.isPresent()) {
            return ofMemory;
        }
        NodeParts current = node;
        Optional<Finding> awaited = context.code.awaitedBy(current);
        if (awaited.isPresent()) {
            boolean isReplaced =
                    context.code.maySkipConsent(current) || !current.lifecycle().equals(node.lifecycle());
            return Optional.of(isReplaced ? Health.of(State.STARTING) : Health.of(State.STALLED, awaited.get()));
        }
        if (isRestartPending()) {
            Optional<Finding> unrecorded =
                    isNodeFailureRecorded ? Optional.empty() : node.lifecycle().failure();
            return Optional.of(Health.of(State.STALLED, transientFailure.report(unrecorded)));
        }
        return Optional.empty();
    }

    @Override
    public DiagnosisCollector collector() {
        return node.diagnosis();
    }

    @Override
    public Health onUnusableClass(LinkageError error) {
        return outOfMemory.onUnusableClass(error);
    }

    boolean isClosed() {
        return closed;
    }

    /** Ends the restarts of a ledger that has failed to open. */
    void abandon() {
        closed = true;
    }

    /**
     * Closes the node, first waiting for any open in progress. Idempotent.
     *
     * @param afterNode runs once, even if the node fails to close, and before a concurrent call returns
     */
    synchronized void close(Runnable afterNode) {
        if (closed) {
            return;
        }
        closed = true;
        try {
            node.close(new LedgerClosedException());
        } finally {
            afterNode.run();
        }
    }
}
