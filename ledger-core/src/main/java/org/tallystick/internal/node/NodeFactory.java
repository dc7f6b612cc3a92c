package org.tallystick.internal.node;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.tallystick.api.Health.Failure;
import org.tallystick.api.Retention;
import org.tallystick.api.StoreReport;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.block.BlockBuilder;
import org.tallystick.internal.block.BlockCommitter;
import org.tallystick.internal.block.BlockProcessor;
import org.tallystick.internal.block.BlockValidator;
import org.tallystick.internal.block.CertifiedBlockImporter;
import org.tallystick.internal.block.GovernanceRecovery;
import org.tallystick.internal.block.ParallelSignatureVerifier;
import org.tallystick.internal.block.Probation;
import org.tallystick.internal.chain.BlockTree;
import org.tallystick.internal.chain.FinalChain;
import org.tallystick.internal.chain.SnapshotStage;
import org.tallystick.internal.chain.StoreVerifier;
import org.tallystick.internal.engine.CompactSender;
import org.tallystick.internal.engine.ConsensusDriver;
import org.tallystick.internal.engine.DurableEffectQueue;
import org.tallystick.internal.engine.EffectHandler;
import org.tallystick.internal.engine.EvidencePool;
import org.tallystick.internal.engine.PatientSigner;
import org.tallystick.internal.execution.AccountValidator;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.CarriedContracts;
import org.tallystick.internal.execution.Payers;
import org.tallystick.internal.lifecycle.LedgerClock;
import org.tallystick.internal.lifecycle.LedgerThread;
import org.tallystick.internal.lifecycle.NodeLifecycle;
import org.tallystick.internal.mempool.LoadShedder;
import org.tallystick.internal.mempool.Mempool;
import org.tallystick.internal.mempool.PendingSubmissions;
import org.tallystick.internal.mempool.TransactionAdmission;
import org.tallystick.internal.mempool.TransactionBroadcaster;
import org.tallystick.internal.mempool.TransactionValidator;
import org.tallystick.internal.peers.NodePermissioning;
import org.tallystick.internal.peers.PeerNetwork;
import org.tallystick.internal.query.CallbackDispatcher;
import org.tallystick.internal.query.QueryService;
import org.tallystick.internal.repair.BackupService;
import org.tallystick.internal.repair.BlockRepairTask;
import org.tallystick.internal.repair.PastCertificateVerifier;
import org.tallystick.internal.repair.StoreRepairer;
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
import org.tallystick.spi.consensus.EngineContext;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.Storage;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.spi.transport.Network;
import org.tallystick.spi.transport.NetworkContext;

/** Creates and starts a node. When that fails, everything opened is closed again. */
public final class NodeFactory {
    /** The version of the messages between nodes. */
    public static final int PROTOCOL_VERSION = 2;

    private final NodeConfig config;
    private final Retention retention;
    private final NodeSupervisor owner;
    private final Genesis genesis;
    private final Hash chainId;
    private final NodeId self;
    private final List<AutoCloseable> opened = new ArrayList<>();

    // The parts, in the order in which they are made.
    private CarriedContracts contracts;
    private boolean skipsHistory;
    private NodeLifecycle lifecycle;
    private NodeRuntime runtime;
    private LedgerStore store;
    private FinalChain chain;
    private LedgerClock clock;
    private BlockTree tree;
    private ConsensusDriver driver;
    private NodePermissioning permissioning;
    private Mempool mempool;
    private PendingSubmissions submissions;
    private PeerNetwork peers;
    private TransactionValidator validator;
    private TransactionBroadcaster broadcaster;
    private TransactionAdmission admission;
    private LedgerThread ledgerThread;
    private BlockProcessor processor;
    private BlockCommitter committer;
    private GovernanceRecovery recovery;
    private ChainSynchronizer synchronizer;
    private BlockFetcher fetcher;
    private StoreRepairer repairer;
    private BlockServer server;
    private EvidencePool evidence;
    private CompactSender compactor;
    private HealthMonitor health;
    private PeerMessageRouter router;

    private NodeFactory(NodeConfig config, Retention retention, NodeSupervisor owner) {
        this.config = config;
        this.retention = retention;
        this.owner = owner;
        this.genesis = config.genesis();
        this.chainId = GenesisCodec.chainId(genesis);
        this.self = new NodeId(config.nodeKey().publicKey());
    }

    /** Opens a node of a ledger, which hears when it fails, also while it is being opened. */
    static NodeParts open(NodeConfig config, Retention retention, NodeSupervisor owner) {
        NodeFactory assembly = new NodeFactory(config, retention, owner);
        try {
            return assembly.assemble();
        } catch (RuntimeException | Error e) { // errors too, such as of a native library that is missing
            assembly.undo(e);
            throw e;
        }
    }

