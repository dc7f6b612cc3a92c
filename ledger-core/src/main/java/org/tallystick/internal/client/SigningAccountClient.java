package org.tallystick.internal.client;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.tallystick.api.AccountClient;
import org.tallystick.api.CallBatch;
import org.tallystick.api.CallOutcome;
import org.tallystick.api.ContractCodecs;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitException;
import org.tallystick.api.SubmitResult;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Call;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.contract.store.LogContract;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Fee;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;

/**
 * Signs the calls of one account. Stateless: all clients of an account share its {@link AccountLanes}, so an application may
 * create any number of them.
 *
 * @param fees empty on a ledger without an economy
 * @param validity of each transaction
 */
public record SigningAccountClient(
        SigningBackend backend,
        AccountLanes lanes,
        RetryDelays retryDelays,
        AccountId id,
        List<Signer> signers,
        Optional<FeePolicy> fees,
        Duration validity,
        Optional<String> idempotencyKey)
        implements AccountClient {
    private static final Duration DEFAULT_VALIDITY = Duration.ofSeconds(60);
    private static final Duration RETRY_DELAY = Duration.ofMillis(500);
    private static final int MAX_IN_FLIGHT = 128; // per lane; well below the mempool's per-sender limit

    public SigningAccountClient {
        Objects.requireNonNull(validity, "validity");
        signers = List.copyOf(signers);
        if (signers.isEmpty()) {
            throw new IllegalArgumentException("an account needs at least one signer");
        }
    }

    /** Creates a client with the default validity. */
    public SigningAccountClient(
            SigningBackend backend,
            AccountLanes lanes,
            RetryDelays retryDelays,
            AccountId id,
            List<Signer> signers,
            Optional<FeePolicy> fees) {
        this(backend, lanes, retryDelays, id, signers, fees, DEFAULT_VALIDITY, Optional.empty());
    }

    /** Creates a client for a ledger without an economy. */
    public SigningAccountClient(
            SigningBackend backend, AccountLanes lanes, RetryDelays retryDelays, AccountId id, List<Signer> signers) {
        this(backend, lanes, retryDelays, id, signers, Optional.empty());
    }

    @Override
    public AccountClient withFeeLimit(Amount limit) {
        return paying(policy -> policy.withLimit(limit));
    }

    @Override
    public AccountClient withTip(long tip) {
        return paying(policy -> policy.withTip(tip));
    }

    @Override
    public AccountClient sponsoredBy(AccountId sponsor, Signer... keys) {
        return paying(policy -> policy.sponsoredBy(sponsor, List.of(keys)));
    }

    private AccountClient paying(UnaryOperator<FeePolicy> change) {
        return new SigningAccountClient(
                backend, lanes, retryDelays, id, signers, fees.map(change), validity, idempotencyKey);
    }

    @Override
    public AccountClient withValidity(Duration other) {
        if (other.compareTo(DEFAULT_VALIDITY) > 0 && other.compareTo(lanes.maxValidity()) > 0) {
            throw new IllegalArgumentException("this ledger allows a validity of at most "
                    + lanes.maxValidity().toSeconds() + " s, not " + other.toSeconds()
                    + " s; to repeat a call safely after a longer time, give it an idempotency key");
        }
        return new SigningAccountClient(backend, lanes, retryDelays, id, signers, fees, other, idempotencyKey);
    }

    @Override
    public AccountClient withIdempotencyKey(String key) {
        return withKey(Optional.of(Transaction.requireIdempotencyKey(key)));
    }

    SigningAccountClient withKey(Optional<String> key) {
        return new SigningAccountClient(backend, lanes, retryDelays, id, signers, fees, validity, key);
    }

    @Override
    public <R> CompletableFuture<CallOutcome<R>> callForOutcome(Call<R> call) {
        ContractCodecs codecs = ResolvedCodecs.of(List.of(call), backend.codecs());
        return handOver(() -> afterDeposits(List.of(call), () -> callForOutcome(contractOf(call), encode(call))))
                .exceptionally(SigningAccountClient::resultOf)
                .thenApply(result -> new CallOutcome<>(result, call, codecs));
    }

    private <T> CompletableFuture<T> handOver(Supplier<CompletableFuture<T>> work) {
        return retryDelays.dispatcher().handOver(work);
    }

    private ContractId contractOf(Call<?> call) {
        return call instanceof CallBatch
                ? BatchContract.ID
                : backend.codecs().codec(call.getClass()).id();
    }

    private Bytes encode(Call<?> call) {
        return call instanceof CallBatch batch
                ? BatchContract.Batch.of(batch.calls(), backend.codecs()::codec).encode()
                : backend.codecs().codec(call.getClass()).encode(call);
    }

    @Override
    public <R> CompletableFuture<List<CallOutcome<R>>> callInOrderForOutcomes(List<? extends Call<R>> calls) {
        if (idempotencyKey.isPresent() && calls.size() > 1) {
            throw new IllegalArgumentException(
                    "an idempotency key names one call; send each with its own key, or all as a CallBatch");
        }
        return handOver(() -> callInOrder(List.copyOf(calls), new ArrayList<>()));
    }

    /** Sends the next calls that have no result yet, and continues while all succeed. */
    private <R> CompletableFuture<List<CallOutcome<R>>> callInOrder(List<Call<R>> calls, List<CallOutcome<R>> results) {
        if (results.size() == calls.size()) {
            return CompletableFuture.completedFuture(List.copyOf(results));
        }
        // With fees, a call's resource limit comes from a dry run, which needs the state after its predecessors.
        int inFlight = fees.isPresent() ? 1 : MAX_IN_FLIGHT;
        List<Call<R>> next = calls.subList(results.size(), Math.min(calls.size(), results.size() + inFlight));
        List<Call<?>> untyped = List.copyOf(next);
        ContractCodecs codecs = ResolvedCodecs.of(untyped, backend.codecs());
        return afterDeposits(untyped, () -> signInOneLane(untyped, lanes.deadline(validity), Optional.empty()))
                .thenCompose(signed -> submitInOrder(next, signed, codecs, results))
                .exceptionally(fault -> {
                    if (fault.getCause() instanceof SubmitException unsigned) {
                        results.add(new CallOutcome<>(unsigned.result(), next.get(0), codecs));
                        return false;
                    }
                    throw new CompletionException(fault.getCause());
                })
                .thenCompose(allSucceeded -> allSucceeded
                        ? callInOrder(calls, results)
                        : CompletableFuture.completedFuture(List.copyOf(results)));
    }

    @Override
    @SuppressWarnings("unchecked") // a write completes with the result of its call
    public <R> CompletableFuture<R> enqueue(String name, Call<R> call) {
        ContractId contract = contractOf(call);
        if (!contract.equals(LogContract.ID) && !contract.equals(KeyValueContract.ID)) {
            throw new IllegalArgumentException("only calls of log and kv can be queued; use call for " + contract);
        }
        int keyBytes = idempotencyKey.map(key -> Short.BYTES + key.length()).orElse(0);
        QueuedWrite write = new QueuedWrite(this, call, encode(call).size() + keyBytes, lanes.deadline(validity));
        return (CompletableFuture<R>) lanes.writeQueues().add(new WriteQueues.Key(id, contract, name), write);
    }

    /** Whether another client of this account has the same keys, fee settings and validity, so that its calls can be signed here. */
    boolean signsLike(SigningAccountClient other) {
        return validity.equals(other.validity)
                && fees.equals(other.fees)
                && (signers.equals(other.signers) || publicKeys().equals(other.publicKeys()));
    }

    private List<PublicKey> publicKeys() {
        return signers.stream().map(Signer::publicKey).toList();
    }

    /** Signs calls with consecutive sequence numbers. On a ledger with fees there must be only one. */
    CompletableFuture<List<SignedTransaction>> signInOneLane(
            List<? extends Call<?>> calls, CallDeadline deadline, Optional<LanePin> pin) {
        return signAll(calls, deadline, pin)
                .thenCompose(signed -> admitSender(signed.get(0)).thenApply(admitted -> signed));
    }

    /** Admits the account if this is its first write. The transaction keeps its lane meanwhile, and frees it on a failure. */
    private CompletableFuture<Void> admitSender(SignedTransaction signed) {
        return backend.admission().beforeSending(signed, signers).whenComplete((admitted, failure) -> {
            if (failure != null) {
                lanes.abandon(signed.body());
            }
        });
    }

    private CompletableFuture<List<SignedTransaction>> signAll(
            List<? extends Call<?>> calls, CallDeadline deadline, Optional<LanePin> pin) {
        if (calls.size() == 1) {
            return sign(contractOf(calls.get(0)), encode(calls.get(0)), deadline, pin)
                    .thenApply(List::of);
        }
        return lanes.acquire(id, deadline, pin).thenApply(slot -> {
            try {
                long first = slot.sequence;
                List<SignedTransaction> signed = new ArrayList<>();
                for (Call<?> call : calls) {
                    signed.add(signAt(
                            slot.lane,
                            first + signed.size(),
                            contractOf(call),
                            encode(call),
                            slot.validUntil,
                            Optional.empty()));
                }
                slot.sequence = first + calls.size() - 1; // the lane is held until the last call completes
                return signed;
            } catch (RuntimeException | Error e) {
                lanes.release(slot);
                throw e;
            }
        });
    }

    /** Submits all concurrently, and collects their outcomes up to the first failure. Completes with whether all succeeded. */
    private <R> CompletableFuture<Boolean> submitInOrder(
            List<Call<R>> calls, List<SignedTransaction> signed, ContractCodecs codecs, List<CallOutcome<R>> results) {
        CompletableFuture<Boolean> soFar = CompletableFuture.completedFuture(true);
        for (int i = 0; i < calls.size(); i++) {
            Call<R> call = calls.get(i);
            CompletableFuture<SubmitResult> submitted = lanes.submit(signed.get(i));
            soFar = soFar.thenCompose(allSucceeded -> !allSucceeded
                    ? CompletableFuture.completedFuture(false)
                    : submitted.thenApply(result -> {
                        results.add(new CallOutcome<>(result, call, codecs));
                        return result instanceof SubmitResult.Final done
                                && done.receipt().outcome().returnValue().isPresent();
                    }));
        }
        return soFar;
    }

    /** Attachments must be deposited before a call that uses them can be encoded. */
    private <T> CompletableFuture<T> afterDeposits(List<Call<?>> calls, Supplier<CompletableFuture<T>> send) {
        Set<Attachment<?>> attached = new LinkedHashSet<>(); // several calls may share an attachment
        for (Call<?> call : calls) {
            for (Call<?> part : call instanceof CallBatch batch ? batch.calls() : List.of(call)) {
                backend.codecs()
                        .codec(part.getClass())
                        .attachments(part)
                        .forEach(entry -> attached.add(entry.getKey()));
            }
        }
        if (attached.isEmpty()) {
            return send.get();
        }
        return backend.admission()
                .beforeDeposit(id, signers, lanes.deadline(validity).validUntil())
                .thenCompose(admitted -> CompletableFuture.allOf(attached.stream()
                        .map(attachment -> backend.deposit(id, attachment))
                        .toArray(CompletableFuture<?>[]::new)))
                .thenCompose(deposited -> send.get());
    }

    @Override
    public CompletableFuture<SubmitResult> callForOutcome(ContractId contract, Bytes call) {
        return handOver(() -> call(contract, call, lanes.deadline(validity)))
                .exceptionally(SigningAccountClient::resultOf);
    }

    /** A call that was rejected before it was sent has an outcome too. */
    private static SubmitResult resultOf(Throwable fault) {
        if (fault.getCause() instanceof SubmitException rejected) {
            return rejected.result();
        }
        throw new CompletionException(fault.getCause());
    }

    @Override
    public CompletableFuture<SignedTransaction> signTransaction(ContractId contract, Bytes call) {
        // It may be submitted anywhere, so its sender is admitted now. If this node cannot do that, another gatekeeper
        // may.
        CallDeadline deadline = lanes.deadline(validity);
        return handOver(() -> sign(contract, call, () -> lanes.acquireForSigning(id, deadline))
                .thenCompose(signed ->
                        backend.admission().beforeSending(signed, signers).handle((admitted, failure) -> signed)));
    }

    private CompletableFuture<SignedTransaction> sign(
            ContractId contract, Bytes call, CallDeadline deadline, Optional<LanePin> pin) {
        return sign(contract, call, () -> lanes.acquire(id, deadline, pin));
    }

    private CompletableFuture<SignedTransaction> sign(
            ContractId contract, Bytes call, Supplier<CompletableFuture<AccountLanes.Slot>> lane) {
        return fees.isEmpty()
                ? sign(contract, call, lane.get(), Optional.empty())
                : backend.quote(id, contract, call).thenCompose(quote -> sign(contract, call, lane.get(), quote));
    }

    private CompletableFuture<SignedTransaction> sign(
            ContractId contract, Bytes call, CompletableFuture<AccountLanes.Slot> lane, Optional<Fee.Quote> quote) {
        return lane.thenApply(slot -> {
            try {
                return signAt(slot.lane, slot.sequence, contract, call, slot.validUntil, quote);
            } catch (RuntimeException | Error e) {
                lanes.release(slot);
                throw e;
            }
        });
    }

    private SignedTransaction signAt(
            int lane, long sequence, ContractId contract, Bytes call, long validUntil, Optional<Fee.Quote> quote) {
        long maxLimit = lanes.randomLimitNear(backend.parameters().maxResourceLimit());
        Transaction.Builder body = Transaction.builder(backend.chainId(), id)
                .laneAndSequence(lane, sequence)
                .validUntil(Instant.ofEpochMilli(validUntil))
                .call(contract, call)
                .resourceLimit(maxLimit);
        idempotencyKey.ifPresent(body::idempotencyKey);
        if (quote.isEmpty()) {
            return lanes.sign(body.build(), signers);
        }
        Fee.Quote varied =
                quote.get().withResourceLimit(lanes.randomLimitAbove(quote.get().resourceLimit()));
        return fees.orElseThrow()
                .sign(
                        body,
                        idempotencyKey.isPresent() ? varied.withIdempotencyKey(maxLimit) : varied,
                        maxLimit,
                        signers,
                        lanes);
    }

    private CompletableFuture<SubmitResult> call(ContractId contract, Bytes call, CallDeadline deadline) {
        return sign(contract, call, deadline, Optional.empty())
                .thenCompose(signed -> admitSender(signed)
                        .thenCompose(admitted -> lanes.submit(signed))
                        .thenCompose(result -> needsResigning(signed.body(), result)
                                .thenCompose(another -> another && !deadline.hasPassed()
                                        ? call(contract, call, deadline)
                                        : CompletableFuture.completedFuture(result))));
    }

    /**
     * Returns whether a call must be signed again, because another transaction took its sequence number or the limits or price
     * changed. To prevent double execution, this applies only if the first transaction can never become final: it was rejected,
     * so no node ever accepted it, or it was dropped and its number is used without a receipt for it.
     */
    CompletableFuture<Boolean> needsResigning(Transaction body, SubmitResult result) {
        if (result instanceof SubmitResult.Dropped dropped) {
            return backend.isSuperseded(body, dropped);
        } else if (!backend.trustsRejections()) {
            return CompletableFuture.completedFuture(false);
        }
        if (result instanceof SubmitResult.Rejected rejected
                && rejected.rejection().reason() == Rejection.Reason.FEE_TOO_LOW) {
            return retryDelays.after(RETRY_DELAY);
        }
        return CompletableFuture.completedFuture(result instanceof SubmitResult.Rejected rejected
                && switch (rejected.rejection().reason()) {
                    case SEQUENCE_USED, SEQUENCE_TAKEN -> true;
                    case RESOURCE_LIMIT ->
                        body.resourceLimit() > backend.parameters().maxResourceLimit();
                    default -> false;
                });
    }
}
