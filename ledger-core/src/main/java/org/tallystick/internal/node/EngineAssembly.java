package org.tallystick.internal.node;

import java.time.Duration;
import java.util.List;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.node.block.ParallelSignatureVerifier;
import org.tallystick.internal.node.engine.BackgroundSigner;
import org.tallystick.internal.node.engine.ConsensusDriver;
import org.tallystick.internal.node.engine.DurableEffectQueue;
import org.tallystick.internal.node.engine.EffectHandler;
import org.tallystick.internal.node.engine.ReadBarriers;
import org.tallystick.internal.node.engine.RetryingSigner;
import org.tallystick.model.LedgerConfig;
import org.tallystick.spi.consensus.EngineContext;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Connects the consensus engine to the components that carry out its effects. These post events to the engine, so its driver is
 * built before them, by {@link #newDriver}.
 */
final class EngineAssembly {
    final ReadBarriers barriers;

    EngineAssembly(
            LedgerContext context,
            StoreAssembly store,
            ConsensusDriver driver,
            MempoolAssembly pool,
            BlockAssembly blocks,
            SyncAssembly sync,
            PeerAssembly handlers) {
        NodeConfig config = context.config;
        NodeRuntime runtime = store.runtime;
        barriers = new ReadBarriers(runtime, driver::post);
        EffectHandler effects = new EffectHandler(
                config.verifier(),
                handlers.compactor,
                driver,
                blocks.processor,
                blocks.committer,
                sync.synchronizer,
                pool.coordinator,
                pool.reannouncer,
                pool.broadcaster,
                new ParallelSignatureVerifier(runtime.serial("votes"), 1), // never behind transactions
                handlers.evidence,
                new BackgroundSigner(config.validatorKeys(), runtime.serial("signer")),
                barriers,
                runtime.parallel());
        driver.connect(
                new DurableEffectQueue(
                        store.ledgerStore.journal(),
                        store.watermarkTracker::raise,
                        runtime.serial("journal"),
                        effects::ordered,
                        store.lifecycle,
                        runtime::nanoTime),
                effects::immediate);
    }

    /** Creates the engine and its driver, which is not connected yet. */
    static ConsensusDriver newDriver(LedgerContext context, StoreAssembly store) {
        NodeConfig config = context.config;
        LedgerConfig activeConfig = store.activeConfig();
        List<Signer> keys = config.validatorKeys().stream()
                .<Signer>map(key -> new RetryingSigner(key, store.lifecycle))
                .toList();
        EngineContext engineContext = new EngineContext(
                store.chainId, activeConfig.validators(), activeConfig.parameters(), context.self, keys);
        long height = store.syncLimits.checkpointHeight();
        return new ConsensusDriver(
                new CheckpointConsensusFilter(config.engine().create(engineContext), height),
                store.runtime,
                store.lifecycle);
    }

    /** Returns the event that starts the engine at the head of the chain. */
    static EngineEvent.Start startEvent(StoreAssembly store) {
        BlockState head = store.chain.head();
        int randomBits = 35; // leaves 28 bits for the minute, which last for 500 years
        long minute = Duration.ofMillis(store.runtime.wallClockMillis()).toMinutes();
        long nonce = (minute << randomBits) | (store.runtime.random().nextLong() >>> (Long.SIZE - randomBits));
        return new EngineEvent.Start(
                head.header(),
                head.hash(),
                store.chain.reader().certificate(head.height()),
                store.ledgerStore.journal().replay(),
                0,
                head.epochInfo(),
                store.watermarkTracker.watermark(),
                nonce & Long.MAX_VALUE);
    }
}
