package org.tallystick.internal.common.crypto.ed25519;

import org.tallystick.model.Bytes;

/**
 * The inputs of one signature's verification equation.
 *
 * @param key A, in a canonical encoding
 * @param message as it was signed
 * @param signature R, in a canonical encoding, and S, below the order of the base point
 */
public record SignatureEquation(Bytes key, Bytes message, Bytes signature) {}
