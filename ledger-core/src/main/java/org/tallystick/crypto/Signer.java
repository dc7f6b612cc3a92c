package org.tallystick.crypto;

import org.tallystick.model.Bytes;
import org.tallystick.model.PublicKey;

/** Signs with one private key, without exposing it. Implementations are thread-safe. */
public interface Signer {
    /** The key that verifies the signatures. */
    PublicKey publicKey();

    /**
     * Signs a message deterministically. A key in an HSM may block for seconds, and throws a
     * {@link org.tallystick.model.LedgerException} while the HSM is unavailable; the call can then be retried.
     *
     * @param message the whole message as {@link SigningDomain} lays it out, not a digest of it
     */
    Bytes sign(byte[] message);
}
