package org.tallystick.internal.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.tallystick.api.DivergenceEvidence;
import org.tallystick.api.Health.Finding;
import org.tallystick.api.Retention;
import org.tallystick.api.StoreReport;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.block.BlockBuilder;
import org.tallystick.internal.block.BlockCommitter;
import org.tallystick.internal.block.BlockProcessor;
import org.tallystick.internal.block.BlockSizeLimit;
import org.tallystick.internal.block.BlockValidator;
import org.tallystick.internal.block.CallQuarantine;
import org.tallystick.internal.block.CertifiedBlockImporter;
import org.tallystick.internal.block.DisputeResolver;
import org.tallystick.internal.block.ExecutionFailureHandler;
import org.tallystick.internal.block.GovernanceRecovery;
import org.tallystick.internal.block.ParallelSignatureVerifier;
import org.tallystick.internal.block.RejoinPolicy;
import org.tallystick.internal.chain.Backup;
import org.tallystick.internal.chain.BlockTree;
import org.tallystick.internal.chain.ConsumerCursors;
import org.tallystick.internal.chain.DivergenceStore;
import org.tallystick.internal.chain.FinalChain;
import org.tallystick.internal.chain.SnapshotStagingArea;
import org.tallystick.internal.chain.StoreVerifier;
import org.tallystick.internal.diagnosis.ReportExchange;
import org.tallystick.internal.engine.BackgroundSigner;
import org.tallystick.internal.engine.CompactSender;
import org.tallystick.internal.engine.ConsensusDriver;
import org.tallystick.internal.engine.DurableEffectQueue;
import org.tallystick.internal.engine.EffectHandler;
import org.tallystick.internal.engine.EvidencePool;
import org.tallystick.internal.engine.ForkDetector;
import org.tallystick.internal.engine.ReadBarriers;
import org.tallystick.internal.engine.RetryingSigner;
import org.tallystick.internal.execution.AccountValidator;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.CallWatchdog;
import org.tallystick.internal.execution.ContractResolver;
import org.tallystick.internal.execution.PayerResolver;
import org.tallystick.internal.lifecycle.LedgerClock;
import org.tallystick.internal.lifecycle.LedgerThread;
import org.tallystick.internal.lifecycle.NodeLifecycle;
import org.tallystick.internal.mempool.AdmissionFilter;
import org.tallystick.internal.mempool.Backpressure;
import org.tallystick.internal.mempool.BroadcastPacer;
import org.tallystick.internal.mempool.ExecutionScheduler;
import org.tallystick.internal.mempool.LoadShedder;
import org.tallystick.internal.mempool.Mempool;
import org.tallystick.internal.mempool.MempoolCoordinator;
import org.tallystick.internal.mempool.PendingSubmissions;
import org.tallystick.internal.mempool.SubmissionTracker;
import org.tallystick.internal.mempool.TransactionAdmission;
import org.tallystick.internal.mempool.TransactionBroadcaster;
import org.tallystick.internal.mempool.TransactionGossip;
import org.tallystick.internal.mempool.TransactionReannouncer;
import org.tallystick.internal.mempool.TransactionValidator;
import org.tallystick.internal.mempool.VerificationQueue;
import org.tallystick.internal.peers.NodePermissioning;
import org.tallystick.internal.peers.PeerNetwork;
import org.tallystick.internal.policy.LedgerPolicies;
import org.tallystick.internal.query.CallbackDispatcher;
import org.tallystick.internal.query.QueryService;
import org.tallystick.internal.repair.BackupService;
import org.tallystick.internal.repair.BlockRepairTask;
import org.tallystick.internal.repair.PastCertificateVerifier;
import org.tallystick.internal.repair.PruningTask;
import org.tallystick.internal.repair.StoreRepairer;
import org.tallystick.internal.staking.StakingCallPlanner;
import org.tallystick.internal.staking.StakingCallSender;
import org.tallystick.internal.staking.StakingMaintenanceTask;
import org.tallystick.internal.sync.BlockAnnouncer;
import org.tallystick.internal.sync.BlockFetcher;
import org.tallystick.internal.sync.BlockServer;
import org.tallystick.internal.sync.ChainSynchronizer;
import org.tallystick.internal.sync.SyncLimits;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.LedgerException;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.EngineContext;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.ReadOnlyStore;
import org.tallystick.spi.storage.Storage;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.spi.transport.Network;
import org.tallystick.spi.transport.NetworkContext;

