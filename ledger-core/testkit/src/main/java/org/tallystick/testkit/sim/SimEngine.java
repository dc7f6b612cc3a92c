package org.tallystick.testkit.sim;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.consensus.FaultModel;
import org.tallystick.testkit.sim.byzantine.ByzantineBehaviour;
import org.tallystick.testkit.sim.byzantine.KeyOnly;
import org.tallystick.testkit.sim.byzantine.Lying;
import org.tallystick.testkit.sim.byzantine.Silent;
import org.tallystick.testkit.sim.byzantine.Withholding;

/** Adapts a consensus engine to the simulator: the production class, its Byzantine variants, and its fault model. */
public interface SimEngine {
    /**
     * Adapts any engine, following its {@linkplain ConsensusEngine#faultModel fault model}.
     *
     * <ul>
     *   <li>A crash-fault engine gets no twins, no Byzantine behaviour but silence, no wrong clock, and no fault that loses votes.
     *   <li>Nondeterministic and slow calls need {@link ConsensusEngine#certifiesHonestExecution}.
     *   <li>Governance changes need {@link ConsensusEngine#supportsReconfiguration}.
     *   <li>Once all faults are healed, a block must follow within 3 (f + 1) maximum view timeouts.
     * </ul>
     */
    static SimEngine of(ConsensusEngine engine) {
        return new DefaultSimEngine(engine);
    }

    /** The engine's name in the genesis. */
    String name();

    /** The production engine. */
    ConsensusEngine engine();

    /** The engine for twins, which share their keys with another machine; it must not detect the duplicate. */
    ConsensusEngine twin();

    /** Returns the engine-specific settings. */
    default Bytes settings() {
        return Bytes.EMPTY;
    }

    /**
     * Returns the settings for a measurement; by default, {@link #settings()}.
     *
     * @param maxDelayNanos the longest one-way delay between two validators
     */
    default Bytes settingsFor(int validators, long maxDelayNanos) {
        return settings();
    }

    /** Returns the settings for random scenarios, in which faulty validators must have a negligible probability of success. */
    default Bytes settingsUnderFaults() {
        return settings();
    }

    /** The Byzantine behaviours available for this engine's validators. */
    default List<ByzantineBehaviour> byzantine() {
        return List.of(new Silent(), new Withholding(), new Lying());
    }

    /**
     * Returns the Byzantine behaviour with the given name: one of {@link #byzantine}, or {@link KeyOnly}.
     *
     * @throws IllegalArgumentException if the name is unknown; the message lists the valid names
     */
    default ByzantineBehaviour behaviour(String name) {
        return Stream.concat(byzantine().stream(), Stream.of(new KeyOnly()))
                .filter(behaviour -> behaviour.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no Byzantine behaviour \"" + name
                        + "\"; known are "
                        + byzantine().stream().map(ByzantineBehaviour::name).toList()));
    }

    /** Whether the engine guarantees fork accountability; see {@link #forensics}. */
    default boolean isAccountable() {
        return false;
    }

    /** Returns the analyser that attributes a fork to genesis validators, if the engine guarantees accountability. */
    default Optional<SimForensics> forensics(Genesis genesis, SignatureVerifier signatures) {
        return Optional.empty();
    }

    /**
     * Whether the engine claims to tolerate a fault type; random scenarios omit the others. An engine opts in to
     * {@link FaultType.Scope#SYNC} faults, which need snapshot sync.
     */
    default boolean tolerates(FaultType fault) {
        return fault.scope() != FaultType.Scope.SYNC
                && (!fault.scope().needsGovernance() || engine().supportsReconfiguration());
    }

    /** Whether the engine tolerates a kind of change or faulty call also while some validators are Byzantine. */
    default boolean toleratesBesideByzantine(FaultType fault) {
        return true;
    }

    /** Clamps a tolerated fault to the engine's network assumptions. */
    default SimFault clamp(SimFault drawn) {
        return drawn;
    }

    /** Whether a run's faults must be confined to one set of validators, within the fault threshold. */
    default boolean requiresConfinedFaults() {
        return false;
    }

    /** Whether the engine claims to tolerate twins: two machines with one validator's keys. */
    default boolean toleratesTwins() {
        return true;
    }

    /** Returns the network for random scenarios; the engine may require a faster one than was drawn. */
    default SimProfile network(SimLatency drawn) {
        return drawn;
    }

    /** Returns the protocol's bound on the time from healing all faults to the next block, in ns. */
    default long recoveryBound(SimCluster.Shape shape) {
        return (maxFaulty(shape.validators()) + 1L) * shape.parameters().maxViewTimeoutMs() * 1_000_000;
    }

    /** Returns the recovery bound for a known number of crashed or otherwise faulty validators. */
    default long recoveryBound(SimCluster.Shape shape, int dead) {
        return recoveryBound(shape);
    }

    /** Whether the engine claims to resume after a total network outage of any length. */
    default boolean toleratesOutages() {
        return false;
    }

    /** Whether an idle ledger writes and sends nothing. */
    default boolean isQuiescentWhenIdle() {
        return true;
    }

    /** Returns the number of faulty validators that a set of this size tolerates. */
    default int maxFaulty(int validators) {
        return engine().faultModel().maxFaulty(validators);
    }

    /** Returns the validator counts from which random scenarios draw: mostly the smallest for f = 1, sometimes f = 2. */
    default List<Integer> clusterSizes() {
        FaultModel model = engine().faultModel();
        int smallest = model.minValidators(1);
        return List.of(smallest, smallest, smallest, smallest + 1, model.minValidators(2));
    }
}
