package org.tallystick.internal.sync;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.tallystick.model.NodeId;
import org.tallystick.model.ValidatorSet;

/**
 * The voting power behind each height that peers claim. A node reads it after every status of every peer, so it is kept up
 * to date instead of computed from all claims. Peers that are no validators count for nothing. For one thread.
 */
final class PowerByHeight {
    private final ValidatorSet validators;
    private final long mayLie;
    private final NavigableMap<Long, Long> powers = new TreeMap<>(); // at most one entry for each validator

    PowerByHeight(ValidatorSet validators) {
        this.validators = validators;
        this.mayLie = validators.totalPower() / 3; // with more power than this, at least one is honest
    }

    /** Whether it weighs by these validators. */
    @SuppressWarnings("ReferenceEquality") // an equal set that is another object is only weighed once more
    boolean isOf(ValidatorSet others) {
        return validators == others;
    }

    /** Counts a peer's claim. A peer has one claim at a time. */
    void add(NodeId peer, long height) {
        validators.indexOf(peer).ifPresent(index -> change(height, validators.power(index)));
    }

    /** Takes back a claim that was added. */
    void remove(NodeId peer, long height) {
        validators.indexOf(peer).ifPresent(index -> change(height, -validators.power(index)));
    }

    private void change(long height, long power) {
        if (powers.merge(height, power, Long::sum) == 0) {
            powers.remove(height);
        }
    }

    /** The greatest height that more power claims to have reached than may lie; 0 when there is none. */
    long beyondLies() {
        long reached = 0;
        for (Map.Entry<Long, Long> claim : powers.descendingMap().entrySet()) {
            reached += claim.getValue();
            if (reached > mayLie) {
                return claim.getKey();
            }
        }
        return 0;
    }
}
