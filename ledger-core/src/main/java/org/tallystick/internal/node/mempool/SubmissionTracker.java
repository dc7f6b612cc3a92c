package org.tallystick.internal.node.mempool;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.tallystick.api.Rejection;
import org.tallystick.api.Rejection.Reason;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Payer;
import org.tallystick.internal.client.Refusals;
import org.tallystick.internal.execution.AccountValidator;
import org.tallystick.internal.execution.PayerResolver;
import org.tallystick.internal.node.chain.ChainView;
import org.tallystick.internal.node.chain.FinalChain;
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
        Optional<Receipt> receipt =
                Refusals.isAboutThePast(rejection) ? chain.reader().receipt(id) : Optional.empty();
        if (receipt.isPresent()) {
            submissions.complete(receipt.get());
            return;
        }
        submissions.reject(id, submission.future(), refusal(submission.body(), rejection));
    }

    /** Counts a rejection. Returns one {@linkplain Refusals#isAboutThePast about the past} only with proof. May read the store. */
    public SubmitResult refusal(Transaction body, Rejection rejection) {
        rejections.count(rejection.reason());
        Optional<String> doubt = Refusals.isAboutThePast(rejection) ? doubtAbout(body) : Optional.empty();
        return doubt.map(why ->
                        Refusals.undecided(body, rejection, "If it was submitted before, it may have run: " + why))
                .orElseGet(() -> new SubmitResult.Rejected(rejection));
    }

    /** Returns why the final blocks of this node do not show that a transaction has not run, and no longer can. */
    private Optional<String> doubtAbout(Transaction body) {
        if (!isInSync.getAsBoolean()) {
            return Optional.of("this node is not in sync");
        }
        long retainedBefore = chain.retainedFrom(); // backfill can lower it during the lookup, and pruning can raise it
        try (ChainView view = chain.view()) {
            if (AccountValidator.nextSequence(view::state, body.sender(), body.lane()) <= body.sequence()) {
                return view.head().header().timestamp() <= body.validUntil()
                        ? Optional.of("this node knows no final block after its expiry")
                        : Optional.empty();
            } else if (chain.reader().receipt(TransactionCodec.id(body)).isPresent()) {
                return Optional.of("it has become final meanwhile");
            }
        } catch (StorageException e) {
            return Optional.of("this node cannot read its store");
        }
        long retainedFrom = Math.max(retainedBefore, chain.retainedFrom());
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
