/** Checkpoints of the ledger's history, and the receipts of the witnesses outside the ledger that have fixed them in time. */
package org.tallystick.contracts.anchors;
