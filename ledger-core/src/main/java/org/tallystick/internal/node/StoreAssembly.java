package org.tallystick.internal.node;

import java.util.List;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.internal.execution.ContractResolver;
import org.tallystick.internal.node.chain.Backup;
import org.tallystick.internal.node.chain.BlockTree;
import org.tallystick.internal.node.chain.DivergenceStore;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.chain.SnapshotStagingArea;
import org.tallystick.internal.node.lifecycle.LedgerClock;
import org.tallystick.internal.node.lifecycle.NodeLifecycle;
import org.tallystick.internal.node.sync.SyncLimits;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.storage.LedgerStore;

/** Opens a node's runtime, its store and the chain in it. All other assemblies build on these. */
final class StoreAssembly {
    final Hash chainId;
    final NodeLifecycle lifecycle;
    final NodeRuntime runtime;
    final LedgerStore ledgerStore;
    final WatermarkTracker watermarkTracker;
    final FinalChain chain;
    final DivergenceStore divergences;
    final ContractResolver contracts;
    final LedgerClock clock;

    /** Whether the node first asks its peers for a snapshot, which may spare it a contract version that it lacks. */
    final boolean seeksVersions;

    final SyncLimits syncLimits;
    final BlockTree tree;

    /** @param opened receives each resource as soon as it is open, in the order in which a failed start closes them */
    StoreAssembly(LedgerContext context, List<AutoCloseable> opened) {
        NodeConfig config = context.config;
        chainId = GenesisCodec.chainId(config.genesis());
        config.check(context.self);
        lifecycle = new NodeLifecycle(context.self.shortHex());
        runtime = config.runtime()
                .create(NodeFactory.threadPrefix(context.self), (thread, thrown) -> lifecycle.fail(thrown));
        opened.add(runtime); // closed first, so that its tasks never see a closed store
        ledgerStore = config.storage().open(chainId, FinalChain.SCHEMA_VERSION);
        opened.add(ledgerStore);
        watermarkTracker = new WatermarkTracker(
                config.validatorKeys().isEmpty() ? WatermarkConfig.inMemory() : config.watermarks(),
                chainId,
                context.self,
                runtime.random());
        Backup.discardForeignKeyHistory(ledgerStore, context.self.key());
        chain = FinalChain.open(
                ledgerStore,
                config.genesis(),
                context.retention,
                runtime.parallel(),
                runtime.random().nextInt(),
                context.recent.isEnabled());
        divergences = new DivergenceStore(ledgerStore);

        contracts = context.code.load(ledgerStore, chain.head(), runtime);
        opened.add(contracts);
        clock = new LedgerClock(runtime, () -> chain.head().header().timestamp());
        chain.limitAgeBy(clock::settledTime);
        boolean lacksVersion = contracts.missingAfter(chain.head()).isPresent();
        seeksVersions = context.code
                .snapshotFallback()
                .shouldTryOnOpen(
                        new SnapshotStagingArea(ledgerStore)
                                .isJoining(chain.head().height()),
                        lacksVersion,
                        chain.head().height(),
                        clock.now());
        syncLimits = seeksVersions ? config.syncLimits().lackingVersion() : config.syncLimits();
        tree = new BlockTree(chain);
    }

    /** Returns the configuration after the last final block. */
    LedgerConfig activeConfig() {
        return chain.head().epochInfo().config();
    }
}
