package org.tallystick.spi.consensus;

import org.tallystick.support.Experimental;

/**
 * The faults that a consensus engine tolerates: f of n validators, where n ≥ {@code ratio} · f + 1. Health checks, cluster tools
 * and simulations follow it. All counts may also be voting powers.
 *
 * @param ratio the number of validators needed for each tolerated fault, 2 to 16
 * @param isByzantine whether a faulty validator may behave arbitrarily; otherwise it may only crash, or lose messages
 */
@Experimental
public record FaultModel(int ratio, boolean isByzantine) {

    /** Fewer than a third of the validators may be Byzantine: n ≥ 3f + 1. */
    public static final FaultModel BYZANTINE_THIRD = new FaultModel(3, true);

    /** Fewer than a fifth of the validators may be Byzantine: n ≥ 5f + 1. */
    public static final FaultModel BYZANTINE_FIFTH = new FaultModel(5, true);

    /** Fewer than half of the validators may crash, and none is Byzantine: n ≥ 2f + 1. */
    public static final FaultModel CRASH_MINORITY = new FaultModel(2, false);

    private static final int MAX_RATIO = 16;

    /** Checks the ratio. */
    public FaultModel {
        if (ratio < 2 || ratio > MAX_RATIO) {
            throw new IllegalArgumentException("the ratio must be from 2 to " + MAX_RATIO + ", not " + ratio);
        }
    }

    /** Returns f, the number of faulty validators that a set of n ≥ 1 tolerates. */
    public int maxFaulty(int validators) {
        return (validators - 1) / ratio;
    }

    /** Returns f, the faulty voting power that a set with a total power of at least 1 tolerates. */
    public long maxFaulty(long totalPower) {
        return (totalPower - 1) / ratio;
    }

    /** Returns n − f, the number of validators that finalize a block. */
    public int quorum(int validators) {
        return validators - maxFaulty(validators);
    }

    /** Returns the voting power that finalizes a block: the total less the tolerated faulty power. */
    public long quorum(long totalPower) {
        return totalPower - maxFaulty(totalPower);
    }

    /** Returns the size of the smallest validator set that tolerates a number of faults. */
    public int minValidators(int faults) {
        return ratio * faults + 1;
    }

    /** Returns the default size of a test cluster: the smallest that tolerates one fault, and at least 4. */
    public int defaultClusterSize() {
        return Math.max(4, minValidators(1));
    }

    /** Returns the model as papers state it, such as {@code Byzantine, n ≥ 3f + 1}. */
    @Override
    public String toString() {
        return (isByzantine ? "Byzantine" : "crash") + ", n ≥ " + ratio + "f + 1";
    }
}