    /** Opens a store, checks it in full or as opening a node does, and closes it. */
    public static StoreReport verify(Storage storage, Genesis genesis, boolean full) {
        try (LedgerStore store = storage.open(GenesisCodec.chainId(genesis), FinalChain.SCHEMA_VERSION)) {
            return full ? StoreVerifier.full(store, genesis) : StoreVerifier.quick(store, genesis);
        }
    }

    static String threadPrefix(NodeId self) {
        return "tallystick-" + self.shortHex();
    }

    private NodeParts assemble() {
        openStore();
        admitTransactions();
        processBlocks();
        guardTrust();
        synchronize();
        repairStore();
        connectPeers();
        announceBlocks();
        runEngine();
        return start();
    }

    private void openStore() {
        config.check(self);
        lifecycle = new NodeLifecycle(self.shortHex());
        runtime = config.runtime().create(threadPrefix(self), (thread, thrown) -> lifecycle.fail(thrown));
        opened.add(runtime); // first, so that no task of it finds the store closed
        store = config.storage().open(chainId, FinalChain.SCHEMA_VERSION);
        opened.add(store);
        chain = FinalChain.open(
                store,
                genesis,
                retention,
                runtime.parallel(),
                runtime.random().nextInt(),
                owner.recent().isWanted());
        contracts = owner.code().load(store, chain.head());
        opened.add(contracts);
        clock = new LedgerClock(runtime, () -> chain.head().header().timestamp());
        boolean lacksVersion = contracts.missingAfter(chain.head()).isPresent();
        skipsHistory = owner.code().historySkip().opens(chain.head().height(), lacksVersion, clock.now());
        tree = new BlockTree(chain);
        LedgerConfig inForce = chain.head().epochInfo().config();
        List<Signer> keys = config.validatorKeys().stream()
                .<Signer>map(key -> new PatientSigner(key, lifecycle))
                .toList();
        EngineContext context = new EngineContext(chainId, inForce.validators(), inForce.parameters(), self, keys);
        long height = syncLimits().checkpointHeight();
        driver = new ConsensusDriver(new CheckpointGate(config.engine().create(context), height), runtime, lifecycle);
    }

    private void admitTransactions() {
        Supplier<Parameters> settings = () -> chain.head().epochInfo().config().parameters();
        permissioning = new NodePermissioning(genesis, chain, clock::now);
        Payers payers = new Payers(() -> contracts.reading(chain.head()), genesis);
        mempool = new Mempool(config.limits(), new AccountValidator(settings, payers.hasMembers()), payers);
        submissions = new PendingSubmissions();
        peers = new PeerNetwork();
        validator = new TransactionValidator(
                chainId,
                settings,
                () -> contracts.reading(chain.head()),
                owner.meters().timed(config.verifier()),
                runtime.random().nextInt());
        broadcaster = new TransactionBroadcaster(
                self, runtime, chain, peers, id -> mempool.find(id).isPresent());
        admission = new TransactionAdmission(
                self,
                runtime,
                clock,
                lifecycle,
                chain,
                tree,
                mempool,
                validator,
                submissions,
                driver::post,
                peers,
                broadcaster,
                new LoadShedder(runtime::nanoTime, () -> config.engine().blockIntervalMillis(settings.get())),
                payers,
                owner.meters().rejections);
    }

    private void processBlocks() {
        ledgerThread = new LedgerThread(runtime.serial("ledger"), runtime.serial("writer"), lifecycle);
        processor = new BlockProcessor(
                clock,
                ledgerThread,
                lifecycle,
                tree,
                mempool,
                new BlockValidator(chainId, contracts, validator),
                validator,
                new ParallelSignatureVerifier(runtime.parallel(), runtime.parallelism()),
                new BlockBuilder(
                        chainId,
                        contracts,
                        mempool,
                        admission::leaveOut,
                        self,
                        config.validatorKeys().stream().map(Signer::publicKey).collect(Collectors.toSet()),
                        runtime::nanoTime,
                        new Probation(),
                        config.engine()::blockIntervalMillis),
                config.engine()::headerRule,
                config.engine().headerRule(genesis.parameters()).certificatesAttestExecution(),
                owner.meters().execution);
        committer = new BlockCommitter(chain, tree, mempool, submissions, admission, driver::post, owner.meters().sync);
    }

