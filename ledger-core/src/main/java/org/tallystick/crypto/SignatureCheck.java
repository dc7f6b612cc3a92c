package org.tallystick.crypto;

import org.tallystick.model.Bytes;
import org.tallystick.model.PublicKey;
import org.tallystick.support.Experimental;

/**
 * One signature to be checked.
 *
 * @param key the signer
 * @param message the whole signed message
 * @param signature the signature
 */
@Experimental
public record SignatureCheck(PublicKey key, Bytes message, Bytes signature) {}
