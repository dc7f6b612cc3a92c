package org.tallystick.spi.consensus;

import java.util.List;
import java.util.Set;
import org.tallystick.model.Parameters;
import org.tallystick.model.ValidatorSet;
import org.tallystick.support.Experimental;

/**
 * A pluggable consensus engine. Constructors must have no side effects; one instance may serve several nodes. See
 * {@code ledger-core/docs/extend/writing-an-engine.md}.
 */
public interface ConsensusEngine {
    /** Returns the name by which a genesis selects this engine, such as {@code bft}. */
    String name();

    /**
     * Validates a validator set and parameters; accepts all by default.
     *
     * <p>Called from any thread, before a node opens and for governance proposals. The result then affects transaction
     * outcomes, so it must depend only on the arguments and be the same in every version.
     *
     * @throws IllegalArgumentException describing the problem and the remedy
     */
    default void require(ValidatorSet validators, Parameters parameters) {}

    /**
     * Returns the faults that the engine tolerates; by default, Byzantine validators with less than a third of the power. With
     * another model, a node does not open if the engine {@linkplain #supportsReconfiguration supports reconfiguration} or the
     * validators have unequal powers.
     */
    @Experimental
    default FaultModel faultModel() {
        return FaultModel.BYZANTINE_THIRD;
    }

    /**
     * Returns how many voting validators are needed for progress in the worst case; used for health checks. With
     * {@linkplain ValidatorSet#hasPowers weighted voting}, fewer suffice if they hold a
     * {@linkplain ValidatorSet#quorum quorum}.
     */
    default int requiredOnline(ValidatorSet validators) {
        return validators.hasPowers()
                ? validators.sufficientCount()
                : faultModel().quorum(validators.size());
    }

    /**
     * Returns the average block interval under load, in milliseconds. The default, 0, means no fixed interval. A node queues a
     * few blocks' worth of transactions before rejecting more as {@code BUSY}. Stateless.
     */
    default int blockIntervalMillis(Parameters parameters) {
        return 0;
    }

    /** Verifies certificates without a running protocol, for synchronization and light clients. Stateless. */
    FinalityVerifier finalityVerifier(Parameters parameters);

    /** Returns the engine's header validation rule, applied in addition to the ledger's; none by default. Stateless. */
    @Experimental
    default HeaderRule headerRule(Parameters parameters) {
        return HeaderRule.NONE;
    }

    /**
     * Whether the engine supports validator and parameter changes. If so, it must follow {@link EpochInfo}: pad an ending epoch
     * with empty blocks, then switch to the configuration announced by a final block. Required for ledgers with governors.
     * With staking, the engine must also authenticate each header's proposer, and let every validator lead within its
     * {@linkplain org.tallystick.model.ValidatorSet#turnInterval turn interval}.
     */
    default boolean supportsReconfiguration() {
        return false;
    }

    /**
     * Whether a certificate proves that an honest validator reproduced the block, even if the
     * {@linkplain ValidatorSet#maxFaulty tolerated voting power} is Byzantine; false by default. If so, a validator with another
     * result of application code rejoins from a snapshot instead of failing.
     */
    default boolean certifiesHonestExecution() {
        return false;
    }

    /** Whether the protocol handles {@link EngineEvent.ReadBarrier}; false by default, and a node then refuses read barriers. */
    @Experimental
    default boolean supportsReadBarrier() {
        return false;
    }

    /** Verifies evidence that {@link Effect.ReportEquivocation} reported on any node; by default rejects all. Stateless. */
    @Experimental
    default EvidenceVerifier evidenceVerifier() {
        return EvidenceVerifier.NONE;
    }

    /** Returns the policies that the engine uses; none by default. An engine with policies must override {@link #without}. */
    @Experimental
    default Set<EnginePolicy> policies() {
        return Set.of();
    }

    /**
     * Returns this engine with some policies switched off, for experiments; policies that it does not use are ignored. This
     * instance does not change. All validators of a ledger should use the same policies, or they may be slow.
     */
    @Experimental
    default ConsensusEngine without(Set<EnginePolicy> policies) {
        return this;
    }

    /**
     * Returns how the engine differs from its paper, apart from its {@link #policies}; nothing by default. Each entry is a few
     * sentences of plain text, which the report of a comparison lists.
     */
    @Experimental
    default List<String> deviations() {
        return List.of();
    }

    /** Returns the hooks for test tools; none by default. Stateless. */
    @Experimental
    default EngineInspector inspector() {
        return EngineInspector.NONE;
    }

    /** A new protocol instance for one node. It does nothing until it handles {@link EngineEvent.Start}. */
    @Experimental
    ConsensusProtocol create(EngineContext context);
}
