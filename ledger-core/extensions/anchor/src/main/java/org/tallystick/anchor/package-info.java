/** Proof of existence: a notary, and checkpoints time-stamped by external witnesses. */
package org.tallystick.anchor;
