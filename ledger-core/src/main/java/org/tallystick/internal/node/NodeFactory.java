package org.tallystick.internal.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.tallystick.api.Health.Finding;
import org.tallystick.api.StoreReport;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.internal.client.CallbackDispatcher;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.node.block.BlockValidator;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.chain.StoreVerifier;
import org.tallystick.internal.node.engine.ConsensusDriver;
import org.tallystick.internal.node.health.ChainFindings;
import org.tallystick.internal.node.health.DiagnosisCollector;
import org.tallystick.internal.node.peers.NodePermissioning;
import org.tallystick.internal.node.peers.PeerNetwork;
import org.tallystick.internal.node.query.QueryService;
import org.tallystick.internal.node.quota.QuotaResolver;
import org.tallystick.internal.node.repair.BackupService;
import org.tallystick.internal.node.repair.PruningTask;
import org.tallystick.internal.node.staking.StakingCallPlanner;
import org.tallystick.internal.node.staking.StakingCallSender;
import org.tallystick.internal.node.staking.StakingMaintenanceTask;
import org.tallystick.internal.node.sync.BlockAnnouncer;
import org.tallystick.model.Genesis;
import org.tallystick.model.LedgerException;
import org.tallystick.model.NodeId;
import org.tallystick.spi.storage.ReadOnlyStore;
import org.tallystick.spi.storage.Storage;
import org.tallystick.spi.transport.Network;
import org.tallystick.spi.transport.NetworkContext;

/**
 * Builds a node from its assemblies, and starts it. On failure, closes all resources opened so far.
 *
 * <p>Each assembly depends only on earlier ones, except through {@link ForwardReferences}. The order also decides in which order
 * threads are created, random numbers are drawn and listeners are called, so a change to it changes every simulated run.
 */
public final class NodeFactory {
    /** The version of the peer-to-peer protocol. */
    public static final int PROTOCOL_VERSION = 2;

    private final LedgerContext context;
    private final NodeConfig config;
    private final List<AutoCloseable> opened;
    private final StoreAssembly store;
    private final ConsensusDriver driver;
    private final NodePermissioning permissioning;
    private final PeerNetwork peers;
    private final MempoolAssembly pool;
    private final BlockAssembly blocks;
    private final SyncAssembly sync;
    private final PeerAssembly handlers;
    private final PruningTask pruning;
    private final EngineAssembly engine;

    private NodeFactory(LedgerContext context, Runnable onFinalBlocks, List<AutoCloseable> opened) {
        this.context = context;
        this.config = context.config;
        this.opened = opened;
        ForwardReferences forward = new ForwardReferences();
        store = new StoreAssembly(context, opened);
        driver = EngineAssembly.newDriver(context, store);
        permissioning = new NodePermissioning(config.genesis(), store.chain, store.clock::now);
        peers = new PeerNetwork();
        pool = new MempoolAssembly(context, store, driver, peers, forward);
        blocks = new BlockAssembly(context, store, driver, peers, pool, forward);
        sync = new SyncAssembly(context, store, driver, peers, blocks, forward);
        handlers = new PeerAssembly(context, store, driver, peers, pool, blocks, sync, forward);
        limitMemory();
        announceBlocks(onFinalBlocks);
        pruning = newPruningTask();
        engine = new EngineAssembly(context, store, driver, pool, blocks, sync, handlers);
    }

