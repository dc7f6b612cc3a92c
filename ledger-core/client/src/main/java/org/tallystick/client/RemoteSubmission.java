package org.tallystick.client;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofResult;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitException;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.internal.remote.WireCodec;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.SignedTransaction;
import org.tallystick.proof.Claim;
import org.tallystick.proof.Proof;
import org.tallystick.support.Backoff;
import org.tallystick.support.internal.Throwables;

/**
 * Submits one transaction until its outcome is known. It only ever resends the same bytes, which is always safe.
 *
 * <p>A gateway can forward a transaction and still report a rejection. So the result is {@link SubmitResult.Dropped}, which lets
 * a call be signed again, only with a verified proof that another transaction has used the sequence number. One step runs at a
 * time.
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

    /** Whether a node may have accepted the transaction. A later rejection then says nothing about its outcome. */
    private volatile boolean mayBePending;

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
        GatewayCall<SubmitResult> call = GatewayCall.post(
                        "transactions", TransactionCodec.encode(transaction), this::readResult)
                .conclusiveIf(answer -> answer instanceof SubmitResult.Final || isConflict(answer))
                .reportingTo(failure -> mayBePending = mayBePending || failure.mayHaveArrived());
        CompletableFuture<SubmitResult> response = pauses == 0 ? session.submit(call) : session.write(call);
        response.whenComplete((answer, failure) -> {
            if (failure == null) {
                onAnswer(answer);
            } else {
                onFailure(Throwables.unwrap(failure));
            }
        });
    }

    private SubmitResult readResult(CanonicalReader in, GatewayCall.ResponseContext context)
            throws MalformedException, AttemptFailure {
        SubmitResult answer = WireCodec.readSubmitResult(in, id);
        if (answer instanceof SubmitResult.Indeterminate unknown) {
            throw AttemptFailure.unfinished("INDETERMINATE", unknown.reason());
        } else if (answer instanceof SubmitResult.Final done
                && done.receipt().height() > context.envelope().head().height()) {
            throw AttemptFailure.invalid("the receipt is for a block that the node does not have");
        } else if (isConflict(answer)) {
            session.pool().failOverFrom(context.gateway()); // if it is false, the next attempt must go elsewhere
        }
        return answer;
    }

    private static boolean isConflict(SubmitResult answer) {
        return answer instanceof SubmitResult.Dropped
                || isRejectedAs(answer, Rejection.Reason.SEQUENCE_USED)
                || isRejectedAs(answer, Rejection.Reason.SEQUENCE_TAKEN);
    }

    private static boolean isRejectedAs(SubmitResult answer, Rejection.Reason reason) {
        return answer instanceof SubmitResult.Rejected rejected
                && rejected.rejection().reason() == reason;
    }

    private void onAnswer(SubmitResult answer) {
        mayBePending = mayBePending || answer instanceof SubmitResult.Dropped;
        if (isConflict(answer) && (mayBePending || onConflict.isPresent())) {
            mayBePending = true; // whatever a gateway says next, it has had the transaction
            onConflict.ifPresent(Runnable::run);
            if (isRejectedAs(answer, Rejection.Reason.SEQUENCE_TAKEN)) {
                pause(this::settle, describe(answer)); // the other transaction is still pending
            } else {
                settle();
            }
        } else if (!mayBePending || !(answer instanceof SubmitResult.Rejected rejected)) {
            result.complete(answer);
        } else if (rejected.rejection().isTransient()) {
            pause(this::send, describe(answer));
        } else {
            giveUp("a node may have accepted it, and then " + describe(answer));
        }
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
            result.complete(unsent(Rejection.Reason.NOT_RUNNING, failure));
        } else if (failure instanceof GatewayException refusal
                && refusal.reason().equals("TOO_LARGE")) {
            result.complete(unsent(Rejection.Reason.TOO_LARGE, failure));
        } else {
            result.completeExceptionally(failure);
        }
    }

    /** The result for a transaction that has reached no node. */
    static SubmitResult unsent(Rejection.Reason reason, Throwable failure) {
        return new SubmitResult.Rejected(new Rejection(reason, failure.getMessage()));
    }

    /** Asks which transaction has used the sequence number. */
    private void settle() {
        fetchSequenceProof().whenComplete((answer, thrown) -> {
            if (thrown != null) {
                onNoProof(Throwables.unwrap(thrown));
            } else if (answer instanceof ProofResult.Created created) {
                result.complete(outcomeIn(created.proof()).orElseThrow());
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
                            trusted -> encodeSearch(anyRequest().continuing(trusted)),
                            (proof, minHeight) -> outcomeIn(proof).isPresent())
                    .thenApply(RemoteProofs.CheckedProof::result);
        }
        long epoch = session.description().config().epoch();
        return session.read(
                        RemoteProofs.unverified(path, encodeSearch(anyRequest().since(epoch))))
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

    /** Returns what a proof says about this transaction; empty unless it includes one with the same sequence number. */
    private Optional<SubmitResult> outcomeIn(Proof proof) {
        return RemoteProofs.claims(proof, Claim.Included.class)
                .map(claim -> claim.transaction().body())
                .filter(search(anyRequest())::hasSameSequence)
                .findFirst()
                .map(TransactionCodec::id)
                .flatMap(user -> user.equals(id)
                        ? RemoteProofs.receiptIn(proof, id).map(SubmitResult.Final::new)
                        : Optional.of(
                                new SubmitResult.Dropped(id, "transaction " + user + " has used its sequence number")));
    }

    private boolean hasExpired() {
        return session.runtime().wallClockMillis() - GRACE_MILLIS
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
