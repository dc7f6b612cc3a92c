package org.tallystick.spi.transport;

import org.jspecify.annotations.Nullable;
import org.tallystick.model.LedgerException;

/**
 * The transport cannot start; the message names the address and the reason.
 *
 * <p>Retry: no.
 *
 * <p>Remedy: Free the port, or listen on an address of this machine.
 */
public final class TransportException extends LedgerException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message and a cause. */
    public TransportException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
