/** The commands that prove to third parties: proofs, checkpoints, anchors and the notary. */
package org.tallystick.cli.internal.proof;
