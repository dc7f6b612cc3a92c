package org.tallystick.internal.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.Health;
import org.tallystick.api.Health.Failure;
import org.tallystick.api.Health.MissingVersion;
import org.tallystick.api.Health.StallReport;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.api.LedgerService;
import org.tallystick.api.Metrics;
import org.tallystick.api.Projection;
import org.tallystick.api.Retention;
import org.tallystick.api.StoreDamage;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.internal.attachment.AttachmentLink;
import org.tallystick.internal.attachment.AttachmentService;
import org.tallystick.internal.attachment.HolderSetup;
import org.tallystick.internal.chain.Backup;
import org.tallystick.internal.chain.RecoveryConsent;
import org.tallystick.internal.query.CallbackDispatcher;
import org.tallystick.internal.query.RetryDelays;
import org.tallystick.internal.repair.StoreDamageTracker;
import org.tallystick.internal.runtime.NodeResumingException;
import org.tallystick.internal.runtime.Tenant;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.NodeId;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.storage.StorageException;

/**
 * Restarts a node after a temporary failure of its disk or its key, or a shortage of memory. What the failed step has left is not known,
 * so the failed node is not used again: from then on it neither sends nor votes, and only answers reads. When the storage
 * is writable again, it is closed and another is created from what the disk has, which is what a restart of the process
 * would do. What the application holds outlives the nodes: it has a {@link LedgerNode}, subscriptions, and threads for its
 * code, which no node waits for. Safe for use by several threads.
 */
