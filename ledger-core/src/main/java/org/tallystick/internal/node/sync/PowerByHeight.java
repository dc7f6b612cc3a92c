package org.tallystick.internal.node.sync;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.tallystick.model.NodeId;
import org.tallystick.model.ValidatorSet;

/**
 * The voting power behind each claimed height. It is read after every peer status, so it is maintained incrementally.
 * Non-validators have no weight. Not thread-safe.
 */
final class PowerByHeight {
    private final ValidatorSet validators;
    private final long maxByzantinePower;
    private final NavigableMap<Long, Long> powers = new TreeMap<>(); // at most one entry for each validator

    PowerByHeight(ValidatorSet validators) {
        this.validators = validators;
        this.maxByzantinePower = validators.totalPower() / 3; // any set with more power includes an honest validator
    }

    /** Returns whether it uses the given validator set. */
    @SuppressWarnings("ReferenceEquality") // an equal but distinct set only causes a recomputation
    boolean isOf(ValidatorSet others) {
        return validators == others;
    }

    /** Records a peer's claimed height. Each peer has one claim at a time. */
    void add(NodeId peer, long height) {
        validators.indexOf(peer).ifPresent(index -> change(height, validators.power(index)));
    }

    /** Removes a previously added claim. */
    void remove(NodeId peer, long height) {
        validators.indexOf(peer).ifPresent(index -> change(height, -validators.power(index)));
    }

    private void change(long height, long power) {
        if (powers.merge(height, power, Long::sum) == 0) {
            powers.remove(height);
        }
    }

    /** Returns the greatest height claimed by more voting power than can be Byzantine; 0 if there is none. */
    long credibleHeight() {
        long reached = 0;
        for (Map.Entry<Long, Long> claim : powers.descendingMap().entrySet()) {
            reached += claim.getValue();
            if (reached > maxByzantinePower) {
                return claim.getKey();
            }
        }
        return 0;
    }
}
