package org.tallystick.api;

import java.util.Optional;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Receipt;

/** The result of submitting a transaction. */
public sealed interface SubmitResult {
    /**
     * The transaction is in a final block. An embedded node has persisted that block, and a remote client has verified the
     * receipt. It may have reverted: see {@link #resultOrThrow()}.
     */
    record Final(Receipt receipt) implements SubmitResult {}

    /**
     * The transaction has not run, and never will. The call can safely be made again.
     */
    record Rejected(Rejection rejection) implements SubmitResult {
        @Override
        public Optional<Rejection> refusal() {
            return Optional.of(rejection);
        }
    }

    /** The transaction was accepted but will never become final: it expired, or another one used its sequence number. */
    record Dropped(Hash transactionId, String reason) implements SubmitResult {}

    /**
     * The outcome is unknown: the transaction may or may not be final, or become so. Repeat the call only with its
     * {@linkplain AccountClient#withIdempotencyKey idempotency key}, or check {@link LedgerChain#status}.
     *
     * @param transactionId the transaction id
     * @param reason why the outcome is unknown
     * @param refusal present if the transaction was refused, but that does not decide its outcome: an untrusted gateway can
     *     still submit it, or it was {@linkplain LedgerClient#submit submitted already signed}, and so may have reached a node before
     */
    record Indeterminate(Hash transactionId, String reason, Optional<Rejection> refusal) implements SubmitResult {
        /** Creates a result without a refusal. */
        public Indeterminate(Hash transactionId, String reason) {
            this(transactionId, reason, Optional.empty());
        }
    }

    /** Returns why a node or gateway has refused the transaction, whether the result is {@link Rejected} or {@link Indeterminate}. */
    default Optional<Rejection> refusal() {
        return Optional.empty();
    }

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
