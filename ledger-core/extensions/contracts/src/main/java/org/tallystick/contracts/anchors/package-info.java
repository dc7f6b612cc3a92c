/** Checkpoints of the ledger's history, and their time stamps from external witnesses. */
package org.tallystick.contracts.anchors;
