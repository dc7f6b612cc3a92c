package org.tallystick.internal.mempool;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.Rejection;
import org.tallystick.api.Rejection.Reason;
import org.tallystick.api.SubmitResult;
import org.tallystick.contract.Payer;
import org.tallystick.internal.chain.FinalChain;
import org.tallystick.internal.execution.PayerResolver;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.Receipt;

/** Registers the futures of local submissions, and accounts for the rejected ones in metrics and health findings. Thread-safe. */
public record SubmissionTracker(
        NodeId self,
        PayerResolver payers,
        FinalChain chain,
        PendingSubmissions submissions,
        RejectionMeter rejections) {
    /** Registers a submission, so that its future completes with the outcome. Returns false if too many are in flight. */
    boolean register(Submission submission, Hash id) {
        boolean isOwnReserved = VerificationBacklogs.isOwnReserved(submission.source());
        return submissions.add(id, submission.body().validUntil(), submission.future(), isOwnReserved);
    }

    /** Counts a rejection, and returns its result. */
    CompletableFuture<SubmitResult> rejected(Rejection rejection) {
        rejections.count(rejection.reason());
        return CompletableFuture.completedFuture(new SubmitResult.Rejected(rejection));
    }

    /** Like {@link #rejected} for lack of capacity. A client's flood raises no health finding, since its payer is unproven. */
    CompletableFuture<SubmitResult> busy(Submission submission, String message) {
        if (!submission.isRelayed()) {
            rejections.warn(Reason.BUSY, submission.payer());
        }
        return rejected(new Rejection(Reason.BUSY, message));
    }

    /** Completes a registered submission as rejected. If the transaction is already final, it gets its receipt instead. */
    void reject(Submission submission, Hash id, Rejection rejection) {
        Optional<Receipt> receipt = switch (rejection.reason()) {
            case SEQUENCE_USED, EXPIRED -> chain.reader().receipt(id);
            default -> Optional.empty();
        };
        if (receipt.isPresent()) {
            submissions.complete(receipt.get());
        } else {
            rejections.count(rejection.reason());
            submissions.reject(id, submission.future(), new SubmitResult.Rejected(rejection));
        }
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
