package org.tallystick.testkit.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.tallystick.api.Ledger;
import org.tallystick.api.Retention;
import org.tallystick.contract.Contract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.staking.StakingContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.internal.execution.BuiltInContracts;
import org.tallystick.internal.node.NodeConfig;
import org.tallystick.internal.node.WatermarkConfig;
import org.tallystick.internal.node.mempool.MempoolLimits;
import org.tallystick.internal.node.sync.SyncLimits;
import org.tallystick.spi.attachments.CustodianSetup;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.testkit.UncheckedContract;
import org.tallystick.testkit.node.SoloLedger;
import org.tallystick.testkit.sim.byzantine.ByzantineBehaviour;

/** The production node with a consensus engine. */
public final class LedgerNodes implements SimNodes {
    private static final TokenContract TOKENS = new TokenContract();

    private static final long STALL_NANOS = 3_600_000_000_000L;

    private final SimEngine engine;
    private final GovernanceContract governance;
    private final IntFunction<Contract<?>> tokens;
    private final Function<Parts, SyncLimits> syncLimits;
    private Contract<?> staking; // guarded by this

    /** Creates nodes with an engine's {@linkplain SimEngine#of default adapter}. */
    public LedgerNodes(ConsensusEngine engine) {
        this(SimEngine.of(engine));
    }

    /** Creates nodes with an engine, or with a Byzantine variant where the cluster specifies one. */
    public LedgerNodes(SimEngine engine) {
        this(engine, machine -> TOKENS);
    }

    /** Creates nodes whose token contract is chosen by machine number. */
    public LedgerNodes(SimEngine engine, IntFunction<Contract<?>> tokens) {
        this(engine, tokens, LedgerNodes::strictSyncLimits);
    }

    private LedgerNodes(SimEngine engine, IntFunction<Contract<?>> tokens, Function<Parts, SyncLimits> syncLimits) {
        this.syncLimits = syncLimits;
        this.engine = engine;
        this.tokens = tokens;
        this.governance =
                new GovernanceContract(config -> engine.engine().require(config.validators(), config.parameters()));
    }

    /** Returns nodes with the production sync settings, and the given value of {@code LedgerBuilder.autoRejoin}. */
    public LedgerNodes withAutoRejoin(boolean enabled) {
        return new LedgerNodes(
                engine, tokens, parts -> SyncLimits.of(parts.retention()).withAutoRejoin(enabled));
    }

    @Override
    public Ledger open(Parts parts) {
        return open(parts, Optional.empty());
    }

    /** Opens a node that may store attachments. */
    Ledger open(Parts parts, Optional<CustodianSetup> custodian) {
        CostDecorators charged = new CostDecorators(parts.runtime());
        List<Contract<?>> contracts =
                new ArrayList<>(List.of(charged.contract(tokens.apply(parts.machine())), governance));
        SimContracts.additional().stream()
                .filter(contract -> parts.genesis().lists(contract.id()))
                .forEach(contracts::add);
        if (parts.genesis().lists(UncheckedContract.ID)) {
            contracts.add(
                    new UncheckedContract(parts.machine(), () -> parts.runtime().compute(STALL_NANOS)));
        }
        if (parts.genesis().staking().isPresent()) {
            contracts.replaceAll(contract -> contract.id().equals(StakingContract.ID) ? staking() : contract);
        }
        return SoloLedger.open(
                new NodeConfig(
                        parts.genesis(),
                        parts.nodeKey(),
                        parts.voteKeys().stream().map(charged::signer).toList(),
                        parts.storage(),
                        parts.transport(),
                        engineOf(parts),
                        contracts,
                        charged.verifier(parts.crypto().verifier()),
                        SignatureProvider.PORTABLE,
                        MempoolLimits.DEFAULT,
                        syncLimits.apply(parts).with(parts.checkpoint()),
                        (name, uncaught) -> {
                            parts.runtime().setUncaught(uncaught);
                            return parts.runtime();
                        },
                        SimContracts.policy(
                                parts.consents(),
                                SimClient.accountId(SimOperators.lateGovernor(parts.crypto(), parts.genesis()))),
                        new WatermarkConfig(parts.watermarks(), parts.declaredLosses(), Optional.empty()),
                        /* heapBytes= */ Long.MAX_VALUE),
                parts.retention(),
                custodian);
    }

    /**
     * No node rejoins, so that every divergence is reported. An archive node without a checkpoint executes all blocks. Of the others
     * that keep all blocks, those with an even number have the default, and the rest ask for a snapshot.
     */
    private static SyncLimits strictSyncLimits(Parts parts) {
        Retention retention = parts.retention();
        if (retention.equals(Retention.ARCHIVE) && parts.checkpoint().isEmpty()) {
            return new SyncLimits(Long.MAX_VALUE).withAutoRejoin(false);
        }
        SyncLimits limits = executesAll(parts.machine(), retention)
                ? SyncLimits.of(retention)
                : new SyncLimits(Retention.MIN_BLOCKS);
        return limits.withAutoRejoin(false);
    }

    /** Returns whether a machine has the default sync settings of a node that keeps all blocks, or stricter ones. */
    public static boolean executesAll(int machine, Retention retention) {
        return retention.keepsAllBlocks() && machine % 2 == 0;
    }

    /** Cached, as creating it costs more than the rest of opening a node. */
    private synchronized Contract<?> staking() {
        if (staking == null) {
            staking = BuiltInContracts.stakingFor(engine.engine());
        }
        return staking;
    }

    @Override
    public long recoveryBound(SimCluster.Shape shape) {
        return engine.recoveryBound(shape);
    }

    @Override
    public long recoveryBound(SimCluster.Shape shape, int dead) {
        return engine.recoveryBound(shape, dead);
    }

    @Override
    public boolean isQuiescentWhenIdle() {
        return engine.isQuiescentWhenIdle();
    }

    private ConsensusEngine engineOf(Parts parts) {
        SimRuntime runtime = parts.runtime();
        if (parts.behaviour().isPresent()) {
            ByzantineBehaviour behaviour = engine.behaviour(parts.behaviour().get());
            return new WrappedEngine(
                    engine.twin(),
                    (protocol, context) -> behaviour.corrupt(protocol, context, parts.crypto(), runtime.random()));
        }
        ConsensusEngine plain = parts.honest() ? engine.engine() : engine.twin();
        if (parts.probe() == null) {
            return plain;
        }
        return new WrappedEngine(
                plain, (protocol, context) -> new ProbedProtocol(protocol, parts.machine(), runtime, parts.probe()));
    }
}
