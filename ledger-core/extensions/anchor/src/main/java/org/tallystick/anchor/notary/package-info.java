/** Creation and verification of notary proofs. Start with {@link org.tallystick.anchor.notary.NotaryProof}. */
@NullMarked
package org.tallystick.anchor.notary;

import org.jspecify.annotations.NullMarked;
