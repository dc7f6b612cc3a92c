/** Creation and verification of notary proofs. Start with {@link org.tallystick.anchor.notary.NotaryProof}. */
package org.tallystick.anchor.notary;
