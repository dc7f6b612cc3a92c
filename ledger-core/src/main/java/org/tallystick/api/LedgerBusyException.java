package org.tallystick.api;

import org.tallystick.model.LedgerException;

/**
 * Backpressure signal: a queue of the node is full, or it is not up to date in time, so the request was not executed.
 *
 * <p>Retry: yes.
 *
 * <p>Remedy: Back off.
 */
public final class LedgerBusyException extends LedgerException {
    private static final long serialVersionUID = 1L;

    /** Creates the exception with a description of the full queue. */
    public LedgerBusyException(String reason) {
        super("the node is busy: " + reason + "; retry later");
    }
}