/** Creates and starts a node. On failure, closes all resources opened so far. */
public final class NodeFactory {
    /** The version of the peer-to-peer protocol. */
    public static final int PROTOCOL_VERSION = 2;

    private final NodeConfig config;
    private final Retention retention;
    private final NodeSupervisor supervisor;
    private final Genesis genesis;
    private final Hash chainId;
    private final NodeId self;
    private final List<AutoCloseable> opened = new ArrayList<>();

    // The components, in creation order.
    private ContractResolver contracts;
    private boolean seeksVersions;
    private NodeLifecycle lifecycle;
    private NodeRuntime runtime;
    private LedgerStore store;
    private WatermarkTracker watermarkTracker;
    private FinalChain chain;
    private DivergenceStore divergences;
    private LedgerClock clock;
    private BlockTree tree;
    private ConsensusDriver driver;
    private NodePermissioning permissioning;
    private PayerResolver payers;
    private Mempool mempool;
    private PendingSubmissions submissions;
    private PeerNetwork peers;
    private CallWatchdog watchdog;
    private ExecutionScheduler scheduler;
    private TransactionValidator validator;
    private TransactionBroadcaster broadcaster;
    private MempoolCoordinator coordinator;
    private LoadShedder loadShedder;
    private TransactionAdmission admission;
    private TransactionGossip gossip;
    private TransactionReannouncer reannouncer;
    private LedgerThread ledgerThread;
    private BlockProcessor processor;
    private BlockCommitter committer;
    private GovernanceRecovery recovery;
    private ChainSynchronizer synchronizer;
    private BlockFetcher fetcher;
    private StoreRepairer repairer;
    private PruningTask pruning;
    private BlockServer server;
    private EvidencePool evidence;
    private ForkDetector forkDetector;
    private CompactSender compactor;
    private HealthMonitor health;
    private PeerMessageRouter router;
    private ReadBarriers barriers;

    private NodeFactory(NodeConfig config, Retention retention, NodeSupervisor supervisor) {
        this.config = config;
        this.retention = retention;
        this.supervisor = supervisor;
        this.genesis = config.genesis();
        this.chainId = GenesisCodec.chainId(genesis);
        this.self = new NodeId(config.nodeKey().publicKey());
    }

    /** Opens a node. The supervisor is notified of failures, including those during startup. */
    static NodeParts open(NodeConfig config, Retention retention, NodeSupervisor supervisor) {
        NodeFactory assembly = new NodeFactory(config, retention, supervisor);
        try {
            return assembly.assemble();
        } catch (RuntimeException | Error e) { // including errors, such as a missing native library
            assembly.undo(e);
            throw e;
        }
    }

    /** Opens a store read-only, runs a full check or the quick startup check, and closes it. */
    public static StoreReport verify(Storage storage, Genesis genesis, boolean full) {
        try (ReadOnlyStore store = storage.openReadOnly(GenesisCodec.chainId(genesis), FinalChain.SCHEMA_VERSION)) {
            return StoreVerifier.check(store, genesis, full);
        }
    }

    static String threadPrefix(NodeId self) {
        return "tallystick-" + self.shortHex();
    }

    private NodeParts assemble() {
        openStore();
        createMempool();
        admitTransactions();
        processBlocks();
        enforceCheckpoint();
        synchronize();
        repairStore();
        connectPeers();
        limitMemory();
        announceBlocks();
        pruneStore();
        runEngine();
        return start();
    }

    private void openStore() {
        config.check(self);
        lifecycle = new NodeLifecycle(self.shortHex());
        runtime = config.runtime().create(threadPrefix(self), (thread, thrown) -> lifecycle.fail(thrown));
        opened.add(runtime); // closed first, so that its tasks never see a closed store
        store = config.storage().open(chainId, FinalChain.SCHEMA_VERSION);
        opened.add(store);
        watermarkTracker = new WatermarkTracker(
                config.validatorKeys().isEmpty() ? WatermarkConfig.inMemory() : config.watermarks(),
                chainId,
                self,
                runtime.random());
        Backup.discardForeignKeyHistory(store, self.key());
        chain = FinalChain.open(
                store,
                genesis,
                retention,
                runtime.parallel(),
                runtime.random().nextInt(),
                supervisor.recent().isEnabled());
        divergences = new DivergenceStore(store);

        contracts = supervisor.code().load(store, chain.head(), runtime);
        opened.add(contracts);
        clock = new LedgerClock(runtime, () -> chain.head().header().timestamp());
        chain.limitAgeBy(clock::settledTime);
        boolean lacksVersion = contracts.missingAfter(chain.head()).isPresent();
        seeksVersions = supervisor
                .code()
                .snapshotFallback()
                .shouldTryOnOpen(
                        new SnapshotStagingArea(store).isJoining(chain.head().height()),
                        lacksVersion,
                        chain.head().height(),
                        clock.now());
        tree = new BlockTree(chain);
        LedgerConfig activeConfig = chain.head().epochInfo().config();
        List<Signer> keys = config.validatorKeys().stream()
                .<Signer>map(key -> new RetryingSigner(key, lifecycle))
                .toList();
        EngineContext context =
                new EngineContext(chainId, activeConfig.validators(), activeConfig.parameters(), self, keys);
        long height = syncLimits().checkpointHeight();
        driver = new ConsensusDriver(
                new CheckpointConsensusFilter(config.engine().create(context), height), runtime, lifecycle);
    }

