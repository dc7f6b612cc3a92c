package org.tallystick.api;

import org.tallystick.model.LedgerException;

/**
 * Thrown when a request is made to a closed node.
 *
 * <p>Retry: no.
 *
 * <p>Remedy: Open the ledger again. For a tenant, get its current {@code Ledger} from the host.
 */
public final class LedgerClosedException extends LedgerException {
    private static final long serialVersionUID = 1L;

    /** Creates the exception with a fixed message. */
    public LedgerClosedException() {
        super("this ledger node has been closed");
    }
}