    /**
     * Opens a node.
     *
     * @param onFailure notified of the node's failure, including one during startup
     * @param onFinalBlocks called after new final blocks; must not block
     */
    static NodeParts open(LedgerContext context, Consumer<Finding> onFailure, Runnable onFinalBlocks) {
        List<AutoCloseable> opened = new ArrayList<>();
        try {
            return new NodeFactory(context, onFinalBlocks, opened).start(onFailure);
        } catch (RuntimeException | Error e) { // including errors, such as a missing native library
            undo(opened, e);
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

    private void limitMemory() {
        NodeMemory memory = new NodeMemory(
                config.heapBytes(),
                driver,
                handlers.router.compactReceiver(),
                sync.synchronizer,
                pool.mempool,
                pool.admission);
        Runnable apply = () -> memory.apply(store.activeConfig());
        apply.run();
        blocks.committer.onInstalled(apply);
        blocks.committer.addListener(step -> apply.run());
    }

    private void announceBlocks(Runnable onFinalBlocks) {
        BlockAnnouncer announcer = new BlockAnnouncer(store.runtime, peers, pool.broadcaster::otherValidators);
        context.recent.restart(store.chain);
        blocks.committer.onInstalled(() -> {
            context.recent.restart(store.chain);
            permissioning.refresh();
            onFinalBlocks.run();
            sync.repairer.backfill();
            blocks.processor.requireVersions(store.chain.head());
        });
        blocks.committer.addListener(step -> {
            step.blocks().forEach(context.recent::add);
            context.meters.count(step, config.engine());
            permissioning.update(step.blocks());
            sync.server.finalized(step.last().header());
            onFinalBlocks.run();
            announcer.announce(step.blocks(), step.certificate());
            blocks.processor.requireVersions(step.last());
            if (step.changesVersions()) {
                handlers.health.followReleases();
            }
        });
    }

    private PruningTask newPruningTask() {
        Optional<Runnable> pollProjection = context.projection.register(store.chain);
        PruningTask task = new PruningTask(
                store.runtime,
                blocks.ledgerThread::execute,
                store.chain,
                store.ledgerStore,
                context.retention,
                pollProjection,
                handlers.health.taskWarnings());
        blocks.committer.onInstalled(() -> task.onBlocks(true));
        blocks.committer.addListener(step -> task.onBlocks(step.transactions() > 0));
        return task;
    }

    private NodeParts start(Consumer<Finding> onFailure) {
        CallbackDispatcher changes = new CallbackDispatcher(context.callbacks);
        store.lifecycle.onFailure(onFailure);
        store.lifecycle.onFailure(failure -> {
            LedgerException reason = new LedgerException("the node has failed: " + failure);
            sync.repairer.close(reason);
            pruning.close(reason);
            changes.shutDown(reason);
        });
        store.lifecycle.onFailure(failure -> handlers.health.sendReports());
        BlockState head = store.chain.head();
        whenActive(this::joinNetwork);
        NodeParts parts = newParts(changes);
        whenActive(() -> startMaintenance(parts));
        if (head.height() > 0 && !store.seeksVersions) {
            blocks.processor.requireVersions(head);
        }
        return parts;
    }

    private NodeParts newParts(CallbackDispatcher changes) {
        QueryService queries = new QueryService(
                store.runtime,
                store.chain,
                store.contracts,
                pool.mempool,
                pool.submissions,
                sync.repairer::scheduleFullCheck);
        BackupService backups =
                new BackupService(store.runtime, store.lifecycle, store.chain, config.nodeKey(), sync.repairer::repair);
        HistoryRebuilder historyRebuilder = new HistoryRebuilder(
                config.genesis(),
                store.runtime,
                store.lifecycle,
                store.ledgerStore,
                store.chain,
                context.retention.keepsAllBlocks(),
                () -> new BlockValidator(
                        store.chainId, context.code.forReplay(store.ledgerStore, store.chain), pool.validator));
        return new NodeParts(
                config.genesis(),
                context.self,
                config.validatorKeys(),
                store.lifecycle,
                store.runtime,
                store.clock,
                store.ledgerStore,
                store.chain,
                pool.mempool,
                pool.submissions,
                pool.admission,
                pool.coordinator,
                pool.reannouncer,
                blocks.processor,
                store.contracts,
                queries,
                backups,
                historyRebuilder,
                driver,
                sync.synchronizer,
                handlers.forkDetector,
                handlers.health,
                newDiagnosisCollector(historyRebuilder),
                peers,
                permissioning,
                handlers.evidence,
                store.divergences,
                sync.recovery,
                sync.repairer,
                pruning,
                engine.barriers,
                new CallbackDispatcher(context.callbacks),
                changes);
    }

    private DiagnosisCollector newDiagnosisCollector(HistoryRebuilder historyRebuilder) {
        ChainFindings chainFindings = new ChainFindings(
                store.ledgerStore,
                store.chain,
                sync.repairer,
                new QuotaResolver(pool.payers),
                store.clock,
                historyRebuilder::finding,
                store.divergences);
        return new DiagnosisCollector(
                context.self,
                store.lifecycle,
                store.chain,
                driver,
                sync.synchronizer,
                peers,
                permissioning,
                handlers.health,
                chainFindings);
    }

    /** A node that has failed or been replaced during its standby never runs the step. */
    private void whenActive(Runnable step) {
        boolean isDeferred = context.standby.isOn();
        context.standby.runWhenActive(() -> {
            if (!isDeferred || store.lifecycle.isAlive()) {
                step.run();
            }
        });
    }

    private void joinNetwork() {
        driver.post(EngineAssembly.startEvent(store));
        Network network = config.transport()
                .open(
                        new NetworkContext(
                                store.chainId,
                                PROTOCOL_VERSION,
                                config.nodeKey(),
                                permissioning::admits,
                                permissioning::isOfValidator,
                                permissioning::isListed,
                                store.runtime),
                        handlers.router);
        opened.add(0, network); // close the network first, as in a normal shutdown
        peers.connect(network);
        handlers.router.onNetworkOpen();
        store.lifecycle.started();
        sync.repairer.backfill();
    }

    private void startMaintenance(NodeParts parts) {
        parts.scheduleMaintenance();
        pruning.start();
        if (config.genesis().staking().isPresent() && !config.validatorKeys().isEmpty()) {
            maintainStake();
        }
    }

    private void maintainStake() {
        StakingCallSender sender = new StakingCallSender(
                new StakingCallPlanner(context.self, handlers.evidence::config),
                config.validatorKeys(),
                store.chain,
                store.clock,
                pool.admission,
                driver::status,
                handlers.evidence::all,
                handlers.health::setStakeFindings);
        StakingMaintenanceTask.start(
                store.runtime, store.lifecycle::isAlive, handlers.health.taskWarnings(), sender::sendNext);
    }

    private static void undo(List<AutoCloseable> opened, Throwable cause) {
        List.copyOf(opened).forEach(part -> {
            try {
                part.close();
            } catch (Exception e) {
                cause.addSuppressed(e);
            }
        });
    }
}
