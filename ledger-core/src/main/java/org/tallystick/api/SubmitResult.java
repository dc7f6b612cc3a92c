package org.tallystick.api;

import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Receipt;

/** The result of submitting a transaction. */
public sealed interface SubmitResult {
    /** The transaction is in a final block persisted on this node. It may have reverted: see {@link #resultOrThrow()}. */
    record Final(Receipt receipt) implements SubmitResult {}

    /**
     * This node rejected the transaction and did not forward it. If it was accepted earlier, here or elsewhere, it may
     * still become final until its valid-until time.
     */
    record Rejected(Rejection rejection) implements SubmitResult {}

    /** The transaction was accepted but will never become final: it expired, or another one used its sequence number. */
    record Dropped(Hash transactionId, String reason) implements SubmitResult {}

    /**
     * The outcome is unknown: the transaction may or may not become final. Check {@link LedgerChain#status}, or resubmit the
     * same transaction.
     *
     * @param transactionId the transaction id
     * @param reason why the outcome is unknown
     */
    record Indeterminate(Hash transactionId, String reason) implements SubmitResult {}

    /**
     * Returns the contract's encoded return value.
     *
     * @throws RevertedException when the transaction is final, but the contract reverted or failed
     * @throws SubmitException when it is not known to be final, with this result
     */
    default Bytes resultOrThrow() {
        Receipt receipt = receiptOrThrow();
        return receipt.outcome().returnValue().orElseThrow(() -> RevertedException.of(receipt));
    }

    /**
     * Returns the receipt, even if the contract reverted, in which case {@link #resultOrThrow()} would throw.
     *
     * @throws SubmitException when there is none, with this result
     */
    default Receipt receiptOrThrow() {
        if (this instanceof Final ended) {
            return ended.receipt();
        }
        throw new SubmitException(this);
    }
}
