/** Proof of existence: the ledger records when it first saw a root over salted hashes of files. */
package org.tallystick.contracts.notary;
