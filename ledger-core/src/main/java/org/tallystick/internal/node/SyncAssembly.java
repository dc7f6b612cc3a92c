package org.tallystick.internal.node;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.Consumer;
import org.tallystick.api.Health.Finding;
import org.tallystick.internal.node.block.CertifiedBlockImporter;
import org.tallystick.internal.node.block.GovernanceRecovery;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.chain.SnapshotStagingArea;
import org.tallystick.internal.node.engine.ConsensusDriver;
import org.tallystick.internal.node.peers.PeerNetwork;
import org.tallystick.internal.node.repair.BlockRepairTask;
import org.tallystick.internal.node.repair.PastCertificateVerifier;
import org.tallystick.internal.node.repair.StoreRepairer;
import org.tallystick.internal.node.sync.BlockFetcher;
import org.tallystick.internal.node.sync.BlockServer;
import org.tallystick.internal.node.sync.ChainSynchronizer;
import org.tallystick.model.NodeId;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.transport.MessageKind;

/** Builds the components that fetch final blocks from peers, repair the store with them, and serve them to peers. */
final class SyncAssembly {
    final GovernanceRecovery recovery;
    final ChainSynchronizer synchronizer;
    final BlockFetcher fetcher;
    final StoreRepairer repairer;
    final BlockServer server;

    SyncAssembly(
            LedgerContext context,
            StoreAssembly store,
            ConsensusDriver driver,
            PeerNetwork peers,
            BlockAssembly blocks,
            ForwardReferences forward) {
        NodeConfig config = context.config;
        NodeRuntime runtime = store.runtime;
        FinalChain chain = store.chain;
        ChainSynchronizer.Sender sender = new PeerSender(peers, forward);
        LongAccumulator known = new LongAccumulator(Math::max, store.syncLimits.checkpointHeight()); // of final blocks
        recovery = new GovernanceRecovery(
                config.genesis(),
                chain,
                store.tree,
                config.verifier(),
                blocks.processor,
                blocks.committer,
                config.engine(),
                store.clock,
                () -> Math.max(known.get(), driver.status().finalHeight()),
                store.syncLimits.checkpointHeight(),
                context.recoveries);
        Consumer<Finding> forked = failure -> forward.onConflictingBlock(failure, store.lifecycle::fail);
        synchronizer = new ChainSynchronizer(new ChainSynchronizer.Dependencies(
                runtime,
                chain,
                store::activeConfig,
                config.engine()::finalityVerifier,
                config.verifier(),
                new CertifiedBlockImporter(
                        chain, forked, blocks.processor, blocks.ledgerThread, blocks.committer, recovery),
                sender,
                new SnapshotStagingArea(store.ledgerStore),
                known,
                store.clock::observe,
                store.syncLimits,
                context.recoveries));
        forward.bind(synchronizer);

        Executor thread = runtime.serial("repair");
        fetcher = new BlockFetcher(runtime, thread, sender);
        repairer = newRepairer(context, store, blocks, thread);
        chain.onCorruption(repairer::repairBlock);
        fetcher.onNewPeer(repairer::backfill);
        server = new BlockServer(
                runtime,
                chain,
                (peer, response) -> peers.send(peer, MessageKind.SYNC_RESPONSE, response),
                peers::penalize,
                repairer::onCorruptPeerRead);
    }

    private StoreRepairer newRepairer(
            LedgerContext context, StoreAssembly store, BlockAssembly blocks, Executor thread) {
        NodeConfig config = context.config;
        return new StoreRepairer(
                store.runtime,
                store.lifecycle,
                new BlockRepairTask.Dependencies(
                        store.chain,
                        store.chain.records(new PastCertificateVerifier(
                                config.genesis(), store.chain, config.engine()::finalityVerifier, config.verifier())),
                        fetcher,
                        thread,
                        blocks.processor::onLedgerThread),
                () -> config.storage().openQuarantined(store.chainId, FinalChain.SCHEMA_VERSION),
                context.knownCorruption,
                config.genesis().validators().size() < 2);
    }

    private record PeerSender(PeerNetwork peers, ForwardReferences forward) implements ChainSynchronizer.Sender {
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
            return forward.isBlockArriving();
        }
    }
}
