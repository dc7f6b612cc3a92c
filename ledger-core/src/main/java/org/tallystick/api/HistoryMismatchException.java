package org.tallystick.api;

import org.tallystick.model.LedgerException;

/**
 * Terminates a subscription that has processed a block which is not in this node's chain. This happens when a restore from
 * backup or a recovery has lost final blocks. Discard the data derived from the events, and resubscribe from the start.
 * A {@link HistoryQuery} with a cursor from a lost block fails in the same way.
 */
public final class HistoryMismatchException extends LedgerException {
    private static final long serialVersionUID = 1L;

    /** Creates the exception for the height at which the node has a different block. */
    public HistoryMismatchException(long height) {
        super("history mismatch: block " + height
                + " on this node differs from the one the subscriber has seen; discard the data derived from"
                + " the lost blocks, and subscribe again from the start");
    }

    /** Creates the exception with the cause and its remedy. */
    public HistoryMismatchException(String message) {
        super(message);
    }
}
