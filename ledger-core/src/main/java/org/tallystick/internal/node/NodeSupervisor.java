package org.tallystick.internal.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Health;
import org.tallystick.api.Health.Cause;
import org.tallystick.api.Health.Finding;
import org.tallystick.api.Health.State;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.LedgerClient;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.api.LedgerService;
import org.tallystick.api.Metrics;
import org.tallystick.api.Projection;
import org.tallystick.api.PruneResult;
import org.tallystick.api.Retention;
import org.tallystick.api.StoreCorruption;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.internal.chain.Backup;
import org.tallystick.internal.chain.ConsumerCursors;
import org.tallystick.internal.chain.FinalChain;
import org.tallystick.internal.chain.RecoveryConsent;
import org.tallystick.internal.diagnosis.Diagnostician;
import org.tallystick.internal.health.Findings;
import org.tallystick.internal.lifecycle.HostEnvironment;
import org.tallystick.internal.query.CallbackDispatcher;
import org.tallystick.internal.query.PollingKeeper;
import org.tallystick.internal.query.RetryDelays;
import org.tallystick.internal.repair.OfflinePruner;
import org.tallystick.internal.repair.StoreCorruptionTracker;
import org.tallystick.internal.runtime.DedicatedThread;
import org.tallystick.internal.runtime.NodeResumingException;
import org.tallystick.internal.runtime.RuntimeFactory;
import org.tallystick.internal.runtime.SystemRuntime;
import org.tallystick.internal.runtime.Tenant;
import org.tallystick.internal.tenant.TenantMemory;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.NodeId;
import org.tallystick.spi.attachments.AttachmentLink;
import org.tallystick.spi.attachments.AttachmentProvider;
import org.tallystick.spi.attachments.CustodianService;
import org.tallystick.spi.attachments.CustodianSetup;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.support.Backoff;
import org.tallystick.support.LogScope;
import org.tallystick.support.TaskWarnings;
import org.tallystick.support.ThrottledLogger;
import org.tallystick.support.internal.Throwables;

/**
 * Supervises a node, and restarts it after a transient disk, key or out-of-memory failure. The effects of the failed step are
 * unknown, so the failed node is never reused: it stops sending and voting, and only serves reads. Once the storage is writable
 * again, it is closed and a new node is created from disk, as in a process restart.
 *
 * <p>The application's {@link LedgerNode}, subscriptions and callback threads survive restarts, and no node waits for these
 * threads. Thread-safe.
 */