    private void createMempool() {
        Supplier<Parameters> settings = () -> chain.head().epochInfo().config().parameters();
        permissioning = new NodePermissioning(genesis, chain, clock::now);
        payers = new PayerResolver(() -> contracts.reading(chain.head()), settings, genesis);
        mempool = new Mempool(
                config.limits(),
                new AccountValidator(settings, payers.hasMembers()),
                payers,
                LedgerPolicies::admission);
        submissions = new PendingSubmissions();
        peers = new PeerNetwork();
        watchdog = new CallWatchdog(runtime::supervise, runtime::nanoTime);
        validator = new TransactionValidator(
                chainId,
                settings,
                () -> contracts.reading(chain.head()),
                supervisor.meters().timed(config.verifier()),
                runtime.random().nextInt(),
                watchdog);
        broadcaster = new TransactionBroadcaster(
                self, runtime, chain, peers, id -> mempool.find(id).isPresent());
        reannouncer = new TransactionReannouncer(mempool, broadcaster);
        scheduler = new ExecutionScheduler(
                body -> payers.of(body, chain.head(), clock.now()),
                config.engine()::blockIntervalMillis,
                runtime::nanoTime,
                (delay, task) ->
                        runtime.schedule(delay, () -> runtime.parallel().execute(task)),
                () -> coordinator.notifyEngine());
        coordinator = new MempoolCoordinator(
                mempool,
                payers,
                chain,
                clock,
                submissions,
                scheduler,
                supervisor.meters()::blockCostMillis,
                driver::post);
        loadShedder = new LoadShedder(runtime::nanoTime, () -> config.engine().blockIntervalMillis(settings.get()));
    }

    private void admitTransactions() {
        AdmissionFilter filter = LedgerPolicies.filter(payers, chain, clock, peers, coordinator, validator);
        VerificationQueue queue = new VerificationQueue(runtime, validator, filter.isPermissionless());
        admission = new TransactionAdmission(
                lifecycle,
                filter,
                new Backpressure(chain, tree, mempool, submissions, queue, loadShedder),
                validator,
                queue,
                coordinator,
                new BroadcastPacer(runtime, mempool, broadcaster, coordinator::notifyEngine),
                new SubmissionTracker(
                        self, payers, chain, submissions, supervisor.meters().rejections, () -> health.isInSync()));
        gossip = new TransactionGossip(lifecycle, payers, filter, queue, coordinator, peers, broadcaster);
    }

    private void processBlocks() {
        ledgerThread = new LedgerThread(runtime.serial("ledger"), runtime.serial("writer"), lifecycle);
        DisputeResolver disputes = newDisputeResolver();
        processor = new BlockProcessor(
                clock,
                ledgerThread,
                lifecycle,
                tree,
                mempool,
                new BlockValidator(chainId, contracts, validator, watchdog),
                new ParallelSignatureVerifier(runtime.parallel(), runtime.parallelism()),
                new BlockBuilder(
                        chainId,
                        contracts,
                        mempool,
                        scheduler,
                        disputes,
                        watchdog,
                        self,
                        config.validatorKeys().stream().map(Signer::publicKey).collect(Collectors.toSet()),
                        runtime::nanoTime,
                        config.engine()::blockIntervalMillis,
                        new BlockSizeLimit()),
                config.engine()::headerRule,
                config.engine().headerRule(genesis.parameters()).certificatesAttestExecution(),
                new ExecutionFailureHandler(clock, ledgerThread, lifecycle, disputes, watchdog, rejoinPolicy()),
                supervisor.meters().execution);
        committer = new BlockCommitter(chain, tree, coordinator, loadShedder, driver::post, supervisor.meters().sync);
        committer.addListener(step -> watermarkTracker.onFinalized(step.last()));
        committer.addListener(step -> clock.onFinalized(step.last().header()));
    }

