package org.tallystick.internal.node;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.tallystick.api.ContractCodecs;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.SubmitResult;
import org.tallystick.api.TransactionStatus;
import org.tallystick.contract.Attachment;
import org.tallystick.internal.client.SenderAdmission;
import org.tallystick.internal.client.SigningBackend;
import org.tallystick.internal.client.StoredHead;
import org.tallystick.internal.node.lifecycle.LedgerClock;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Fee;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;

/**
 * Signs for an embedded node, whose answers are trusted.
 *
 * @param clock supplies the current node's clock
 */
public record NodeSigningBackend(Ledger ledger, Supplier<LedgerClock> clock, SenderAdmission admission)
        implements SigningBackend {
    @Override
    public Hash chainId() {
        return ledger.chainId();
    }

    @Override
    public Parameters parameters() {
        return ledger.config().parameters();
    }

    @Override
    public ContractCodecs codecs() {
        return ledger.state();
    }

    @Override
    public long now() {
        return clock.get().now();
    }

    @Override
    public long networkTime() {
        return clock.get().networkTime();
    }

    @Override
    public long provenTime() {
        return StoredHead.of(ledger).timestamp().toEpochMilli();
    }

    @Override
    public int maxLanesInUse() {
        return Integer.MAX_VALUE;
    }

    @Override
    public CompletableFuture<Long> nextSequence(AccountId account, int lane) {
        return ledger.state().nextSequence(account, lane);
    }

    @Override
    public boolean isPermanent(Throwable failure) {
        return false;
    }

    @Override
    public CompletableFuture<Optional<Fee.Quote>> quote(AccountId sender, ContractId contract, Bytes call) {
        return ledger.state().quote(sender, contract, call);
    }

    @Override
    public CompletableFuture<Void> deposit(AccountId sender, Attachment<?> attachment) {
        return ledger.attachments().deposit(sender, attachment);
    }

    /** The node cannot know that the transaction is new, so that its refusal decides the outcome. */
    @Override
    public CompletableFuture<SubmitResult> submit(SignedTransaction transaction) {
        CompletableFuture<SubmitResult> submitted = ledger.submitForOutcome(transaction);
        return submitted.thenApply(result ->
                result.refusal().<SubmitResult>map(SubmitResult.Rejected::new).orElse(result));
    }

    /** The number is used, and the node has no receipt for the transaction. */
    @Override
    public CompletableFuture<Boolean> isSuperseded(Transaction body, SubmitResult.Dropped dropped) {
        return nextSequence(body.sender(), body.lane())
                .thenCombine(
                        ledger.chain().status(dropped.transactionId()),
                        (next, status) -> next > body.sequence() && status instanceof TransactionStatus.Dropped)
                .exceptionally(fault -> false);
    }

    @Override
    public boolean trustsRejections() {
        return true;
    }

    @Override
    public boolean hasFailed() {
        return ledger.health().state() == Health.State.FAILED;
    }
}
