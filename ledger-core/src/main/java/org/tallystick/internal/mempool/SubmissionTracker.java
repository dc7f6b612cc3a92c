package org.tallystick.internal.mempool;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.tallystick.api.Rejection;
import org.tallystick.api.Rejection.Reason;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Payer;
import org.tallystick.internal.chain.ChainView;
import org.tallystick.internal.chain.FinalChain;
import org.tallystick.internal.execution.AccountValidator;
import org.tallystick.internal.execution.PayerResolver;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.Receipt;
import org.tallystick.model.Transaction;
import org.tallystick.spi.storage.StorageException;

/** Registers the futures of local submissions, and accounts for the rejected ones in metrics and health findings. Thread-safe. */
public record SubmissionTracker(
        NodeId self,
        PayerResolver payers,
        FinalChain chain,
        PendingSubmissions submissions,
        RejectionMeter rejections,
        BooleanSupplier isInSync) {
    private static final Set<Reason> INVALID_ANYWHERE =
            Set.of(Reason.MALFORMED, Reason.WRONG_CHAIN, Reason.BAD_SIGNATURE);

    /** Registers a submission, so that its future completes with the outcome. Returns false if too many are in flight. */
    boolean register(Submission submission, Hash id) {
        boolean isOwnReserved = VerificationBacklogs.isOwnReserved(submission.source());
        return submissions.add(id, submission.body().validUntil(), submission.future(), isOwnReserved);
    }

    /** Counts and returns a rejection for lack of capacity. A client's flood raises no health finding, since its payer is unproven. */
    CompletableFuture<SubmitResult> busy(Submission submission, String message) {
        if (!submission.isRelayed()) {
            rejections.warn(Reason.BUSY, submission.payer());
        }
        return CompletableFuture.completedFuture(refusal(submission.body(), new Rejection(Reason.BUSY, message)));
    }

    /**
     * Completes a registered submission that the node does not accept. A transaction that is already final gets its receipt,
     * and one that may be final is indeterminate.
     */
    void reject(Submission submission, Hash id, Rejection rejection) {
        Optional<Receipt> receipt = isAboutThePast(rejection) ? chain.reader().receipt(id) : Optional.empty();
        if (receipt.isPresent()) {
            submissions.complete(receipt.get());
            return;
        }
        submissions.reject(id, submission.future(), refusal(submission.body(), rejection));
    }

    /** Counts a rejection, and returns it as indeterminate if the transaction may have run. May read the store. */
    SubmitResult refusal(Transaction body, Rejection rejection) {
        rejections.count(rejection.reason());
        return doubtAbout(body, rejection)
                .<SubmitResult>map(doubt -> new SubmitResult.Indeterminate(
                        TransactionCodec.id(body),
                        "it was refused, " + rejection.reason() + ": " + rejection.message()
                                + ". If it was submitted before, it may have run: " + doubt,
                        Optional.of(rejection)))
                .orElseGet(() -> new SubmitResult.Rejected(rejection));
    }

    /** Whether a rejection is what the resubmission of a final transaction normally gets. */
    private static boolean isAboutThePast(Rejection rejection) {
        return rejection.reason() == Reason.SEQUENCE_USED || rejection.reason() == Reason.EXPIRED;
    }

    /** Returns why this node cannot rule out that a transaction without a receipt has run. */
    private Optional<String> doubtAbout(Transaction body, Rejection rejection) {
        if (rejection.isTransient() || INVALID_ANYWHERE.contains(rejection.reason())) {
            return Optional.empty();
        } else if (!isInSync.getAsBoolean()) {
            return Optional.of("this node is not in sync");
        }
        try (ChainView view = chain.view()) {
            if (AccountValidator.nextSequence(view::state, body.sender(), body.lane()) <= body.sequence()) {
                boolean mayBeBehind = rejection.reason() == Reason.EXPIRED
                        && view.head().header().timestamp() <= body.validUntil();
                return mayBeBehind ? Optional.of("this node knows no final block after its expiry") : Optional.empty();
            }
        } catch (StorageException e) {
            return Optional.of("this node cannot read its store");
        }
        if (!isAboutThePast(rejection)) {
            return Optional.of("its sequence number is used");
        }
        long retainedFrom = chain.retainedFrom();
        return retainedFrom <= 1
                ? Optional.empty()
                : Optional.of("this node lacks blocks below " + retainedFrom + "; ask a node that has them");
    }

    /** Raises a health finding if the reason is a lack of capacity, and the payer is this node's concern. */
    void warn(Submission submission, Reason reason) {
        if (!submission.isRelayed() || isOwn(submission.payer())) {
            rejections.warn(reason, submission.payer());
        }
    }

    /** Accounts for a permanent rejection by {@link TransactionAdmission#checkOnly}, since no submission will follow it. */
    void countCheckOnly(Payer payer, Reason reason) {
        rejections.count(reason);
        if (isOwn(payer)) {
            rejections.warn(reason, payer);
        }
    }

    /**
     * Returns whether a payer is this node's organisation. Relayed transactions raise health findings only in that case;
     * otherwise any member could cause a permanent warning on all other nodes by exceeding its fair share.
     */
    boolean isOwn(Payer payer) {
        return payers.isNodeOf(payer, self);
    }
}