    private RejoinPolicy rejoinPolicy() {
        return new RejoinPolicy() {
            @Override
            public boolean allowsRejoin(ValidatorSet validators) {
                boolean isValidator = !config.validatorKeys().isEmpty()
                        && validators.indexOf(self).isPresent();
                return config.syncLimits().allowsRejoin()
                        && config.engine().certifiesHonestExecution()
                        && (isValidator || synchronizer.isJoining());
            }

            @Override
            public boolean isBelowCheckpoint() {
                return synchronizer.isBelowCheckpoint();
            }

            @Override
            public void rejoin(DivergenceEvidence evidence, Optional<Duration> retryAfter) {
                divergences.record(evidence);
                synchronizer.skipBlock(
                        evidence.height(), supervisor.meters().rejoins.record(evidence.summary()), retryAfter);
            }

            @Override
            public void onReproduced(long height) {
                divergences.withdraw(height);
            }
        };
    }

    private DisputeResolver newDisputeResolver() {
        BiConsumer<NodeId, byte[]> sender = (peer, message) -> peers.send(peer, MessageKind.CONSENSUS, message);
        Consumer<byte[]> broadcast = message -> peers.peers().forEach(peer -> sender.accept(peer.id(), message));
        CallQuarantine quarantine = new CallQuarantine(
                chainId,
                config.nodeKey(),
                coordinator::exclude,
                broadcast,
                runtime::nanoTime,
                supervisor.meters().quarantined);
        return new DisputeResolver(
                self,
                chain::head,
                quarantine,
                sender,
                driver::post,
                config.engine()::requiredOnline,
                runtime::nanoTime);
    }

    private void enforceCheckpoint() {
        config.syncLimits().checkpoint().ifPresent(checkpoint -> {
            CheckpointGuard guard = new CheckpointGuard(checkpoint, lifecycle);
            guard.requireConsistent(genesis, chain, config.engine());
            committer.addListener(step -> guard.finalized(step.blocks()));
        });
        CheckpointGuard.requireRecent(config.syncLimits(), chain.head(), self, runtime.wallClockMillis());
    }

    private void synchronize() {
        LongAccumulator known = new LongAccumulator(Math::max, syncLimits().checkpointHeight()); // of final blocks
        recovery = new GovernanceRecovery(
                genesis,
                chain,
                tree,
                config.verifier(),
                processor,
                committer,
                config.engine(),
                clock,
                () -> Math.max(known.get(), driver.status().finalHeight()),
                syncLimits().checkpointHeight(),
                supervisor.recoveries());
        Consumer<Finding> forked = failure -> forkDetector.onConflictingBlock(failure, lifecycle::fail);
        synchronizer = new ChainSynchronizer(new ChainSynchronizer.Dependencies(
                runtime,
                chain,
                () -> chain.head().epochInfo().config(),
                config.engine()::finalityVerifier,
                config.verifier(),
                new CertifiedBlockImporter(chain, forked, processor, ledgerThread, committer, recovery),
                syncSender(),
                new SnapshotStagingArea(store),
                known,
                clock::observe,
                syncLimits(),
                supervisor.recoveries()));
    }

    private void limitMemory() {
        NodeMemory memory =
                new NodeMemory(config.heapBytes(), driver, router.compactReceiver(), synchronizer, mempool, admission);
        Runnable apply = () -> memory.apply(chain.head().epochInfo().config());
        apply.run();
        committer.onInstalled(apply);
        committer.addListener(step -> apply.run());
    }

    private SyncLimits syncLimits() {
        return seeksVersions ? config.syncLimits().lackingVersion() : config.syncLimits();
    }

    private void repairStore() {
        Executor thread = runtime.serial("repair");
        fetcher = new BlockFetcher(runtime, thread, syncSender());
        repairer = new StoreRepairer(
                runtime,
                lifecycle,
                new BlockRepairTask.Dependencies(
                        chain,
                        chain.records(new PastCertificateVerifier(
                                genesis, chain, config.engine()::finalityVerifier, config.verifier())),
                        fetcher,
                        thread,
                        processor::onLedgerThread),
                () -> config.storage().openQuarantined(chainId, FinalChain.SCHEMA_VERSION),
                supervisor.knownCorruption(),
                genesis.validators().size() < 2);
        chain.onCorruption(repairer::repairBlock);
        fetcher.onNewPeer(repairer::backfill);
    }

