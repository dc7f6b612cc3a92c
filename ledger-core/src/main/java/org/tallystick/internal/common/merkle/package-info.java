/** Merkle trees (RFC 6962), their proofs, and the hashes of state proofs. */
package org.tallystick.internal.common.merkle;
