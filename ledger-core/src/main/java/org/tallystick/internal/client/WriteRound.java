package org.tallystick.internal.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.ContractCodecs;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitException;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.store.StoreRecords;
import org.tallystick.model.Outcome;
import org.tallystick.model.SignedTransaction;
import org.tallystick.support.internal.Throwables;

/**
 * Sends batches of one log or store together, in one lane, and completes their writes. Each batch names the one before it, and
 * cannot succeed without it.
 *
 * <p>Invariant: a write is handed back to be signed again only if its transaction can never execute it. That is so if the
 * transaction, or an earlier one of the round, is known to have failed. Used once; one step runs at a time.
 */
final class WriteRound {
    private static final Duration RESEND_DELAY = Duration.ofMillis(250);

    /** How a round has ended. */
    enum Status {
        /** All batches have succeeded. */
        SUCCEEDED,
        /** A batch has not succeeded. */
        FAILED,
        /** A batch has failed for a reason that a smaller one may avoid. */
        SPLIT,
        /** The outcome of a batch is still unknown after its expiry. */
        UNKNOWN
    }

    /** @param toResend the writes that have no result yet, in order */
    record Result(Status status, List<QueuedWrite> toResend) {}

    private final SigningAccountClient client;
    private final List<StoreBatch> batches;
    private List<SignedTransaction> transactions = List.of();
    private List<CompletableFuture<SubmitResult>> outcomes;
    private ContractCodecs codecs;
    private boolean hasProvenFailure;
    private boolean hasUnknownOutcome;

    WriteRound(List<StoreBatch> batches) {
        this.client = batches.get(0).client();
        this.batches = batches;
    }

    /** Completes when no transaction of the round can still execute a write, unless it leaves a {@link #pin}. */
    CompletableFuture<Result> send(Optional<LanePin> pin, BlockTimeProbe probe) {
        return CompletableFuture.completedFuture(batches)
                .thenCompose(all -> {
                    List<? extends Call<?>> calls =
                            all.stream().map(StoreBatch::call).toList();
                    codecs = ResolvedCodecs.of(calls, client.backend().codecs());
                    CompletableFuture<List<SignedTransaction>> signing = client.signInOneLane(calls, deadline(), pin);
                    pin.ifPresent(earlier -> probe.sendWhileWaiting(client, earlier, signing));
                    return signing;
                })
                .handle((signed, failure) -> failure == null
                        ? submit(signed)
                        : CompletableFuture.completedFuture(notSigned(Throwables.unwrap(failure))))
                .thenCompose(result -> result);
    }

    /** After a failure: returns the pin for the next round, if only an untrusted gateway or the host's clock says that this one has ended. */
    Optional<LanePin> pin() {
        boolean hasEnded = hasProvenFailure || (client.backend().trustsRejections() && !hasUnknownOutcome);
        return transactions.isEmpty() || hasEnded
                ? Optional.empty()
                : Optional.of(LanePin.at(transactions.get(0).body()));
    }

    /** A round expires with its first write. */
    private CallDeadline deadline() {
        return batches.get(0).writes().get(0).deadline;
    }

    private Result notSigned(Throwable failure) {
        if (failure instanceof SubmitException rejected && needsSplitting(0, rejected.result())) {
            return resendFrom(0, Status.SPLIT);
        }
        batches.get(0).fail(failure);
        return resendFrom(1, Status.FAILED);
    }

    private CompletableFuture<Result> submit(List<SignedTransaction> signed) {
        transactions = signed;
        for (int i = 0; i < batches.size(); i++) {
            batches.get(i).markSent(TransactionCodec.id(signed.get(i).body()));
        }
        outcomes = signed.stream().map(this::submitUntilSettled).toList();
        return awaitFrom(0);
    }

    private CompletableFuture<SubmitResult> submitUntilSettled(SignedTransaction transaction) {
        return submitOnce(transaction)
                .thenCompose(result -> result instanceof SubmitResult.Indeterminate unknown
                                && unknown.refusal().isEmpty()
                        ? resend(transaction, unknown)
                        : CompletableFuture.completedFuture(result));
    }

    private CompletableFuture<SubmitResult> submitOnce(SignedTransaction transaction) {
        return CompletableFuture.completedFuture(transaction).thenCompose(client.lanes()::submit);
    }

    /** Resends the same bytes until they are final or expired. A node may have them, so a rejection no longer says anything. */
    private CompletableFuture<SubmitResult> resend(SignedTransaction transaction, SubmitResult.Indeterminate unknown) {
        CompletableFuture<SubmitResult> stillUnknown = CompletableFuture.completedFuture(unknown);
        if (deadline().hasPassed()
                || client.lanes().now() > transaction.body().validUntil()
                || client.backend().hasFailed()) {
            return stillUnknown;
        }
        return client.retryDelays()
                .after(RESEND_DELAY)
                .thenCompose(isOpen -> !isOpen
                        ? stillUnknown
                        : submitOnce(transaction)
                                .exceptionally(failure -> unknown)
                                .thenCompose(result -> {
                                    if (result instanceof SubmitResult.Final
                                            || result instanceof SubmitResult.Dropped) {
                                        return CompletableFuture.completedFuture(result);
                                    }
                                    return isRejectedAs(result, Rejection.Reason.SEQUENCE_USED)
                                                    && client.backend().trustsRejections()
                                            ? stillUnknown // it can no longer run, but may have
                                            : resend(transaction, unknown);
                                }));
    }

