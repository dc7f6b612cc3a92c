package org.tallystick.consensus.bft;

import java.util.Arrays;
import org.tallystick.model.ValidatorSet;

/**
 * Selects the leader of each view in an epoch (rule: Leaders). With equal powers the order is round-robin. Otherwise each
 * validator owns an arc of a circle proportional to its power, and each view advances a point by the golden ratio. Any run of
 * views is then distributed almost evenly, so leadership follows power closely and Byzantine validators cannot lead for long.
 * Immutable.
 */
final class LeaderSchedule {
    /** 2⁶⁴ divided by the golden ratio. */
    private static final long VIEW_STEP = 0x9E3779B97F4A7C15L;

    /** 2⁶⁴ (√2 − 1), made odd. View numbers restart in each epoch; this step prevents short epochs from having the same leaders. */
    private static final long EPOCH_STEP = 0x6A09E667F3BCC909L;

    /** How many views {@link #ledAfter} looks back. */
    private static final int MAX_LOOK_BACK = 4 * ValidatorSet.MAX_SIZE;

    private final long[] arcEnds;
    private final long origin;
    private final boolean rotates;

    LeaderSchedule(ValidatorSet validators) {
        arcEnds = validators.powers().stream().mapToLong(Long::longValue).toArray();
        rotates = Arrays.stream(arcEnds).allMatch(power -> power == validators.power(0));
        for (int i = 1; i < arcEnds.length; i++) {
            arcEnds[i] += arcEnds[i - 1];
        }
        origin = validators.epoch() * EPOCH_STEP;
    }

    /** The index of the validator that leads a view. */
    int leader(long view) {
        if (rotates) {
            return (int) (view % arcEnds.length);
        }
        long fraction = (origin + view * VIEW_STEP) >>> 1; // of the circle, in 63 bits; overflow drops full rotations
        long point = Math.multiplyHigh(fraction, 2 * arcEnds[arcEnds.length - 1]);
        int found = Arrays.binarySearch(arcEnds, point);
        return found >= 0 ? found + 1 : -found - 1;
    }

    /** Whether the leader of {@code view} also led a view between {@code earlier} and it. False beyond the look-back limit. */
    boolean ledAfter(long earlier, long view) {
        if (rotates) {
            return earlier < view - arcEnds.length;
        }
        int leader = leader(view);
        for (long between = view - 1; between > Math.max(earlier, view - MAX_LOOK_BACK); between--) {
            if (leader(between) == leader) {
                return true;
            }
        }
        return false;
    }
}