    private void guardTrust() {
        config.syncLimits().checkpoint().ifPresent(checkpoint -> {
            CheckpointGuard guard = new CheckpointGuard(checkpoint, lifecycle);
            guard.requireFits(genesis, chain, config.engine());
            committer.listen(step -> guard.finalized(step.blocks()));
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
                owner.recoveries());
        Consumer<Failure> forked = failure -> evidence.forks().beforeFailing(() -> lifecycle.fail(failure));
        synchronizer = new ChainSynchronizer(new ChainSynchronizer.Tools(
                runtime,
                chain,
                () -> chain.head().epochInfo().config(),
                config.engine()::finalityVerifier,
                config.verifier(),
                new CertifiedBlockImporter(chain, forked, processor, ledgerThread, committer, recovery),
                syncSender(),
                new SnapshotStage(store),
                known,
                clock::heard,
                syncLimits(),
                owner.recoveries()));
    }

    private SyncLimits syncLimits() {
        return skipsHistory ? config.syncLimits().skippingHistory() : config.syncLimits();
    }

    private void repairStore() {
        Executor thread = runtime.serial("repair");
        fetcher = new BlockFetcher(runtime, thread, syncSender());
        repairer = new StoreRepairer(
                runtime,
                lifecycle,
                new BlockRepairTask.Tools(
                        chain,
                        chain.records(new PastCertificateVerifier(
                                genesis, chain, config.engine()::finalityVerifier, config.verifier())),
                        fetcher,
                        thread,
                        processor::onLedgerThread),
                () -> config.storage().openQuarantined(chainId, FinalChain.SCHEMA_VERSION),
                owner.knownDamage(),
                genesis.validators().size() < 2);
        chain.onDamaged(repairer::mend);
    }

    private void connectPeers() {
        server = new BlockServer(
                runtime,
                chain,
                (peer, answer) -> peers.send(peer, MessageKind.SYNC_RESPONSE, answer),
                peers::penalize,
                repairer::metBy);
        evidence = new EvidencePool(
                genesis,
                chain,
                store,
                config.engine().evidenceVerifier(),
                config.verifier(),
                peers,
                lifecycle,
                runtime);
        compactor = new CompactSender(mempool, block -> tree.find(block).map(BlockState::transactions), clock::steady);
        health = new HealthMonitor(
                lifecycle,
                self,
                config.engine(),
                driver,
                chain,
                synchronizer,
                processor,
                clock,
                peers,
                owner.knownDamage(),
                owner.recoveries(),
                new ReleaseWatch(
                        contracts, chain, clock, config.validatorKeys(), admission, runtime.callbacks("releases")),
                new ChainProgress(chain.head().height()),
                new AtomicReference<>(List.of()),
                new AtomicReference<>(new byte[0]));
        router = new PeerMessageRouter(
                lifecycle,
                chain,
                tree,
                mempool,
                driver,
                admission,
                synchronizer,
                server,
                fetcher,
                peers,
                evidence,
                health,
                compactor,
                owner.attachmentRequests()::received,
                peer -> owner.attachments().ifPresent(service -> service.disconnected(peer)),
                runtime::nanoTime);
    }

    private void announceBlocks() {
        BlockAnnouncer announcer = new BlockAnnouncer(runtime, peers, broadcaster::otherValidators);
        owner.recent().restart(chain);
        committer.onInstalled(() -> {
            owner.recent().restart(chain);
            permissioning.refresh();
            owner.onFinalBlocks();
            repairer.addOldBlocks();
            processor.requireVersions(chain.head());
        });
        committer.listen(step -> {
            step.blocks().forEach(owner.recent()::add);
            owner.meters().count(step, config.engine());
            permissioning.update(step.blocks());
            server.finalized(step.last().header());
            owner.onFinalBlocks();
            announcer.announce(step.blocks(), step.certificate());
            processor.requireVersions(step.last());
            if (step.blocks().stream().anyMatch(BlockState::changesVersions)) {
                health.followReleases();
            }
        });
    }

    private void runEngine() {
        EffectHandler effects = new EffectHandler(
                config.verifier(),
                peers,
                compactor,
                driver,
                processor,
                committer,
                synchronizer,
                admission,
                broadcaster,
                new ParallelSignatureVerifier(runtime.serial("votes"), 1), // never behind transactions
                evidence,
                runtime.parallel());
        Executor journalThread = runtime.serial("journal");
        driver.connect(
                new DurableEffectQueue(
                        store.journal(), journalThread, driver::isIdle, effects::ordered, lifecycle, runtime::nanoTime),
                effects::immediate);
    }

    private NodeParts start() {
        CallbackDispatcher changes = new CallbackDispatcher(owner.callbacks());
        lifecycle.onFailure(owner::failed);
        lifecycle.onFailure(failure -> {
            LedgerException reason = new LedgerException("the node has failed: " + failure);
            repairer.close(reason);
            changes.end(reason);
        });
        BlockState head = chain.head();
        driver.post(new EngineEvent.Start(
                head.header(),
                head.hash(),
                chain.reader().certificate(head.height()),
                store.journal().replay(),
                0,
                head.epochInfo()));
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
        opened.add(0, network); // as when a node closes: first the network
        peers.connect(network);
        router.networkIsThere();
        lifecycle.started();
        repairer.addOldBlocks();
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
                processor,
                contracts,
                new QueryService(runtime, chain, contracts, mempool, submissions, repairer::damaged),
                new BackupService(runtime, lifecycle, chain, repairer::repair),
                health,
                peers,
                permissioning,
                evidence,
                recovery,
                repairer,
                new CallbackDispatcher(owner.callbacks()),
                changes);
        parts.takeCare();
        StakingDuties.start(parts);
        if (head.height() > 0 && !skipsHistory) {
            processor.requireVersions(head);
        }
        return parts;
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
