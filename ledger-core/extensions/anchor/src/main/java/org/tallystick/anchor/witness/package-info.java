/** Witnesses that time-stamp anchors (RFC 3161 authorities and Ethereum), and the verification of their receipts. */
@NullMarked
package org.tallystick.anchor.witness;

import org.jspecify.annotations.NullMarked;
