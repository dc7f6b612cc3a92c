package org.tallystick.signers;

import org.tallystick.model.LedgerException;

/** A device or vault cannot be used now. The message says why and what to do; it never has a PIN or a token. */
public final class DeviceException extends LedgerException {
    private static final long serialVersionUID = 1L;

    /** With the reason. */
    public DeviceException(String message) {
        super(message);
    }

    /** With the reason and its cause. */
    public DeviceException(String message, Throwable cause) {
        super(message, cause);
    }
}
