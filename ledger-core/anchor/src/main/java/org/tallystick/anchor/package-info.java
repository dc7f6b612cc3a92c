/** Proof of existence: a notary, and checkpoints that witnesses outside the ledger have fixed in time. */
package org.tallystick.anchor;
