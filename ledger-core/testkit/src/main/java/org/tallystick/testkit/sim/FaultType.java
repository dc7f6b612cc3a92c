package org.tallystick.testkit.sim;

import java.util.SplittableRandom;
import java.util.function.DoubleFunction;

/**
 * An entry in the fault catalogue.
 *
 * @param name the fault's name
 * @param scope what one injection affects
 * @param costsVotes whether an affected validator may be unable to vote again, and so counts towards f
 * @param defaultValue the default parameter; 0 for a fault without one
 * @param min the minimum parameter
 * @param max the maximum parameter
 * @param factory creates the fault
 */
public record FaultType(
        String name,
        Scope scope,
        boolean costsVotes,
        double defaultValue,
        double min,
        double max,
        DoubleFunction<Fault> factory) {
    /** What one injection affects. */
    public enum Scope {
        /** One machine. */
        MACHINE,
        /** The clock of one machine; protocols tolerate at most f wrong clocks at a time. */
        CLOCK,
        /** The entire cluster. */
        CLUSTER,
        /** The validator set: a reconfiguration that runs concurrently with faults. */
        VALIDATORS,
        /** Contracts, protocol, members or keys: also a reconfiguration, not a fault. */
        RULES,
        /** A call that the contract checker should have prevented. */
        CALLS,
        /** A node that has to catch up with the chain, or a peer that misleads it. */
        SYNC;

        /** Whether it affects only the machines or the network below the nodes. */
        public boolean isInfrastructure() {
            return !needsGovernance() && this != CALLS && this != SYNC;
        }

        /** Whether it needs governors. */
        public boolean needsGovernance() {
            return this == VALIDATORS || this == RULES;
        }
    }

    /** Whether the fault has a parameter. */
    public boolean hasValue() {
        return defaultValue != 0;
    }

    /** Returns the fault with its default parameter. */
    public Fault createDefault() {
        return factory.apply(defaultValue);
    }

    /** Returns the fault with a random parameter in range, biased towards small values. */
    public Fault draw(SplittableRandom random) {
        double draw = random.nextDouble();
        return factory.apply(round(min + (max - min) * draw * draw));
    }

    /** Rounds to three decimal places, so that the value survives formatting. */
    private static double round(double value) {
        return Math.round(value * 1000) / 1000.0;
    }
}
