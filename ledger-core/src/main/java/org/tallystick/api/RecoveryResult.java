package org.tallystick.api;

import org.tallystick.model.LedgerException;

/** The result of submitting a recovery certificate. */
public sealed interface RecoveryResult {
    /** The ledger continues from this block; the node informs its peers. */
    record Recovered(BlockRef head) implements RecoveryResult {}

    /** The node rejected the certificate; nothing has changed. */
    record Rejected(String reason) implements RecoveryResult {}

    /**
     * Returns the block from which the ledger resumes.
     *
     * @throws LedgerException if the certificate was rejected; the message gives the reason
     */
    default BlockRef resultOrThrow() {
        if (this instanceof Recovered recovered) {
            return recovered.head();
        }
        throw new LedgerException("no recovery: " + this);
    }
}
