/**
 * The arithmetic behind the verification of Ed25519 signatures: the field, the curve, and the equation for one signature
 * and for many at once. {@link org.tallystick.internal.crypto.ed25519.CurvePoint} offers the same arithmetic to the group of
 * contracts. Nothing here knows a secret, so nothing here takes constant time; it must not be used to sign.
 * The rule that this serves stands in {@code ledger-core/docs/reference/crypto.md}; the rest of the project uses
 * {@link org.tallystick.internal.crypto.Ed25519Verifier}.
 */
package org.tallystick.internal.crypto.ed25519;
