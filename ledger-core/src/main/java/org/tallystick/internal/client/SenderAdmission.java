package org.tallystick.internal.client;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.SignedTransaction;

/**
 * Admits a sender to a ledger with members, before its first write. Each future completes when the write may proceed, or fails
 * with a {@link org.tallystick.api.SubmitException} that says why the account is not admitted. Thread-safe; never throws.
 */
public interface SenderAdmission {
    /** Admits nobody, and leaves the rejection to the node. */
    SenderAdmission NONE = new SenderAdmission() {};

    /** Admits the sender of a transaction that has just been signed, if the ledger would otherwise reject it. */
    default CompletableFuture<Void> beforeSending(SignedTransaction transaction, List<Signer> signers) {
        return CompletableFuture.completedFuture(null);
    }

    /**
     * Admits an account that is about to deposit an attachment.
     *
     * @param validUntil when to give up, in Unix milliseconds
     */
    default CompletableFuture<Void> beforeDeposit(AccountId account, List<Signer> signers, long validUntil) {
        return CompletableFuture.completedFuture(null);
    }
}
