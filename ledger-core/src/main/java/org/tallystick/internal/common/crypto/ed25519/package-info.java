/**
 * The arithmetic for Ed25519 verification: the field, the curve, and the single and batch equations.
 * {@link org.tallystick.internal.common.crypto.ed25519.CurvePoint} provides the same arithmetic for contracts' group operations. This
 * code handles no secrets and is not constant-time; never use it for signing. The verification rule is specified in
 * {@code ledger-core/docs/reference/formats.md}; the rest of the project uses
 * {@link org.tallystick.crypto.Ed25519Verifier}.
 */
package org.tallystick.internal.common.crypto.ed25519;
