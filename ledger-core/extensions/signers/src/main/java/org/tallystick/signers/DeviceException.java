package org.tallystick.signers;

import org.jspecify.annotations.Nullable;
import org.tallystick.model.LedgerException;

/**
 * Thrown when an HSM or Vault is unavailable. The message gives the cause and remedy, and never contains a PIN or token.
 *
 * <p>Retry: yes.
 *
 * <p>Remedy: Restore access to the device; see
 * {@code ledger-core/docs/run/keys.md#when-the-hsm-or-vault-is-unavailable}.
 */
public final class DeviceException extends LedgerException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message. */
    public DeviceException(String message) {
        super(message);
    }

    /** Creates an exception with a message and a cause. */
    public DeviceException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
