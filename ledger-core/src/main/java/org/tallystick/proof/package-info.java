/**
 * Proofs about a ledger, and the light client that verifies them without a node, network or store. It needs a trusted
 * genesis or checkpoint, and the engine's {@link org.tallystick.spi.consensus.FinalityVerifier}.
 */
@NullMarked
package org.tallystick.proof;

import org.jspecify.annotations.NullMarked;
