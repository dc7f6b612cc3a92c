/** Arithmetic in a group of prime order, for contracts that verify zero-knowledge proofs or add up ciphertexts. */
@NullMarked
package org.tallystick.contract.group;

import org.jspecify.annotations.NullMarked;
