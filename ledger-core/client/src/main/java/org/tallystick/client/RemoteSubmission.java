package org.tallystick.client;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofResult;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitException;
import org.tallystick.api.SubmitResult;
import org.tallystick.client.GatewayPool.IfStale;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.StateKeys;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.internal.client.CallDeadline;
import org.tallystick.internal.client.Refusals;
import org.tallystick.internal.client.remote.WireCodec;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.proof.Claim;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;
import org.tallystick.support.Backoff;
import org.tallystick.support.internal.Throwables;

/**
 * Submits one transaction until its outcome is known. It only ever resends the same bytes, which is always safe.
 *
 * <p>Unless the gateways are trusted, a receipt needs a proof. A gateway can also forward a transaction and still refuse it, so
 * a refusal is indeterminate. The result is {@link SubmitResult.Dropped}, which lets a call be signed again, only with a proof
 * that another transaction has used the sequence number, or that it was still unused after the expiry. One step runs at a time.
 */
final class RemoteSubmission {
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(250), Duration.ofSeconds(2));

    /** How long after its expiry a transaction's outcome is still sought, in milliseconds. */
    private static final long GRACE_MILLIS = 5_000;

    private final CompletableFuture<SubmitResult> result = new CompletableFuture<>();
    private final GatewaySession session;
    private final RemoteProofs proofs;
    private final SignedTransaction transaction;
    private final Hash id;
    private final Optional<Runnable> onConflict;
    private final CallDeadline deadline;

    /** Whether a node may have accepted the transaction. A later rejection then says nothing about its outcome. */
    private volatile boolean mayBePending;

    /** Whether an untrusted gateway may have the signed bytes, and so can submit them at any time. */
    private volatile boolean isDisclosed;

    /** Whether the last response has reported a block after the expiry. */
    private volatile boolean isReportedExpired;

    private long searchFrom;
    private int pauses;

    /**
     * @param searchFrom the first block that may have used the sequence number
     * @param onConflict present for a call of an account client, which needs a proof for a conflict instead of a rejection
     */
    RemoteSubmission(
            GatewaySession session,
            RemoteProofs proofs,
            SignedTransaction transaction,
            long searchFrom,
            Optional<Runnable> onConflict) {
        this.session = session;
        this.proofs = proofs;
        this.transaction = transaction;
        this.id = TransactionCodec.id(transaction.body());
        this.searchFrom = searchFrom;
        this.onConflict = onConflict;
        long now = proofs.now();
        long lifetime = session.description().config().parameters().maxTransactionLifetimeMs();
        this.deadline = CallDeadline.between(
                session.runtime(), now, Math.min(transaction.body().validUntil(), now + lifetime));
    }

    /** Returns a future for the application, which is indeterminate if the client closes first. */
    CompletableFuture<SubmitResult> start() {
        send();
        return session.dispatcher()
                .wrap(
                        result,
                        (future, reason) -> future.complete(new SubmitResult.Indeterminate(id, reason.getMessage())));
    }

    private void send() {
        boolean isTrusting = session.settings().trustsGateways();
        Optional<LightClient> verifier = isTrusting ? Optional.empty() : Optional.of(proofs.current());
        String query = verifier.map(client -> "?" + WireCodec.TRUSTED_EPOCH + "="
                        + client.trusted().config().epoch())
                .orElse("");
        GatewayCall<SubmitResult> call = GatewayCall.<SubmitResult>post(
                        "transactions" + query,
                        TransactionCodec.encode(transaction),
                        (in, context) -> readResult(in, context, verifier))
                .conclusiveIf(answer -> answer instanceof SubmitResult.Final || (isConflict(answer) && isCall()))
                .reportingTo(failure -> {
                    mayBePending = mayBePending || failure.mayHaveArrived();
                    isDisclosed = isDisclosed || (!isTrusting && !failure.isUnsent());
                });
        CompletableFuture<SubmitResult> response = pauses == 0 ? session.submit(call) : session.write(call);
        response.whenComplete((answer, failure) -> {
            if (failure == null) {
                onAnswer(answer);
            } else {
                onFailure(Throwables.unwrap(failure));
            }
        });
    }

    /** Whether an account client has just signed the transaction, so that it cannot have run before. */
    private boolean isCall() {
        return onConflict.isPresent();
    }

    private SubmitResult readResult(
            CanonicalReader in, GatewayCall.ResponseContext context, Optional<LightClient> verifier)
            throws MalformedException, AttemptFailure {
        WireCodec.SubmitAnswer answer = WireCodec.readSubmitAnswer(in, id);
        SubmitResult reported = answer.result();
        isDisclosed = isDisclosed || verifier.isPresent();
        isReportedExpired = context.envelope().head().timestamp().toEpochMilli()
                > transaction.body().validUntil();
        if (reported instanceof SubmitResult.Indeterminate unknown
                && unknown.refusal().isEmpty()) {
            throw AttemptFailure.unfinished("INDETERMINATE", unknown.reason());
        } else if (reported instanceof SubmitResult.Final done) {
            if (done.receipt().height() > context.envelope().head().height()) {
                throw AttemptFailure.invalid("the receipt is for a block that the node does not have");
            } else if (verifier.isPresent()) {
                proofs.verifyReceipt(verifier.get(), answer.proof());
            } else {
                proofs.onFinalBlockAt(context.envelope().head().timestamp().toEpochMilli());
            }
        } else if (isConflict(reported)) {
            session.pool().failOverFrom(context.gateway()); // if it is false, the next attempt must go elsewhere
        }
        return reported;
    }

    private static boolean isConflict(SubmitResult answer) {
        return answer instanceof SubmitResult.Dropped
                || isRefusedAs(answer, Rejection.Reason.SEQUENCE_USED)
                || isRefusedAs(answer, Rejection.Reason.SEQUENCE_TAKEN);
    }

    private static boolean isRefusedAs(SubmitResult answer, Rejection.Reason reason) {
        return answer.refusal().filter(refusal -> refusal.reason() == reason).isPresent();
    }

    /** Whether the node cannot tell if the transaction is in one of the past blocks. */
    private static boolean mayHaveRun(SubmitResult answer) {
        return answer instanceof SubmitResult.Indeterminate
                && answer.refusal().filter(Refusals::isAboutThePast).isPresent();
    }

    private void onAnswer(SubmitResult answer) {
        mayBePending = mayBePending || answer instanceof SubmitResult.Dropped;
        if (answer instanceof SubmitResult.Final || (mayHaveRun(answer) && !isCall())) {
            result.complete(answer);
        } else if (isConflict(answer) && (mayBePending || isCall())) {
            mayBePending = true; // whatever a gateway says next, it has had the transaction
            onConflict.ifPresent(Runnable::run);
            if (isRefusedAs(answer, Rejection.Reason.SEQUENCE_TAKEN)) {
                pause(this::settle, describe(answer)); // the other transaction is still pending
            } else {
                settle();
            }
        } else if (isRefusedAs(answer, Rejection.Reason.EXPIRED) && isCall() && isReportedExpired) {
            settleEarlyExpiry(answer);
        } else {
            onRefusal(answer);
        }
    }

    /** Ledger time may have jumped since the call was signed. With a proof of that, the call can be signed again. */
    private void settleEarlyExpiry(SubmitResult refusal) {
        var unused = fetchSequenceProof().whenComplete((answer, thrown) -> {
            if (answer instanceof ProofResult.Created created) {
                completeWith(created.proof());
            } else {
                onRefusal(refusal);
            }
        });
    }

    private void completeWith(Proof proof) {
        proofs.onFinalBlockAt(proof.subject().timestamp()); // verified, or from a trusted gateway
        result.complete(outcomeIn(proof).orElseThrow());
    }

    private void onRefusal(SubmitResult answer) {
        if (!mayBePending) {
            refuse(answer.refusal().orElseThrow());
        } else if (answer.refusal().orElseThrow().isTransient()) {
            pause(this::send, describe(answer));
        } else {
            giveUp("a node may have accepted it, and then " + describe(answer));
        }
    }

    /** Ends a submission that no honest node has accepted. */
    private void refuse(Rejection rejection) {
        if (!isDisclosed) {
            result.complete(new SubmitResult.Rejected(rejection));
            return;
        }
        String why = "it was refused, " + rejection.reason() + ": " + rejection.message()
                + ". An untrusted gateway has the signed transaction, and could submit it until "
                + Instant.ofEpochMilli(transaction.body().validUntil());
        result.complete(new SubmitResult.Indeterminate(id, why, Optional.of(rejection)));
    }

    private static String describe(SubmitResult answer) {
        return new SubmitException(answer).getMessage();
    }

    private void onFailure(Throwable failure) {
        boolean isRetryable = failure instanceof LedgerBusyException
                || (failure instanceof GatewayException refusal && refusal.isRetryable());
        if (mayBePending && isRetryable) {
            pause(this::send, failure.getMessage());
        } else if (mayBePending) {
            giveUp(String.valueOf(failure.getMessage()));
        } else if (isRetryable) {
            refuse(new Rejection(Rejection.Reason.NOT_RUNNING, failure.getMessage()));
        } else if (failure instanceof GatewayException refusal
                && refusal.reason().equals("TOO_LARGE")) {
            refuse(new Rejection(Rejection.Reason.TOO_LARGE, failure.getMessage()));
        } else if (isDisclosed) {
            giveUp(String.valueOf(failure.getMessage()));
        } else {
            result.completeExceptionally(failure);
        }
    }

    /** Asks which transaction has used the sequence number. */
    private void settle() {
        fetchSequenceProof().whenComplete((answer, thrown) -> {
            if (thrown != null) {
                onNoProof(Throwables.unwrap(thrown));
            } else if (answer instanceof ProofResult.Created created) {
                completeWith(created.proof());
            } else if (answer instanceof ProofResult.Unknown
                    && searchFrom + WireCodec.BLOCKS_PER_SEARCH
                            <= session.pool().reportedHeight()
                    && !hasExpired()) {
                searchFrom += WireCodec.BLOCKS_PER_SEARCH;
                settle();
            } else {
                pause(this::send, "a gateway reports a conflict for its sequence number, but has no proof: " + answer);
            }
        });
    }

    /** Resending may still yield the receipt, but not if this client cannot verify any gateway's proof. */
    private void onNoProof(Throwable failure) {
        String why = "a gateway reports a conflict for its sequence number, which this client cannot verify: "
                + failure.getMessage() + ". See RemoteLedger.Builder.checkpoint and trustGateways";
        if (failure instanceof GatewayException refusal && !refusal.isRetryable()) {
            giveUp(why);
        } else {
            pause(this::send, why);
        }
    }

    private CompletableFuture<ProofResult> fetchSequenceProof() {
        String path = "sequence-proofs";
        if (!session.settings().trustsGateways()) {
            return proofs.fetch(
                            path,
                            IfStale.PROCEED,
                            trusted -> encodeSearch(anyRequest().continuing(trusted)),
                            proof -> outcomeIn(proof).isPresent())
                    .thenApply(RemoteProofs.CheckedProof::result);
        }
        long epoch = session.description().config().epoch();
        return session.read(
                        RemoteProofs.unverified(path, encodeSearch(anyRequest().since(epoch))), IfStale.PROCEED)
                .thenApply(answer -> answer instanceof ProofResult.Created created
                                && outcomeIn(created.proof()).isEmpty()
                        ? new ProofResult.NotFinalYet("the proof is for another sequence number")
                        : answer);
    }

    private ProofRequest anyRequest() {
        return ProofRequest.transaction(id);
    }

    private WireCodec.SequenceSearch search(ProofRequest request) {
        return new WireCodec.SequenceSearch(transaction, searchFrom, request);
    }

    private Bytes encodeSearch(ProofRequest request) {
        return WireCodec.encode(out -> WireCodec.write(search(request), out));
    }

    /** Returns what a proof says about this transaction; empty unless that is conclusive. */
    private Optional<SubmitResult> outcomeIn(Proof proof) {
        if (provesExpiry(proof)) {
            return Optional.of(new SubmitResult.Dropped(id, "it expired before a block included it"));
        }
        return ProofSubjects.claims(proof, Claim.Included.class)
                .map(claim -> claim.transaction().body())
                .filter(search(anyRequest())::hasSameSequence)
                .findFirst()
                .map(TransactionCodec::id)
                .flatMap(user -> user.equals(id)
                        ? ProofSubjects.receiptIn(proof, id).map(SubmitResult.Final::new)
                        : Optional.of(
                                new SubmitResult.Dropped(id, "transaction " + user + " has used its sequence number")));
    }

    /** Whether the sequence number was unused at a block after the expiry, so that the transaction has not run and never will. */
    private boolean provesExpiry(Proof proof) {
        Transaction body = transaction.body();
        Bytes lane = StateKeys.lane(body.sender(), body.lane());
        return proof.subject().timestamp() > body.validUntil()
                && ProofSubjects.claims(proof, Claim.Held.class)
                        .filter(held -> held.space().equals(StateKeys.LEDGER)
                                && held.key().equals(lane))
                        .anyMatch(held -> held.value().map(this::isUnusedAt).orElse(true));
    }

    private boolean isUnusedAt(Bytes nextSequence) {
        try {
            return CanonicalReader.of(nextSequence).u64("sequence")
                    <= transaction.body().sequence();
        } catch (MalformedException e) {
            return false;
        }
    }

    private boolean hasExpired() {
        return deadline.remainingMillis() < -GRACE_MILLIS
                || session.runtime().wallClockMillis() - GRACE_MILLIS
                        > transaction.body().validUntil();
    }

    private void pause(Runnable next, String why) {
        if (hasExpired()) {
            giveUp(why);
        } else {
            pauses++;
            session.pool()
                    .schedule(BACKOFF.jitteredDelay(pauses, session.runtime().random()), next);
        }
    }

    private void giveUp(String why) {
        result.complete(new SubmitResult.Indeterminate(id, why));
    }
}