public final class NodeSupervisor {
    private static final Logger LOG = LoggerFactory.getLogger(NodeSupervisor.class);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(500);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);
    /** A projection that has been behind for this long is named in the health. */
    private static final Duration TOLERATED_LAG = Duration.ofSeconds(5);
    /** A node that fails again before this has not recovered: the pauses keep growing. */
    private static final long WELL_NANOS = 60_000_000_000L;

    private final NodeConfig config;
    private final Retention retention;
    private final NodeRuntime runtime;
    private final Executor care;
    private final Executor callbacks;
    private final CallbackDispatcher pauses;
    private final BlockSubscriptions subscriptions;
    private final StoreDamageTracker knownDamage;
    private final RecoveryConsent recoveries = new RecoveryConsent();
    private final NodeCode code;
    private final HealthWatch watch;
    private final boolean revives;
    private final NodeMeters meters;
    private final RecentChanges recent;
    private final Deque<LedgerService> services = new ConcurrentLinkedDeque<>();
    private final Object closing = new Object();
    private volatile NodeParts node;
    private final EarlyRequests attachmentRequests = new EarlyRequests();
    private volatile Optional<AttachmentService> attachments = Optional.empty();
    private volatile boolean awaitsAttachments; // the other services run already, and may need them
    private volatile boolean closed; // written under this
    private volatile boolean away; // nothing is open here
    private volatile Trouble trouble = new Trouble("");
    private volatile Optional<Failure> end = Optional.empty();
    private Duration pause = FIRST_PAUSE; // on the care thread
    private volatile boolean cannotSetAside;
    private boolean planned; // on the care thread
    private long revivedAt; // on the care thread

    private NodeSupervisor(
            NodeConfig config,
            Retention retention,
            List<Consumer<StoreDamage>> onStoreDamage,
            boolean keepsChanges,
            boolean revives) {
        this.config = config;
        this.retention = retention;
        this.code = new NodeCode(config);
        String name = NodeFactory.threadPrefix(new NodeId(config.nodeKey().publicKey())) + "-care";
        this.runtime = config.runtime()
                .create(name, (thread, thrown) -> LOG.error("uncaught exception on {}", thread.getName(), thrown));
        this.care = runtime.serial("revival");
        this.revivedAt = runtime.nanoTime() - WELL_NANOS;
        this.revives = revives;
        this.meters = new NodeMeters(runtime::nanoTime);
        this.recent = new RecentChanges(keepsChanges);
        this.callbacks = runtime.callbacks("callbacks");
        this.pauses = new CallbackDispatcher(callbacks);
        this.subscriptions = new BlockSubscriptions(this, runtime);
        this.knownDamage = new StoreDamageTracker(new DamageListeners(onStoreDamage, callbacks));
        this.watch = new HealthWatch(runtime, callbacks, pauses(), this::health);
    }

    /**
     * Opens a node. Blocks until it can be reached; peers come later.
     *
     * @param onStoreDamage each receives known damage that cannot be repaired, whenever that changes
     * @param onHealthChange each receives the health, whenever it changes
     * @param holder what the node needs to keep attachments, if it does
     * @param revives whether another takes the place of a node whose store fails or is damaged
     * @throws LedgerException when the parts do not fit the genesis
     * @throws RuntimeException as the storage and the transport state
     */
    public static Ledger open(
            NodeConfig config,
            Retention retention,
            List<Consumer<StoreDamage>> onStoreDamage,
            List<Consumer<Health>> onHealthChange,
            List<LedgerService> services,
            Optional<HolderSetup> holder,
            boolean revives) {
        boolean keepsChanges = !services.isEmpty() || holder.isPresent();
        NodeSupervisor owner = new NodeSupervisor(config, retention, onStoreDamage, keepsChanges, revives);
        owner.awaitsAttachments = holder.isPresent();
        try {
            owner.node = owner.openNode();
            owner.care.execute(owner::tryIfFailed); // it may have failed before it was here
            onHealthChange.forEach(owner.watch::tell);
            config.runtime().tenant().ifPresent(owner::fitMemory);
        } catch (RuntimeException | Error e) {
            owner.closed = true;
            owner.runtime.close();
            throw e;
        }
        Ledger ledger = new LedgerNode(owner);
        try {
            for (LedgerService service : services) {
                service.start(ledger);
                owner.services.add(service);
            }
            holder.ifPresent(setup -> owner.startAttachments(setup, ledger));
            return ledger;
        } catch (RuntimeException | Error e) {
            owner.close();
            throw e;
        }
    }

    private void fitMemory(Tenant tenant) {
        new TenantMemory(tenant, runtime, this::node, recent).keepFitting();
    }

    /** They start last and close first, so the projection is there for as long as they confirm erasures. */
    private void startAttachments(HolderSetup setup, Ledger ledger) {
        AttachmentLink link = new NodeAttachmentLink(this, ledger, service(Projection.class));
        AttachmentService opened = AttachmentService.open(setup, link, runtime, config.verifier());
        attachments = Optional.of(opened);
        services.add(opened);
        awaitsAttachments = false;
        opened.start(ledger);
        attachmentRequests.open(opened::received);
    }

    /** Takes the peers' messages about attachments. */
    EarlyRequests attachmentRequests() {
        return attachmentRequests;
    }

    Optional<AttachmentService> attachments() {
        return attachments;
    }

    /** The node has new final blocks, or is a new node. Never blocks. */
    void onFinalBlocks() {
        runtime.markActive();
        subscriptions.wake();
        attachments.ifPresent(AttachmentService::onFinalBlocks);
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

    /** The node has stopped; on any of its threads. */
    void failed(Failure failure) {
        runtime.markActive();
        Optional<Trouble> passing = Trouble.of(failure);
        if (passing.isPresent()) {
            trouble = passing.get();
            if (node != null) { // else it is being opened, which looks for a failure at the end
                care.execute(this::tryIfFailed);
            }
        } else if (failure instanceof Failure.StoreDamaged damaged && !isHopeless() && node != null) {
            trouble = new Trouble(damaged.message());
            away = true; // so that it is not taken for the end
            care.execute(this::replaceDamaged);
        } else if (failure instanceof Failure.VersionMissing && node != null) {
            care.execute(this::resumeIfPossible);
        }
    }

    OperatorConsent consent() {
        return code.consent();
    }

    /** Notes the operator's consent to code, and replaces a node that has stopped for lack of it. */
    CompletableFuture<Void> acceptCode(Hash hash) {
        return pauses.ask(() -> CompletableFuture.runAsync(() -> code.consent().accept(hash, node.store()), care)
                .thenRunAsync(this::resumeIfPossible, care));
    }

    /** A node that lacks a version has stopped at a final block, so another goes on from the disk without any repair. */
    private synchronized void resumeIfPossible() {
        if (!closed && !away && code.shouldReplace(node)) {
            try {
                code.whileResuming(node, () -> {
                    away = true;
                    node.close(new NodeResumingException());
                    take(openNode());
                });
            } catch (RuntimeException | Error e) {
                cannotOpen(e);
            }
        }
    }

    /** Opens the store, or when that is damaged, a new one that is filled from peers. */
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

    /** Whether a damaged store cannot be replaced: a lone validator's chain is nowhere else. */
    private boolean isHopeless() {
        return !revives || cannotSetAside || config.genesis().validators().size() < 2;
    }

    private boolean quarantine(String damage) {
        Optional<String> place =
                isHopeless() ? Optional.empty() : config.storage().quarantine(GenesisCodec.chainId(config.genesis()));
        cannotSetAside = place.isEmpty();
        place.ifPresent(where -> knownDamage.forget());
        place.ifPresent(where -> LOG.error(
                "the store is damaged: it was moved to {} and is being replaced from peers. Delete the old store"
                        + " after inspection. Damage: {}",
                where,
                damage));
        return place.isPresent();
    }

    /** The node has found damage in its store. */
    private synchronized void replaceDamaged() {
        if (closed) {
            return;
        }
        try {
            leave();
            quarantine(trouble.message());
            take(openNode()); // if it could not be quarantined: for reads, until damage is found again
        } catch (RuntimeException | Error e) { // an error may pass too, as when memory was short
            cannotOpen(e);
        }
    }

    /** Closes the current node. */
    private void leave() {
        away = true;
        node.close(new LedgerException("the node is being reopened: " + trouble.message()));
    }

    /** No node is open; retries unless the store is damaged. */
    private void cannotOpen(Throwable why) {
        if (why instanceof StorageException storage && storage.kind() == StorageException.Kind.CORRUPT) {
            trouble = new Trouble(why.getMessage());
            LOG.error("the damaged store cannot be replaced", why);
            end = Optional.of(new Failure.StoreDamaged(trouble.message()));
        } else if (why instanceof StorageException) {
            trouble = new Trouble(why.getMessage());
            LOG.warn("storage is still unavailable: {}", trouble.message());
            tryLater();
        } else { // such as an address that is in use by now
            trouble = new Trouble(why.toString());
            LOG.warn("reopening the node failed; it will be retried", why);
            tryLater();
        }
    }

    private void tryIfFailed() {
        if (!away && isWaiting()) {
            pause = runtime.nanoTime() - revivedAt > WELL_NANOS ? FIRST_PAUSE : pause;
            tryLater();
        }
    }

    private void tryLater() {
        if (planned) {
            return;
        }
        planned = true;
        runtime.schedule(pause, () -> care.execute(this::tryToRevive));
        pause = pause.multipliedBy(2).compareTo(LONGEST_PAUSE) < 0 ? pause.multipliedBy(2) : LONGEST_PAUSE;
    }

    private synchronized void tryToRevive() {
        planned = false;
        if (closed || !isWaiting()) {
            return;
        }
        try {
            Optional<Trouble> ofKey = trouble.ofKeyNow(config.validatorKeys());
            if (ofKey.isPresent()) {
                trouble = ofKey.get();
                tryLater();
                return;
            }
            config.storage().probe();
            leave();
            NodeParts revived = openNode();
            LOG.info(
                    "the node was reopened, and resumes from block {}",
                    revived.chain().head().height());
            take(revived);
        } catch (RuntimeException | Error e) { // an error may pass too, as when memory was short
            cannotOpen(e);
        }
    }

    private void take(NodeParts revived) {
        revivedAt = runtime.nanoTime();
        node = revived;
        away = false;
        onFinalBlocks();
    }

    HealthWatch watch() {
        return watch;
    }

    Health health() {
        return withServices(healthOfNode());
    }

    /** The health without the warnings of services, which cost more than all else. */
    Health healthOfNode() {
        if (closed) {
            return new Health.Closed();
        }
        if (end.isPresent()) {
            return new Health.Failed(end.get());
        }
        Optional<MissingVersion> awaited = code.awaitedBy(node);
        if (awaited.isPresent()) {
            return new Health.Stalled(new StallReport.VersionNeeded(awaited.get()));
        }
        if (isWaiting()) {
            return new Health.Stalled(trouble.report(node.lifecycle().failure()));
        }
        Health now = awaitsAttachments ? new Health.Starting() : node.health().health();
        boolean failedMeanwhile = now instanceof Health.Failed
                && (isWaiting() || code.awaitedBy(node).isPresent());
        return failedMeanwhile ? healthOfNode() : now;
    }

    /** Adds the warnings of the parts that outlive a node. The notices, which have only a text, stay last. */
    private Health withServices(Health health) {
        if (!(health instanceof Health.Running running)) {
            return health;
        }
        List<Health.Warning> warnings = new ArrayList<>(running.warnings());
        warnings.removeIf(Health.Notice.class::isInstance);
        service(Projection.class)
                .map(Projection::lag)
                .filter(lag -> lag.problem().isPresent() || lag.time().compareTo(TOLERATED_LAG) >= 0)
                .ifPresent(warnings::add);
        warnings.addAll(notices(meters.rejections.warnings()));
        warnings.addAll(running.warningsOf(Health.Notice.class));
        services.forEach(service -> warnings.addAll(notices(service.warnings())));
        warnings.addAll(notices(subscriptions.warnings()));
        return new Health.Running(running.role(), warnings);
    }

    private static List<Health.Notice> notices(List<String> texts) {
        return texts.stream().map(Health.Notice::new).toList();
    }

    /** Whether another node is to replace the current one. */
    boolean isWaiting() {
        return away
                || (revives && node.lifecycle().failure().flatMap(Trouble::of).isPresent());
    }

    NodeConfig.RuntimeFactory runtimes() {
        return config.runtime();
    }

    NodeCode code() {
        return code;
    }

    /** The current node, perhaps closed. */
    NodeParts node() {
        return node;
    }

    /** Puts a question to the node that runs now; the answer fails if that node stops first. */
    <T> CompletableFuture<T> read(Function<NodeParts, CompletableFuture<T>> question) {
        NodeParts running = node();
        return running.reads().ask(() -> question.apply(running));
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

    StoreDamageTracker knownDamage() {
        return knownDamage;
    }

    BlockSubscriptions subscriptions() {
        return subscriptions;
    }

    RetryDelays pauses() {
        return new RetryDelays(runtime, pauses);
    }

    /** Releases ports and files, and completes open futures. Does not wait for callbacks that block. */
    void close() {
        try {
            config.runtime().tenant().ifPresent(Tenant::stopResting);
            closeServices();
            closeNode();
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

    /** Waits for a node that is being opened. */
    private synchronized void closeNode() {
        if (closed) {
            return;
        }
        closed = true;
        try {
            node.close(new LedgerClosedException());
        } finally {
            pauses.end(new LedgerClosedException());
            subscriptions.close();
        }
    }
}
