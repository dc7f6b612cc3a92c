package org.tallystick.crypto;

import org.tallystick.model.Bytes;
import org.tallystick.model.PublicKey;

/** Signs with one private key, without exposing it. Implementations may be called from any thread. */
public interface Signer {
    /** The key that verifies the signatures. */
    PublicKey publicKey();

    /**
     * Signs a message. The same message gives the same signature. A key in a device may block for seconds, and throws a
     * {@link org.tallystick.model.LedgerException} while the device is away; the call may then be repeated.
     *
     * @param message the whole message as {@link SigningDomain} lays it out, not a digest of it
     */
    Bytes sign(byte[] message);
}