public final class NodeSupervisor {
    private static final ThrottledLogger LOG = ThrottledLogger.of(NodeSupervisor.class);
    private static final Backoff RESTART_BACKOFF = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(10));
    /** The health check reports a projection that has lagged for this long. */
    private static final Duration TOLERATED_LAG = Duration.ofSeconds(5);
    /** If a node fails again within this time, the backoff continues to grow. */
    private static final long BACKOFF_RESET_NANOS = 60_000_000_000L;

    /** An application that waits for its node before it activates it would otherwise hang without a sign. */
    private static final Duration STANDBY_WARNING_DELAY = Duration.ofSeconds(45);

    private final LogScope logScope = LogScope.current().orElseThrow(); // outlives restarts, which repeat errors
    private final NodeConfig config;
    private final Retention retention;
    private final NodeRuntime runtime;
    private final Executor supervisorThread;
    private final Executor callbacks;
    private final CallbackDispatcher delayDispatcher;
    private final BlockSubscriptions subscriptions;
    private final StoreCorruptionTracker knownCorruption;
    private final RecoveryConsent recoveries = new RecoveryConsent();
    private final NodeCode code;
    private final HealthWatch watch;
    private final boolean hasProjection;
    private final boolean autoRestart;
    private final Standby standby;
    private final NodeMeters meters;
    private final RecentChanges recent;
    private final Deque<LedgerService> services = new ConcurrentLinkedDeque<>();
    private final TaskWarnings taskWarnings = new TaskWarnings();
    private final PruningCoordinator pruningCoordinator;
    private final OutOfMemoryHandler outOfMemory = new OutOfMemoryHandler(this);
    private final ServedHead served = new ServedHead();
    private final Object closing = new Object();
    private volatile NodeParts node;
    private volatile Runnable stopWatchingHeap = () -> {};
    private final EarlyRequestBuffer attachmentRequests = new EarlyRequestBuffer();
    private volatile Optional<CustodianService> attachments = Optional.empty();
    private volatile boolean awaitsAttachments; // the other services are already running and may need attachments
    private volatile boolean isClosing;
    private volatile boolean closed; // written under this
    private volatile boolean restarting; // no node is open
    private volatile TransientFailure transientFailure = new TransientFailure("");
    private volatile Optional<Finding> permanentFailure = Optional.empty();
    private int restartAttempts; // on the supervisor thread
    private volatile boolean quarantineFailed;
    private boolean restartScheduled; // on the supervisor thread
    private long restartedAt; // on the supervisor thread

    private NodeSupervisor(
            NodeConfig config,
            Retention retention,
            List<Consumer<StoreCorruption>> corruptionListeners,
            boolean keepsChanges,
            boolean hasProjection,
            boolean autoRestart,
            boolean inStandby) {
        this.standby = new Standby(inStandby);
        this.retention = retention;
        this.code = new NodeCode(config);
        String name = NodeFactory.threadPrefix(new NodeId(config.nodeKey().publicKey())) + "-supervisor";
        this.runtime = config.runtime().create(name, this::onUncaught);
        this.supervisorThread = runtime.serial("revival");
        this.pruningCoordinator = new PruningCoordinator(this, config.storage(), supervisorThread);
        this.restartedAt = runtime.nanoTime() - BACKOFF_RESET_NANOS;
        this.hasProjection = hasProjection;
        this.autoRestart = autoRestart;
        this.meters = new NodeMeters(runtime::nanoTime);
        this.config = config.countedBy(meters.signatures);
        this.recent = new RecentChanges(keepsChanges);
        this.callbacks = runtime.callbacks("callbacks");
        this.delayDispatcher = new CallbackDispatcher(callbacks);
        this.subscriptions = new BlockSubscriptions(this, runtime);
        this.knownCorruption = new StoreCorruptionTracker(new CorruptionListeners(corruptionListeners, callbacks));
        this.watch = new HealthWatch(runtime, callbacks, retryDelays(), taskWarnings, this::health);
    }

    /**
     * Opens a node. Blocks until it is reachable, but not until peers connect.
     *
     * @param corruptionListeners listeners for changes to the known irreparable corruption
     * @param onHealthChange listeners for health changes
     * @param custodian the setup for storing attachments, if the node is a custodian
     * @param autoRestart whether to restart a node whose store fails or is corrupt
     * @param inStandby whether the node stays out of its network until {@link #leaveStandby}
     * @param accountDecorator wraps each account client that the ledger returns
     * @throws LedgerException if the components do not match the genesis, or a custodian lacks the attachments module
     * @throws RuntimeException as documented by the storage and the transport
     */
    public static Ledger open(
            NodeConfig config,
            Retention retention,
            List<Consumer<StoreCorruption>> corruptionListeners,
            List<Consumer<Health>> onHealthChange,
            List<LedgerService> services,
            Optional<CustodianSetup> custodian,
            boolean autoRestart,
            boolean inStandby,
            BiFunction<LedgerClient, AccountClient, AccountClient> accountDecorator) {
        Optional<AttachmentProvider> provider = custodian.map(setup -> AttachmentModule.provider());
        boolean keepsChanges = services.stream().anyMatch(LedgerService::readsStateChanges);
        boolean hasProjection = services.stream().anyMatch(Projection.class::isInstance);
        LogScope logScope = newLogScope(config);
        NodeSupervisor supervisor = logScope.call(() -> new NodeSupervisor(
                config, retention, corruptionListeners, keepsChanges, hasProjection, autoRestart, inStandby));
        supervisor.awaitsAttachments = custodian.isPresent();
        try {
            supervisor.node = logScope.call(supervisor::openNode);
            supervisor.supervisorThread.execute(
                    supervisor::restartIfFailed); // it may have failed before it was registered
            onHealthChange.forEach(supervisor.watch::subscribe);
            config.runtime().tenant().ifPresent(supervisor::limitMemory);
            if (inStandby) {
                supervisor.runtime.schedule(STANDBY_WARNING_DELAY, supervisor::warnIfInStandby);
            }
            supervisor.stopWatchingHeap = config.runtime().watchHeap(supervisor.outOfMemory);
        } catch (RuntimeException | Error e) {
            supervisor.closed = true;
            supervisor.runtime.close();
            throw e;
        }
        Ledger ledger = new LedgerNode(supervisor, accountDecorator);
        try {
            for (LedgerService service : services) {
                logScope.run(() -> service.start(ledger));
                supervisor.services.add(service);
            }
            custodian.ifPresent(
                    setup -> logScope.run(() -> supervisor.startAttachments(provider.orElseThrow(), setup, ledger)));
            return ledger;
        } catch (RuntimeException | Error e) {
            supervisor.close();
            throw e;
        }
    }

    /** A host opens a tenant in a scope with its name. A ledger that another ledger's callback opens inherits nothing. */
    private static LogScope newLogScope(NodeConfig config) {
        Map<String, String> labels = new HashMap<>();
        LogScope.current()
                .map(LogScope::labels)
                .filter(outer -> !outer.containsKey(LogScope.LEDGER))
                .ifPresent(labels::putAll);
        labels.put(LogScope.LEDGER, GenesisCodec.chainId(config.genesis()).toHex());
        return SystemRuntime.newLogScope(labels);
    }

    LogScope logScope() {
        return logScope;
    }

    Standby standby() {
        return standby;
    }

    /** Lets the node join its network. As in {@link #open}, a failure closes it. */
    void leaveStandby() {
        try {
            HostEnvironment.explaining(() -> DedicatedThread.call("open", () -> logScope.call(this::endStandby)));
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    /** Excludes restarts and closing. */
    private synchronized Void endStandby() {
        if (closed) {
            throw new LedgerClosedException();
        }
        standby.end();
        return null;
    }

    private void warnIfInStandby() {
        if (standby.isOn() && !closed) {
            LOG.warn("after {} s, {}", STANDBY_WARNING_DELAY.toSeconds(), Standby.MESSAGE);
        }
    }

    private void limitMemory(Tenant tenant) {
        new TenantMemory(tenant, runtime, () -> node().memoryUsers(), recent::limit)
                .rebalancePeriodically(taskWarnings);
    }

    /** Attachments start last and close first, so the projection is available for as long as they confirm erasures. */
    private void startAttachments(AttachmentProvider provider, CustodianSetup setup, Ledger ledger) {
        AttachmentLink link = new NodeAttachmentLink(this, ledger, runtime, service(Projection.class));
        CustodianService opened = provider.open(setup, link, runtime, config.verifier());
        attachments = Optional.of(opened);
        services.add(opened);
        awaitsAttachments = false;
        opened.start(ledger);
        attachmentRequests.open(opened::received);
    }

    /** Returns the receiver of attachment messages from peers. */
    EarlyRequestBuffer attachmentRequests() {
        return attachmentRequests;
    }

    Optional<CustodianService> attachments() {
        return attachments;
    }

    /** Called after new final blocks, and after a restart. Never blocks. */
    void onFinalBlocks() {
        runtime.markActive();
        subscriptions.wake();
        attachments.ifPresent(CustodianService::onFinalBlocks);
    }

    <S> Optional<S> service(Class<S> type) {
        return services.stream().filter(type::isInstance).map(type::cast).findFirst();
    }

    List<Metrics.Series> serviceMetrics() {
        return ServiceSeries.of(services);
    }

    NodeMeters meters() {
        return meters;
    }

    RecentChanges recent() {
        return recent;
    }

    /** Called on any of the node's threads when it has failed. */
    void onNodeFailed(Finding failure) {
        runtime.markActive();
        Optional<TransientFailure> passing = TransientFailure.of(failure);
        if (passing.isPresent()) {
            transientFailure = passing.get();
            if (node != null) { // otherwise it is starting, and startup checks for a failure at the end
                supervisorThread.execute(this::restartIfFailed);
            }
        } else if (failure.cause() == Cause.STORE_CORRUPT && !isIrreplaceable() && node != null) {
            transientFailure =
                    new TransientFailure(failure.detail(Findings.ERROR).orElseThrow());
            restarting = true; // so that the failure is not reported as permanent
            supervisorThread.execute(this::replaceCorruptStore);
        } else if (NodeCode.isMissingVersion(failure) && node != null) {
            supervisorThread.execute(this::resumeIfPossible);
        }
    }

    private void onUncaught(Thread thread, Throwable thrown) {
        if (Throwables.isOutOfMemory(thrown)) {
            outOfMemory.onTaskLost();
        }
        taskWarnings.uncaughtException(thread, thrown);
    }

    /**
     * Does what the tasks of the node and of this supervisor would do after a failure, since they may have been lost. Idempotent.
     * Blocks until the network is closed.
     */
    void onFailedForMemory(Health failed) {
        delayDispatcher.shutDown(new LedgerException(failed.describe())); // ends the calls that wait for a retry
        watch.restartListeners();
        node.peerNetwork().close();
        callbacks.execute(
                () -> { // so this is repeated until the earlier callbacks have a thread
                    LOG.error("the ledger has FAILED: {}", failed.describe());
                    stopWatchingHeap.run();
                });
    }

    OperatorConsent consent() {
        return code.consent();
    }

    /** Records the operator's consent to code, and restarts a node that stopped for lack of it. */
    CompletableFuture<Void> acceptCode(List<Hash> hashes) {
        return delayDispatcher.submit(() -> CompletableFuture.runAsync(
                        () -> hashes.forEach(hash -> code.consent().accept(hash, node.store())), supervisorThread)
                .thenRunAsync(this::resumeIfPossible, supervisorThread));
    }

    /** A node that lacks a version has stopped at a final block, so its replacement resumes from disk without repair. */
    private synchronized void resumeIfPossible() {
        if (!closed && !restarting && code.shouldReplace(node)) {
            try {
                code.whileResuming(node, () -> {
                    restarting = true;
                    node.close(new NodeResumingException());
                    activate(openNode());
                });
            } catch (RuntimeException | Error e) {
                onOpenFailure(e);
            }
        }
    }

    Retention retention() {
        return retention;
    }

    CompletableFuture<PruneResult> prune(Retention once) {
        return delayDispatcher.submit(() -> pruningCoordinator.prune(once));
    }

    /** Records how far the projection is. While that is unknown, its last position applies. May block for a write. */
    void pollProjection(FinalChain chain) {
        Optional<Projection> projection = service(Projection.class);
        if (projection.isEmpty() || isClosing) {
            return;
        }
        long head = chain.head().height(); // read first, so that a new block can only lower the result
        Projection.Lag lag = projection.get().peekLag();
        if (lag.blocks() < head) {
            chain.consumers().advanceProjection(head - lag.blocks() + 1, lag.skippedBlocks(), head);
        } else if (lag.problem().isEmpty()) { // it is starting, or being rebuilt
            chain.consumers().rewind(ConsumerCursors.PROJECTION, chain.pruningBoundary());
        }
    }

    /** See {@link org.tallystick.api.LedgerOperations#releaseConsumer}. */
    boolean releaseConsumer(String name) {
        NodeParts parts = node;
        Optional<Projection> projection = service(Projection.class);
        if (projection.isEmpty() || !name.equals(ConsumerCursors.PROJECTION)) {
            return parts.chain().consumers().release(name, parts.repairer().unavailable());
        }
        pollProjection(parts.chain());
        parts.chain().consumers().acknowledgeProjection(parts.repairer().unavailable());
        return true;
    }

    /** Returns whether one of the services is a projection, even if it has not started yet. */
    boolean hasProjection() {
        return hasProjection;
    }

    /** Closes the node, prunes its store, and reopens it. Runs on the supervisor thread. */
    synchronized PruneResult pruneOffline(Retention once) {
        if (closed) {
            throw new LedgerClosedException();
        } else if (!autoRestart || permanentFailure.isPresent()) {
            throw new LedgerException("the node cannot reopen its store; stop it, and prune the store offline");
        } else if (!restarting && node.backups().isBusy()) {
            throw new LedgerBusyException("a backup is in progress; prune when it has finished");
        }
        transientFailure = new TransientFailure("the store is closed while it is being pruned");
        closeForRestart();
        try {
            return OfflinePruner.prune(config.storage(), config.genesis(), once, () -> isClosing);
        } finally {
            reopenAfterPruning();
        }
    }

    /** Even on a disk that is still full, an open node serves reads. */
    private void reopenAfterPruning() {
        try {
            if (!isClosing) {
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
            return NodeFactory.open(config, retention, this);
        } catch (StorageException e) {
            if (!StorageException.isCorrupt(e) || Backup.isUnfinished(e) || !quarantine(e.getMessage())) {
                throw e;
            }
            return NodeFactory.open(config, retention, this);
        }
    }

    /** Returns whether a corrupt store is irreplaceable, because a sole validator's chain has no other copy. */
    private boolean isIrreplaceable() {
        return !autoRestart || quarantineFailed || config.genesis().validators().size() < 2;
    }

    private boolean quarantine(String corruption) {
        Optional<String> place = isIrreplaceable()
                ? Optional.empty()
                : config.storage().quarantine(GenesisCodec.chainId(config.genesis()));
        quarantineFailed = place.isEmpty();
        place.ifPresent(where -> knownCorruption.reset());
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
            restartAttempts = runtime.nanoTime() - restartedAt > BACKOFF_RESET_NANOS ? 0 : restartAttempts;
            scheduleRestart();
        }
    }

    private void scheduleRestart() {
        if (restartScheduled) {
            return;
        }
        restartScheduled = true;
        runtime.schedule(RESTART_BACKOFF.delay(++restartAttempts), () -> supervisorThread.execute(this::tryRestart));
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
            Optional<TransientFailure> ofKey = transientFailure.probeKey(config.validatorKeys());
            if (ofKey.isPresent()) {
                transientFailure = ofKey.get();
                scheduleRestart();
                return;
            }
            config.storage().probe();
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
        restartedAt = runtime.nanoTime();
        served.retire(node);
        node = restarted;
        restarting = false;
        if (outOfMemory.hasFailed()) { // while this node was being opened
            restarted.lifecycle().failOutOfMemory();
        }
        onFinalBlocks();
    }

    HealthWatch watch() {
        return watch;
    }

    Health health() {
        try {
            return healthFrom(diagnose());
        } catch (LinkageError e) {
            return outOfMemory.onUnusableClass(e);
        }
    }

    /** Returns a diagnosis with the remedies as the services word them. */
    Health healthFrom(Diagnostician diagnostician) {
        Health health = diagnostician.health();
        return Health.of(
                health.state(), health.findings().stream().map(this::reword).toList());
    }

    private Finding reword(Finding original) {
        Finding finding = original;
        for (LedgerService service : services) {
            String remedy = service.remedy(finding);
            if (!remedy.equals(finding.remedy())) {
                finding = Finding.of(
                        finding.cause(),
                        finding.peer(),
                        finding.text(),
                        remedy,
                        finding.needsAttention(),
                        finding.details());
            }
        }
        return finding;
    }

    Diagnostician diagnose() {
        NodeParts parts = node;
        Health health = healthOfNode();
        List<Finding> findings = new ArrayList<>(health.findings());
        if (health.state() != State.CLOSED) {
            findings.addAll(parts.health().otherFindings(health));
            findings.addAll(lastingFindings(parts));
        }
        return new DiagnosisCollector(parts).diagnose(Health.of(health.state(), findings));
    }

    /** Returns the state with its reason, but without the other findings, which are the most expensive part. */
    Health healthOfNode() {
        if (closed) {
            return Health.of(State.CLOSED);
        }
        if (permanentFailure.isPresent()) {
            return Health.of(State.FAILED, permanentFailure.get());
        }
        Optional<Health> ofMemory = outOfMemory.health(node);
        if (ofMemory.isPresent()) {
            return ofMemory.get();
        }
        NodeParts current = node;
        Optional<Finding> awaited = code.awaitedBy(current);
        if (awaited.isPresent()) {
            boolean isReplaced =
                    code.maySkipConsent(current) || !current.lifecycle().equals(node.lifecycle());
            return isReplaced ? Health.of(State.STARTING) : Health.of(State.STALLED, awaited.get());
        }
        if (isRestartPending()) {
            return Health.of(
                    State.STALLED, transientFailure.report(node.lifecycle().failure()));
        }
        Health now =
                awaitsAttachments ? Health.of(State.STARTING) : node.health().health();
        boolean failedMeanwhile = now.state() == State.FAILED
                && (isRestartPending() || code.awaitedBy(node).isPresent());
        return failedMeanwhile ? healthOfNode() : now;
    }

    /** Returns the findings of the components that survive restarts. */
    private List<Finding> lastingFindings(NodeParts parts) {
        List<Finding> findings = new ArrayList<>();
        Optional<Projection.Lag> projected = service(Projection.class).map(Projection::peekLag);
        projected
                .filter(lag -> lag.problem().isPresent() || lag.time().compareTo(TOLERATED_LAG) >= 0)
                .map(Findings::projectionLag)
                .ifPresent(findings::add);
        OptionalLong skipped = projected.stream()
                .filter(lag -> lag.blocks() < parts.chain().head().height()) // otherwise it has not read its database
                .mapToLong(Projection.Lag::skippedBlocks)
                .findAny();
        findings.addAll(parts.chain().consumers().gaps(skipped, parts.repairer().unavailable()));
        findings.addAll(parts.quotaFindings());
        parts.historyRebuilder().finding().ifPresent(findings::add);
        parts.divergences().warnings().forEach(block -> findings.add(Findings.unreproduced(block)));
        List<String> warnings = new ArrayList<>(parts.store().warnings());
        warnings.addAll(meters.rejections.warnings());
        for (LedgerService service : services) {
            warnings.addAll(TaskWarnings.readFrom(service.getClass().getName(), service::warnings));
        }
        warnings.addAll(subscriptions.warnings());
        warnings.addAll(taskWarnings.list());
        warnings.addAll(SystemRuntime.callbackWarningsOf(runtime));
        findings.addAll(Findings.notices(warnings));
        return findings;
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

    RuntimeFactory runtimes() {
        return config.runtime();
    }

    NodeCode code() {
        return code;
    }

    /** Returns the current node, which may be closed. */
    NodeParts node() {
        return node;
    }

    /** Runs a request on the current node. The future fails if that node stops first, unless it resumes after missing code. */
    <T> CompletableFuture<T> read(Function<NodeParts, CompletableFuture<T>> request) {
        NodeParts running = node();
        CompletableFuture<T> result = running.reads().submit(() -> request.apply(running));
        if (running.lifecycle().isAlive()) {
            return result;
        }
        return result.exceptionallyCompose(failure -> NodeResumingException.isCauseOf(failure)
                ? delayDispatcher
                        .submit(() -> CompletableFuture.supplyAsync(this::node, supervisorThread))
                        .thenCompose(resumed -> resumed.reads().submit(() -> request.apply(resumed)))
                : result);
    }

    /** Like {@link #read}, for a read of the latest state; see {@link ServedHead}. */
    <T> CompletableFuture<T> readLatest(Function<NodeParts, CompletableFuture<T>> request) {
        return read(running -> {
            try {
                served.require(running);
            } catch (LedgerBusyException behind) {
                return CompletableFuture.failedFuture(behind);
            }
            return request.apply(running);
        });
    }

    ServedHead served() {
        return served;
    }

    SignatureProvider signatures() {
        return config.signatures();
    }

    ConsensusEngine engine() {
        return config.engine();
    }

    /** Like {@link #read}, for an operation that changes something. */
    <T> CompletableFuture<T> change(Function<NodeParts, CompletableFuture<T>> operation) {
        if (standby.isOn() && !closed) {
            return CompletableFuture.failedFuture(new LedgerException(Standby.MESSAGE));
        }
        NodeParts running = node();
        return running.changes().submit(() -> operation.apply(running));
    }

    boolean isClosed() {
        return closed;
    }

    Executor callbacks() {
        return callbacks;
    }

    RecoveryConsent recoveries() {
        return recoveries;
    }

    StoreCorruptionTracker knownCorruption() {
        return knownCorruption;
    }

    BlockSubscriptions subscriptions() {
        return subscriptions;
    }

    TaskWarnings taskWarnings() {
        return taskWarnings;
    }

    /** Returns what a keeper needs from this node. */
    PollingKeeper.Environment keeperEnvironment() {
        return new PollingKeeper.Environment(runtime, callbacks, taskWarnings);
    }

    RetryDelays retryDelays() {
        return new RetryDelays(runtime, delayDispatcher);
    }

    /** Releases ports and files, and completes pending futures. Does not wait for blocked callbacks. */
    void close() {
        isClosing = true;
        try {
            stopWatchingHeap.run();
            config.runtime().tenant().ifPresent(Tenant::disableThrottling);
            logScope.run(this::closeServices);
            logScope.run(this::closeNode);
        } finally {
            runtime.close();
            config.runtime().release();
        }
    }

    private void closeServices() {
        synchronized (closing) {
            for (LedgerService last = services.pollLast(); last != null; last = services.pollLast()) {
                try {
                    last.close();
                } catch (RuntimeException | Error e) {
                    LOG.error("a service failed to close", e);
                }
            }
        }
    }

    /** Closes the node, first waiting for any open in progress. */
    private synchronized void closeNode() {
        if (closed) {
            return;
        }
        closed = true;
        try {
            node.close(new LedgerClosedException());
        } finally {
            delayDispatcher.shutDown(new LedgerClosedException());
            subscriptions.close();
        }
    }
}