    private void connectPeers() {
        server = new BlockServer(
                runtime,
                chain,
                (peer, response) -> peers.send(peer, MessageKind.SYNC_RESPONSE, response),
                peers::penalize,
                repairer::onCorruptPeerRead);
        evidence = new EvidencePool(
                genesis,
                chain,
                store,
                config.engine().evidenceVerifier(),
                config.verifier(),
                peers,
                lifecycle,
                runtime);
        forkDetector = new ForkDetector(
                genesis, chain, store, config.engine()::finalityVerifier, config.verifier(), peers, evidence);
        compactor = new CompactSender(
                mempool,
                block -> tree.find(block).map(BlockState::transactions),
                clock::monotonicMillis,
                peers,
                node -> isValidator(self) && isValidator(node));
        health = new HealthMonitor(
                lifecycle,
                self,
                config.engine(),
                driver,
                watermarkTracker,
                chain,
                synchronizer,
                processor,
                clock,
                peers,
                supervisor.knownCorruption(),
                supervisor.recoveries(),
                forkDetector,
                new ReleaseWatch(
                        contracts, chain, clock, config.validatorKeys(), admission, runtime.callbacks("releases")),
                new ReportExchange(self, peers, runtime::wallClockMillis, clock::monotonicMillis));
        router = new PeerMessageRouter(
                lifecycle,
                chain,
                tree,
                mempool,
                driver,
                gossip,
                reannouncer,
                synchronizer,
                server,
                fetcher,
                peers,
                evidence,
                health,
                processor.disputes(),
                compactor,
                supervisor.attachmentRequests()::received,
                peer -> supervisor.attachments().ifPresent(service -> service.disconnected(peer)),
                runtime,
                self);
    }

    private boolean isValidator(NodeId node) {
        return chain.head().epochInfo().config().validators().indexOf(node).isPresent();
    }

    private void announceBlocks() {
        BlockAnnouncer announcer = new BlockAnnouncer(runtime, peers, broadcaster::otherValidators);
        supervisor.recent().restart(chain);
        committer.onInstalled(() -> {
            supervisor.recent().restart(chain);
            permissioning.refresh();
            supervisor.onFinalBlocks();
            repairer.backfill();
            processor.requireVersions(chain.head());
        });
        committer.addListener(step -> {
            step.blocks().forEach(supervisor.recent()::add);
            supervisor.meters().count(step, config.engine());
            permissioning.update(step.blocks());
            server.finalized(step.last().header());
            supervisor.onFinalBlocks();
            announcer.announce(step.blocks(), step.certificate());
            processor.requireVersions(step.last());
            if (step.changesVersions()) {
                health.followReleases();
            }
        });
    }

    private void pruneStore() {
        if (supervisor.hasProjection()) {
            chain.consumers().register(ConsumerCursors.PROJECTION, chain.pruningBoundary());
        }
        pruning = new PruningTask(
                runtime,
                ledgerThread::execute,
                chain,
                store,
                retention,
                supervisor.hasProjection() ? Optional.of(() -> supervisor.pollProjection(chain)) : Optional.empty(),
                health.taskWarnings());
        committer.onInstalled(() -> pruning.onBlocks(true));
        committer.addListener(step -> pruning.onBlocks(step.transactions() > 0));
    }

    private void runEngine() {
        barriers = new ReadBarriers(runtime, driver::post);
        EffectHandler effects = new EffectHandler(
                config.verifier(),
                compactor,
                driver,
                processor,
                committer,
                synchronizer,
                coordinator,
                reannouncer,
                broadcaster,
                new ParallelSignatureVerifier(runtime.serial("votes"), 1), // never behind transactions
                evidence,
                new BackgroundSigner(config.validatorKeys(), runtime.serial("signer")),
                barriers,
                runtime.parallel());
        driver.connect(
                new DurableEffectQueue(
                        store.journal(),
                        watermarkTracker::raise,
                        runtime.serial("journal"),
                        effects::ordered,
                        lifecycle,
                        runtime::nanoTime),
                effects::immediate);
    }

