package org.tallystick.internal.node;

import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.node.engine.CompactSender;
import org.tallystick.internal.node.engine.ConsensusDriver;
import org.tallystick.internal.node.engine.EvidencePool;
import org.tallystick.internal.node.engine.ForkDetector;
import org.tallystick.internal.node.health.HealthMonitor;
import org.tallystick.internal.node.health.ReportExchange;
import org.tallystick.internal.node.peers.PeerNetwork;
import org.tallystick.model.NodeId;

/** Builds the router of peer messages, and its remaining handlers: evidence, forks, compact blocks and health. */
final class PeerAssembly {
    final EvidencePool evidence;
    final ForkDetector forkDetector;
    final CompactSender compactor;
    final HealthMonitor health;
    final PeerMessageRouter router;

    PeerAssembly(
            LedgerContext context,
            StoreAssembly store,
            ConsensusDriver driver,
            PeerNetwork peers,
            MempoolAssembly pool,
            BlockAssembly blocks,
            SyncAssembly sync,
            ForwardReferences forward) {
        NodeConfig config = context.config;
        evidence = new EvidencePool(
                config.genesis(),
                store.chain,
                store.ledgerStore,
                config.engine().evidenceVerifier(),
                config.verifier(),
                peers,
                store.lifecycle,
                store.runtime);
        forkDetector = new ForkDetector(
                config.genesis(),
                store.chain,
                store.ledgerStore,
                config.engine()::finalityVerifier,
                config.verifier(),
                peers,
                evidence);
        forward.bind(forkDetector);
        compactor = new CompactSender(
                pool.mempool,
                block -> store.tree.find(block).map(BlockState::transactions),
                store.clock::monotonicMillis,
                peers,
                node -> isValidator(store, context.self) && isValidator(store, node));
        health = newHealthMonitor(context, store, driver, peers, pool, blocks, sync);
        forward.bind(health);
        router = new PeerMessageRouter(
                store.lifecycle,
                store.chain,
                store.tree,
                pool.mempool,
                driver,
                pool.gossip,
                pool.reannouncer,
                sync.synchronizer,
                sync.server,
                sync.fetcher,
                peers,
                evidence,
                forkDetector,
                health,
                blocks.processor.disputes(),
                compactor,
                context.attachments::onMessage,
                context.attachments::onDisconnected,
                store.runtime,
                context.self);
        forward.bind(router);
    }

    private HealthMonitor newHealthMonitor(
            LedgerContext context,
            StoreAssembly store,
            ConsensusDriver driver,
            PeerNetwork peers,
            MempoolAssembly pool,
            BlockAssembly blocks,
            SyncAssembly sync) {
        return new HealthMonitor(
                store.lifecycle,
                context.self,
                context.config.engine(),
                driver,
                store.watermarkTracker,
                store.chain,
                sync.synchronizer,
                blocks.processor,
                store.clock,
                peers,
                context.knownCorruption,
                context.recoveries,
                forkDetector,
                new ReleaseWatch(
                        store.contracts,
                        store.chain,
                        store.clock,
                        context.config.validatorKeys(),
                        pool.admission,
                        store.runtime.callbacks("releases")),
                new ReportExchange(context.self, peers, store.runtime::wallClockMillis, store.clock::monotonicMillis));
    }

    private static boolean isValidator(StoreAssembly store, NodeId node) {
        return store.activeConfig().validators().indexOf(node).isPresent();
    }
}
