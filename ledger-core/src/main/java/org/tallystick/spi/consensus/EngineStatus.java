package org.tallystick.spi.consensus;

import java.util.List;
import org.tallystick.support.Experimental;

/**
 * The state of a protocol.
 *
 * @param epoch the epoch
 * @param view the view, round or attempt
 * @param role what this node does in consensus
 * @param waiting whether a consensus decision is pending
 * @param silent names of validators whose message is awaited
 * @param detail a one-sentence description
 * @param finalHeight the greatest height of which the protocol holds a proof that it is final, whether the node has the
 *     block or not; 0 when it knows of none
 * @param votesNext whether this node would vote from the beginning of the next epoch, were it a validator then
 * @param canDeclareLoss whether this validator does not vote for lack of a record of its votes, and would after a {@linkplain
 *     org.tallystick.spi.storage.SigningWatermark#afterDeclaredLoss declared loss}. The detail is then the reason
 */
@Experimental
public record EngineStatus(
        long epoch,
        long view,
        Role role,
        boolean waiting,
        List<String> silent,
        String detail,
        long finalHeight,
        boolean votesNext,
        boolean canDeclareLoss) {
    /** The role of a node in consensus. */
    public enum Role {
        /** Follows without voting. */
        OBSERVER,
        /** Votes. */
        VALIDATOR,
        /** Does not vote until other validators have confirmed that its vote journal is complete. */
        CONFIRMING,
        /** Does not vote in this epoch, since its vote journal is lost or rolled back. */
        LOST_JOURNAL,
        /** Does not vote until it has caught up with its signing watermark, since its store is older. */
        BELOW_WATERMARK
    }

    /** Creates a status for a protocol that holds no proofs for missing blocks, and whose validators vote immediately. */
    public EngineStatus(long epoch, long view, Role role, boolean waiting, List<String> silent, String detail) {
        this(epoch, view, role, waiting, silent, detail, 0, true, role == Role.BELOW_WATERMARK);
    }

    public EngineStatus {
        silent = List.copyOf(silent);
    }
}
