package org.tallystick.internal.node.block;

import java.util.BitSet;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.ValidatorSet;

/** The validators that cannot reproduce one block. It is retained longer than the block's results. Not thread-safe. */
final class RejectionTally {
    final BlockHeader header;
    final ValidatorSet validators;
    final boolean isRejectedHere;

    /** Whether the reports have located a transaction whose results differ. */
    boolean hasSuspects;

    private final BitSet rejecters = new BitSet();

    RejectionTally(BlockHeader header, ValidatorSet validators, boolean isRejectedHere) {
        this.header = header;
        this.validators = validators;
        this.isRejectedHere = isRejectedHere;
    }

    void add(int validator) {
        rejecters.set(validator);
    }

    long power() {
        return validators.powerOf(rejecters::get);
    }
}
