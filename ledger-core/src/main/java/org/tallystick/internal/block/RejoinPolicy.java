package org.tallystick.internal.block;

import org.tallystick.api.Health.UnreproducedBlock;
import org.tallystick.model.ValidatorSet;

/** Lets a node adopt a quorum's result of application code instead of failing. Called on the ledger thread; never blocks. */
public interface RejoinPolicy {
    /** Returns whether this node may skip a block that these validators have certified. */
    boolean allowsRejoin(ValidatorSet validators);

    /** Starts snapshot sync to a final block or a later one. */
    void rejoin(UnreproducedBlock block);
}
