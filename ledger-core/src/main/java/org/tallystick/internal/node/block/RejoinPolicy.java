package org.tallystick.internal.node.block;

import java.time.Duration;
import java.util.Optional;
import org.tallystick.api.DivergenceEvidence;
import org.tallystick.model.ValidatorSet;

/**
 * Lets a node adopt a quorum's result of application code instead of failing. Called on the ledger thread.
 *
 * <p>It applies only to a validator whose execution of the block reached an application contract, under an engine that
 * certifies honest execution. Missing consent, a missing version, an exhausted heap and a fork never cause a rejoin.
 */
public interface RejoinPolicy {
    /** Returns whether this node may skip a block that these validators have certified. */
    boolean allowsRejoin(ValidatorSet validators);

    /** Returns whether the operator's checkpoint is ahead. It vouches for every result before it, so any block may be skipped. */
    default boolean isBelowCheckpoint() {
        return false;
    }

    /**
     * Persists this node's result of a final block, and then starts snapshot sync to that block or a later one.
     *
     * @param retryAfter when to import the block again if no peer offers a snapshot; empty for never
     */
    void rejoin(DivergenceEvidence evidence, Optional<Duration> retryAfter);

    /** Withdraws the warning about a block, if any, because a later attempt has reproduced it. */
    void onReproduced(long height);
}
