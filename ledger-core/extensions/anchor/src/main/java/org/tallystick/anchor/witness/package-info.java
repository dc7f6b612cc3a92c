/** Witnesses that time-stamp anchors (RFC 3161 authorities and Ethereum), and the verification of their receipts. */
package org.tallystick.anchor.witness;
