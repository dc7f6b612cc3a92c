package org.tallystick.api;

import org.tallystick.model.LedgerException;

/**
 * Ends a subscription that has seen a block which is not in this node's chain. That happens when a restore from a backup or a
 * recovery has lost final blocks. Discard what was derived from the events, and subscribe again from the start.
 */
public final class HistoryMismatchException extends LedgerException {
    private static final long serialVersionUID = 1L;

    /** For the height at which the node has another block. */
    public HistoryMismatchException(long height) {
        super("this node has another block " + height + " than the subscriber has seen; discard what was derived from"
                + " the lost blocks, and subscribe again from the start");
    }
}
