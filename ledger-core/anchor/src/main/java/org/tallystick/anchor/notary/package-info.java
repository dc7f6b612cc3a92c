/** The owner's and the reader's side of the notary. Begin with {@link org.tallystick.anchor.notary.NotaryProof}. */
package org.tallystick.anchor.notary;