    private NodeParts start() {
        CallbackDispatcher changes = new CallbackDispatcher(supervisor.callbacks());
        lifecycle.onFailure(supervisor::onNodeFailed);
        lifecycle.onFailure(failure -> {
            LedgerException reason = new LedgerException("the node has failed: " + failure);
            repairer.close(reason);
            pruning.close(reason);
            changes.shutDown(reason);
        });
        lifecycle.onFailure(failure -> health.sendReports());
        BlockState head = chain.head();
        whenActive(this::joinNetwork);
        NodeParts parts = new NodeParts(
                genesis,
                self,
                config.validatorKeys(),
                lifecycle,
                runtime,
                clock,
                store,
                chain,
                mempool,
                submissions,
                admission,
                coordinator,
                reannouncer,
                processor,
                contracts,
                new QueryService(runtime, chain, contracts, mempool, submissions, repairer::scheduleFullCheck),
                new BackupService(runtime, lifecycle, chain, config.nodeKey(), repairer::repair),
                new HistoryRebuilder(
                        genesis,
                        runtime,
                        lifecycle,
                        store,
                        chain,
                        retention.keepsAllBlocks(),
                        () -> new BlockValidator(chainId, supervisor.code().forReplay(store, chain), validator)),
                health,
                peers,
                permissioning,
                evidence,
                divergences,
                recovery,
                repairer,
                pruning,
                barriers,
                new CallbackDispatcher(supervisor.callbacks()),
                changes);
        whenActive(() -> startMaintenance(parts));
        if (head.height() > 0 && !seeksVersions) {
            processor.requireVersions(head);
        }
        return parts;
    }

    /** A node that has failed or been replaced during its standby never runs the step. */
    private void whenActive(Runnable step) {
        boolean isDeferred = supervisor.standby().isOn();
        supervisor.standby().runWhenActive(() -> {
            if (!isDeferred || lifecycle.isAlive()) {
                step.run();
            }
        });
    }

    private void joinNetwork() {
        driver.post(startEvent(chain.head()));
        Network network = config.transport()
                .open(
                        new NetworkContext(
                                chainId,
                                PROTOCOL_VERSION,
                                config.nodeKey(),
                                permissioning::admits,
                                permissioning::isOfValidator,
                                permissioning::isListed,
                                runtime),
                        router);
        opened.add(0, network); // close the network first, as in a normal shutdown
        peers.connect(network);
        router.onNetworkOpen();
        lifecycle.started();
        repairer.backfill();
    }

    private void startMaintenance(NodeParts parts) {
        parts.scheduleMaintenance();
        pruning.start();
        if (genesis.staking().isPresent() && !config.validatorKeys().isEmpty()) {
            maintainStake();
        }
    }

    private void maintainStake() {
        StakingCallSender sender = new StakingCallSender(
                new StakingCallPlanner(self, evidence::config),
                config.validatorKeys(),
                chain,
                clock,
                admission,
                driver::status,
                evidence::all,
                health::setStakeFindings);
        StakingMaintenanceTask.start(runtime, lifecycle::isAlive, health.taskWarnings(), sender::sendNext);
    }

    private EngineEvent.Start startEvent(BlockState head) {
        int randomBits = 35; // leaves 28 bits for the minute, which last for 500 years
        long minute = Duration.ofMillis(runtime.wallClockMillis()).toMinutes();
        long nonce = (minute << randomBits) | (runtime.random().nextLong() >>> (Long.SIZE - randomBits));
        return new EngineEvent.Start(
                head.header(),
                head.hash(),
                chain.reader().certificate(head.height()),
                store.journal().replay(),
                0,
                head.epochInfo(),
                watermarkTracker.watermark(),
                nonce & Long.MAX_VALUE);
    }

    private ChainSynchronizer.Sender syncSender() {
        return new ChainSynchronizer.Sender() {
            @Override
            public void request(NodeId to, byte[] payload) {
                peers.send(to, MessageKind.SYNC_REQUEST, payload);
            }

            @Override
            public void penalize(NodeId peer, String reason) {
                peers.penalize(peer, reason);
            }

            @Override
            public long bulkBytesReceived(NodeId peer) {
                return peers.linkStatus(peer).bulkBytesReceived();
            }

            @Override
            public boolean isBlockArriving() {
                return router.isBlockArriving();
            }
        };
    }

    private void undo(Throwable cause) {
        List.copyOf(opened).forEach(part -> {
            try {
                part.close();
            } catch (Exception e) {
                cause.addSuppressed(e);
            }
        });
    }
}
