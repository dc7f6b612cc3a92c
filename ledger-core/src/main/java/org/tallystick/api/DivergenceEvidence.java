package org.tallystick.api;

import java.util.List;
import java.util.Optional;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Hash;
import org.tallystick.model.Receipt;
import org.tallystick.support.Experimental;

/**
 * This node's own result of a final block that it {@linkplain Health.Cause#UNREPRODUCED_BLOCK could not reproduce}. Immutable.
 *
 * @param summary how the result differs, or the error that ended the execution
 * @param certified the block's header, with the roots that a quorum has certified
 * @param stateRoot the state root that this node computed; empty if its execution failed or timed out
 * @param receipts the receipts that this node computed, in block order. A transaction without a result has none. They are cut
 *     off once a node's unacknowledged evidence has 32 MiB.
 */
@Experimental
public record DivergenceEvidence(
        Summary summary, BlockHeader certified, Optional<Hash> stateRoot, List<Receipt> receipts) {
    /**
     * The divergence in words.
     *
     * @param height the block height
     * @param difference how the local execution differed
     * @param suspects names the transactions and contracts that may be the cause
     */
    public record Summary(long height, String difference, String suspects) {}

    /** Copies the list. */
    public DivergenceEvidence {
        receipts = List.copyOf(receipts);
    }

    /** Returns the block's height. */
    public long height() {
        return certified.height();
    }
}
