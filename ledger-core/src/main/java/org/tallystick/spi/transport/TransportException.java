package org.tallystick.spi.transport;

import org.tallystick.model.LedgerException;

/** The transport cannot start; the message names the address and the reason. */
public final class TransportException extends LedgerException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message and a cause. */
    public TransportException(String message, Throwable cause) {
        super(message, cause);
    }
}
