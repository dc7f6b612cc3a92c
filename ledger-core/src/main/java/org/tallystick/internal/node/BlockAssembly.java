package org.tallystick.internal.node;

import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.node.block.BlockBuilder;
import org.tallystick.internal.node.block.BlockCommitter;
import org.tallystick.internal.node.block.BlockProcessor;
import org.tallystick.internal.node.block.BlockSizeLimit;
import org.tallystick.internal.node.block.BlockValidator;
import org.tallystick.internal.node.block.CallQuarantine;
import org.tallystick.internal.node.block.DisputeResolver;
import org.tallystick.internal.node.block.ExecutionFailureHandler;
import org.tallystick.internal.node.block.ParallelSignatureVerifier;
import org.tallystick.internal.node.block.RejoinPolicy;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.engine.ConsensusDriver;
import org.tallystick.internal.node.lifecycle.LedgerThread;
import org.tallystick.internal.node.peers.PeerNetwork;
import org.tallystick.model.NodeId;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.transport.MessageKind;

/** Builds the components that propose, execute and commit blocks, and enforces the operator's checkpoint. */
final class BlockAssembly {
    final LedgerThread ledgerThread;
    final BlockProcessor processor;
    final BlockCommitter committer;

    BlockAssembly(
            LedgerContext context,
            StoreAssembly store,
            ConsensusDriver driver,
            PeerNetwork peers,
            MempoolAssembly pool,
            ForwardReferences forward) {
        NodeConfig config = context.config;
        NodeRuntime runtime = store.runtime;
        FinalChain chain = store.chain;
        ledgerThread = new LedgerThread(runtime.serial("ledger"), runtime.serial("writer"), store.lifecycle);
        DisputeResolver disputes = newDisputeResolver(context, store, driver, peers, pool);
        RejoinPolicy rejoinPolicy = new NodeRejoinPolicy(context, store.divergences, forward);
        processor = new BlockProcessor(
                store.clock,
                ledgerThread,
                store.lifecycle,
                store.tree,
                pool.mempool,
                new BlockValidator(store.chainId, store.contracts, pool.validator, pool.watchdog),
                new ParallelSignatureVerifier(runtime.parallel(), runtime.parallelism()),
                new BlockBuilder(
                        store.chainId,
                        store.contracts,
                        pool.mempool,
                        pool.scheduler,
                        disputes,
                        pool.watchdog,
                        context.self,
                        config.validatorKeys().stream().map(Signer::publicKey).collect(Collectors.toSet()),
                        runtime::nanoTime,
                        config.engine()::blockIntervalMillis,
                        new BlockSizeLimit()),
                config.engine()::headerRule,
                config.engine().headerRule(config.genesis().parameters()).certificatesAttestExecution(),
                new ExecutionFailureHandler(
                        store.clock, ledgerThread, store.lifecycle, disputes, pool.watchdog, rejoinPolicy),
                context.meters.execution);
        committer = new BlockCommitter(
                chain, store.tree, pool.coordinator, pool.loadShedder, driver::post, context.meters.sync);
        committer.addListener(step -> store.watermarkTracker.onFinalized(step.last()));
        committer.addListener(step -> store.clock.onFinalized(step.last().header()));
        enforceCheckpoint(context, store);
    }

    private static DisputeResolver newDisputeResolver(
            LedgerContext context,
            StoreAssembly store,
            ConsensusDriver driver,
            PeerNetwork peers,
            MempoolAssembly pool) {
        BiConsumer<NodeId, byte[]> sender = (peer, message) -> peers.send(peer, MessageKind.CONSENSUS, message);
        Consumer<byte[]> broadcast = message -> peers.peers().forEach(peer -> sender.accept(peer.id(), message));
        CallQuarantine quarantine = new CallQuarantine(
                store.chainId,
                context.config.nodeKey(),
                pool.coordinator::exclude,
                broadcast,
                store.runtime::nanoTime,
                context.meters.quarantined);
        return new DisputeResolver(
                context.self,
                store.chain::head,
                quarantine,
                sender,
                driver::post,
                context.config.engine()::requiredOnline,
                store.runtime::nanoTime);
    }

    private void enforceCheckpoint(LedgerContext context, StoreAssembly store) {
        NodeConfig config = context.config;
        config.syncLimits().checkpoint().ifPresent(checkpoint -> {
            CheckpointGuard guard = new CheckpointGuard(checkpoint, store.lifecycle);
            guard.requireConsistent(config.genesis(), store.chain, config.engine());
            committer.addListener(step -> guard.finalized(step.blocks()));
        });
        CheckpointGuard.requireRecent(
                config.syncLimits(), store.chain.head(), context.self, store.runtime.wallClockMillis());
    }
}