    private CompletableFuture<Result> awaitFrom(int position) {
        if (position == batches.size()) {
            return CompletableFuture.completedFuture(new Result(Status.SUCCEEDED, List.of()));
        }
        return outcomes.get(position)
                .handle((outcome, failure) -> {
                    if (failure != null) {
                        batches.get(position).fail(Throwables.unwrap(failure));
                        return CompletableFuture.completedFuture(abandonAfter(position));
                    }
                    return onOutcome(position, outcome);
                })
                .thenCompose(result -> result);
    }

    private CompletableFuture<Result> onOutcome(int position, SubmitResult outcome) {
        if (hasSucceeded(outcome)) {
            complete(position, outcome);
            return awaitFrom(position + 1);
        } else if (outcome.refusal().isPresent() && !client.backend().trustsRejections()) {
            complete(position, outcome);
            return CompletableFuture.completedFuture(abandonAfter(position));
        } else if (outcome instanceof SubmitResult.Indeterminate) {
            hasUnknownOutcome = true;
            return awaitUnknownFrom(position);
        }
        return onFailure(position, outcome);
    }

    private CompletableFuture<Result> onFailure(int position, SubmitResult outcome) {
        hasProvenFailure = outcome instanceof SubmitResult.Dropped || outcome instanceof SubmitResult.Final;
        if (needsSplitting(position, outcome)) {
            return CompletableFuture.completedFuture(resendFrom(position, Status.SPLIT));
        } else if (isOutOfOrder(position, outcome)) {
            return CompletableFuture.completedFuture(resendFrom(position, Status.FAILED));
        }
        return client.needsResigning(transactions.get(position).body(), outcome).thenApply(again -> {
            if (!again) {
                complete(position, outcome);
            }
            return resendFrom(again ? position : position + 1, Status.FAILED);
        });
    }

    /** The batch at the position may have succeeded, so the later ones can still run until they have settled too. */
    private CompletableFuture<Result> awaitUnknownFrom(int position) {
        if (position == batches.size()) {
            return CompletableFuture.completedFuture(new Result(Status.UNKNOWN, List.of()));
        }
        return outcomes.get(position)
                .exceptionally(failure -> unknown(position))
                .thenCompose(outcome -> {
                    boolean isOwn = hasSucceeded(outcome) || outcome instanceof SubmitResult.Indeterminate;
                    complete(position, isOwn ? outcome : unknown(position));
                    return awaitUnknownFrom(position + 1);
                });
    }

    /** A gateway that has refused a transaction can still submit it, and the later ones with it. */
    private Result abandonAfter(int position) {
        for (int later = position + 1; later < batches.size(); later++) {
            complete(later, unknown(later));
        }
        return new Result(position + 1 < batches.size() ? Status.UNKNOWN : Status.FAILED, List.of());
    }

    private SubmitResult unknown(int position) {
        return new SubmitResult.Indeterminate(
                TransactionCodec.id(transactions.get(position).body()),
                "it was sent with an earlier batch that is not known to be final");
    }

    private void complete(int position, SubmitResult outcome) {
        batches.get(position).complete(outcome, codecs);
    }

    private Result resendFrom(int position, Status status) {
        List<StoreBatch> dead = batches.subList(position, batches.size());
        dead.forEach(batch -> batch.markSent(null));
        return new Result(
                status, dead.stream().flatMap(batch -> batch.writes().stream()).toList());
    }

    private static boolean hasSucceeded(SubmitResult outcome) {
        return outcome instanceof SubmitResult.Final done
                && done.receipt().outcome().returnValue().isPresent();
    }

    /** Another process of the same account has written between this batch and its predecessor. */
    private static boolean isOutOfOrder(int position, SubmitResult outcome) {
        return position > 0
                && outcome instanceof SubmitResult.Final done
                && done.receipt().outcome() instanceof Outcome.Reverted reverted
                && reverted.code().equals(StoreRecords.OutOfOrder.class.getSimpleName());
    }

    /** Whether one of a batch's writes may succeed alone. A repeat does even if the log or store now refuses new writes. */
    private boolean needsSplitting(int position, SubmitResult outcome) {
        boolean hasReverted =
                outcome instanceof SubmitResult.Final done && done.receipt().outcome() instanceof Outcome.Reverted;
        return isTooLarge(position, outcome)
                || (hasReverted
                        && !isOutOfOrder(position, outcome)
                        && batches.get(position).mayContainRepeats());
    }

    /** Whether a batch has exceeded a limit that one of its writes alone may meet. */
    private boolean isTooLarge(int position, SubmitResult outcome) {
        boolean isExhausted = outcome instanceof SubmitResult.Final done
                && done.receipt().outcome() instanceof Outcome.Failed failed
                && failed.cause() == Outcome.Cause.OUT_OF_RESOURCES;
        return batches.get(position).writes().size() > 1
                && (isExhausted
                        || isRejectedAs(outcome, Rejection.Reason.TOO_LARGE)
                        || isRejectedAs(outcome, Rejection.Reason.QUOTA_EXCEEDED)
                        || isRejectedAs(outcome, Rejection.Reason.FEE_TOO_LOW)
                        || isRejectedAs(outcome, Rejection.Reason.INSUFFICIENT_FUNDS));
    }

    private static boolean isRejectedAs(SubmitResult outcome, Rejection.Reason reason) {
        return outcome instanceof SubmitResult.Rejected rejected
                && rejected.rejection().reason() == reason;
    }
}
