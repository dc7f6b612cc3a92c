package org.tallystick.api;

import org.tallystick.model.LedgerException;

/**
 * A subscription has processed a block that is not in this node's chain, because a restore or a recovery has lost final
 * blocks. A {@link HistoryQuery} with a cursor from a lost block fails in the same way, and so does a position token.
 *
 * <p>Retry: no.
 *
 * <p>Remedy: Discard the data derived from the events, and resubscribe from the start.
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
