package org.tallystick.client;

import java.io.IOException;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofRequest.Subject;
import org.tallystick.api.ProofResult;
import org.tallystick.client.GatewayPool.IfStale;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.consensus.registry.EngineRegistry;
import org.tallystick.internal.client.remote.WireCodec;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Parameters;
import org.tallystick.model.Receipt;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.Claim;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;
import org.tallystick.proof.ProofFetcher;
import org.tallystick.proof.VerificationResult;
import org.tallystick.proof.VerificationResult.Verified;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.consensus.FinalityVerifier;
import org.tallystick.support.internal.Throwables;

/**
 * Fetches proofs and verifies them, starting from the pinned genesis or checkpoint. All fetched proofs are on one branch, so
 * they are fetched one at a time. A gateway with an invalid proof is skipped. Thread-safe.
 */
final class RemoteProofs {
    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    /** A checkpoint is renewed once this fraction of its trusting period has passed. */
    private static final int RENEWAL_DIVISOR = 8;

    /** Ordinary clock skew is not worth a proof. */
    private static final long MAX_UNPROVEN_LEAD_MILLIS = 5_000;

    private final GatewaySession session;
    private final RequestLimiter oneAtATime;
    private final Optional<ConsensusEngine> engine;
    private final CachingFinalityVerifier.Cache certificates = new CachingFinalityVerifier.Cache();
    private final LightClient initial;

    /** The highest block that the client has verified. No proof of state may be older. */
    private final AtomicLong provenHeight = new AtomicLong();

    /** The latest timestamp of a block that the client has verified, or that a trusted gateway has sent with a receipt. */
    private final AtomicLong provenTime = new AtomicLong();

    private volatile LightClient advanced;
    private volatile boolean hasAskedAll;

    // Guarded by this.
    private CompletableFuture<Void> update = DONE;
    private long updatedForEpoch = -1; // the reported epoch at the last update of the checkpoint

    /** A gateway's answer, and the verdict on it if it is a proof. */
    record CheckedProof(ProofResult result, Optional<Verified> verified) {}

    RemoteProofs(GatewaySession session) {
        ClientSettings settings = session.settings();
        Genesis genesis = session.description().genesis();
        this.session = session;
        this.oneAtATime = new RequestLimiter(1, session.callbacks());
        this.engine = settings.engines().stream()
                .filter(candidate -> candidate.name().equals(genesis.engine()))
                .findFirst()
                .or(() -> EngineRegistry.load().find(genesis.engine()));
        this.initial = LightClient.at(settings.checkpoint().orElseGet(() -> Checkpoint.of(genesis)), this::verifierFor)
                .acceptingRecoveries(settings.recoveries())
                .with(settings.clock());
        this.advanced = initial;
        provenHeight.set(initial.trusted().height());
        provenTime.set(genesis.timestamp());
    }

    private FinalityVerifier verifierFor(Parameters parameters) {
        return new CachingFinalityVerifier(
                engine.orElseThrow(() -> new LedgerException(unknownEngine())).finalityVerifier(parameters),
                certificates);
    }

    private String unknownEngine() {
        return "the ledger has the consensus engine "
                + session.description().genesis().engine()
                + "; to verify its proofs, pass it to RemoteLedger.Builder.engine";
    }

    /**
     * Completes once the client can verify the outcome of a write, after following any new epochs. Otherwise fails with
     * {@link GatewayException}, so that nothing is sent.
     */
    CompletableFuture<Void> requireVerifiable() {
        if (session.settings().trustsGateways()) {
            return DONE;
        }
        Checkpoint trusted = checkpoint();
        if (engine.isEmpty()) {
            return CompletableFuture.failedFuture(unverifiable(unknownEngine()));
        } else if (!verifierFor(trusted.config().parameters()).supportsLightClients()) {
            return CompletableFuture.failedFuture(
                    unverifiable("the consensus engine " + engine.get().name()
                            + " has no proofs; use your own gateways, with RemoteLedger.Builder.trustGateways"));
        } else if (trusted.isExpiredAt(session.settings().clock().instant())) {
            return CompletableFuture.failedFuture(unverifiable("its checkpoint expired at "
                    + trusted.expiry().orElseThrow() + "; pass a recent one to RemoteLedger.Builder.checkpoint"));
        }
        long epoch = session.description().config().epoch();
        synchronized (this) {
            return epoch <= trusted.config().epoch() || epoch == updatedForEpoch ? DONE : updateCheckpoint();
        }
    }

    private static GatewayException unverifiable(String why) {
        return new GatewayException(
                "UNVERIFIABLE", "the client sends no write whose outcome it cannot verify: " + why, false);
    }

    /** Moves the checkpoint to a gateway's latest block, unless that is under way. */
    private synchronized CompletableFuture<Void> updateCheckpoint() {
        if (update.isDone()) {
            long epoch = session.description().config().epoch();
            update = followEpochs().thenRun(() -> setUpdatedFor(epoch));
        }
        return update;
    }

    private synchronized void setUpdatedFor(long epoch) {
        updatedForEpoch = epoch;
    }

    private CompletableFuture<Void> followEpochs() {
        return fetch(
                        "proofs",
                        IfStale.PROCEED,
                        trusted -> encode(ProofRequest.epochs().continuing(trusted)),
                        (proof, minHeight) -> true)
                .thenCompose(checked -> {
                    if (checked.result() instanceof ProofResult.Pruned pruned) {
                        throw unverifiable(
                                pruned.message() + "; pass a recent checkpoint to RemoteLedger.Builder.checkpoint");
                    }
                    return checked.verified()
                                    .filter(RemoteProofs::mayHaveNextPage)
                                    .isPresent()
                            ? followEpochs()
                            : DONE;
                });
    }

    /** Whether an epoch proof may end before the latest block. */
    private static boolean mayHaveNextPage(Verified verified) {
        return !verified.proof().steps().isEmpty();
    }

    /** Returns the light client from whose checkpoint a receipt is to be proven. */
    LightClient current() {
        return advanced;
    }

    /**
     * Verifies the proof that came with a receipt. It has no link to the checkpoint, since it is the same for all clients; so
     * the checkpoint is moved by a request of its own.
     *
     * @param client what {@link #current} returned for the submission
     */
    void verifyReceipt(LightClient client, Optional<Proof> proof) throws AttemptFailure {
        VerificationResult verdict = proof.isPresent() ? client.verify(proof.get()) : null;
        if (verdict instanceof Verified verified) {
            provenHeight.accumulateAndGet(verified.proof().attested().height(), Math::max);
            onFinalBlockAt(verified.proof().attested().timestamp());
            if (isOutdatedBy(verified.checkpoint())) {
                var unused = updateCheckpoint();
            }
            return;
        }
        setUpdatedFor(-1);
        throw verdict instanceof VerificationResult.Rejected rejected
                ? invalid(rejected)
                : AttemptFailure.unfinished("UNPROVEN", "it reports a receipt, but has no proof of it");
    }

    private boolean isOutdatedBy(Checkpoint newer) {
        Checkpoint trusted = checkpoint();
        return newer.config().epoch() > trusted.config().epoch()
                || trusted.trust()
                        .filter(trust -> trust.since()
                                .plus(trust.period().dividedBy(RENEWAL_DIVISOR))
                                .isBefore(newer.trust().orElseThrow().since()))
                        .isPresent();
    }

    /** Records the timestamp, in Unix milliseconds, of a block that is certainly final. */
    void onFinalBlockAt(long timestamp) {
        provenTime.accumulateAndGet(timestamp, Math::max);
    }

    long provenTime() {
        return provenTime.get();
    }

    /**
     * Returns the time from which validity counts: the later of the host's time and the proven time. With a time that is only
     * reported, a gateway could obtain a transaction that is valid much later.
     */
    long now() {
        return Math.max(session.runtime().wallClockMillis(), provenTime());
    }

    /** Verifies the time of the latest block, if a gateway has reported that it is ahead of {@link #now}. Never fails. */
    CompletableFuture<Void> followReportedTime(long reported) {
        if (reported <= now() + MAX_UNPROVEN_LEAD_MILLIS) {
            return DONE;
        } else if (session.settings().trustsGateways()) {
            onFinalBlockAt(reported);
            return DONE;
        }
        return updateCheckpoint().exceptionally(unproven -> null);
    }

    LightClient lightClient() {
        return initial;
    }

    Checkpoint checkpoint() {
        return advanced.trusted();
    }

    /** Fetches a proof without verifying it. */
    CompletableFuture<ProofResult> prove(ProofRequest request) {
        return session.read(unverified(pathOf(request), encode(request)), ifStale(request));
    }

    /** Only a proof of state can be out of date. */
    private IfStale ifStale(ProofRequest request) {
        Subject subject = request.subject();
        boolean isOfState = subject instanceof Subject.ValueOf || subject instanceof Subject.AnswerTo;
        return isOfState && !session.settings().allowsStaleReads() ? IfStale.FAIL : IfStale.PROCEED;
    }

    static GatewayCall<ProofResult> unverified(String path, Bytes body) {
        return GatewayCall.post(path, body, (in, context) -> WireCodec.readProofResult(in))
                .large()
                .conclusiveIf(ProofResult.Created.class::isInstance);
    }

    private static String pathOf(ProofRequest request) {
        return request.subject() instanceof Subject.AnswerTo ? "query-proofs" : "proofs";
    }

    private static Bytes encode(ProofRequest request) {
        return WireCodec.encode(out -> WireCodec.write(request, out));
    }

    CompletableFuture<Verified> proveAndVerify(ProofRequest request) {
        return (hasAskedAll ? DONE : askAllForTheirHead())
                .thenCompose(ready -> fetch(
                        pathOf(request),
                        ifStale(request),
                        trusted -> encode(request.continuing(trusted)),
                        (proof, minHeight) -> shows(proof, request.subject(), minHeight)))
                .thenApply(checked ->
                        checked.verified().orElseThrow(() -> new LedgerException("no proof: " + checked.result())));
    }

    /** Moves the checkpoint to the highest block that any gateway proves, so that none can replay an old proof. Never fails. */
    private CompletableFuture<Void> askAllForTheirHead() {
        return inTurn(client -> hasAskedAll
                        ? CompletableFuture.completedFuture(Optional.<Verified>empty())
                        : highestHead(client))
                .thenCompose(highest ->
                        highest.filter(RemoteProofs::mayHaveNextPage).isPresent() ? askAllForTheirHead() : DONE);
    }

    private CompletableFuture<Optional<Verified>> highestHead(LightClient client) {
        Bytes request = encode(ProofRequest.epochs().continuing(client.trusted()));
        return session.pool()
                .askAll(verifying("proofs", request, client, (proof, minHeight) -> true))
                .thenApply(answers -> {
                    Optional<Verified> highest = answers.stream()
                            .flatMap(answer -> answer.verified().stream())
                            .max(Comparator.comparingLong(
                                    verified -> verified.proof().attested().height()));
                    highest.ifPresent(this::advanceTo);
                    hasAskedAll = highest.filter(verified -> !mayHaveNextPage(verified))
                            .isPresent();
                    return highest;
                });
    }

    /** A valid proof of something else, or of an older state than the client has seen, is no answer. */
    private static boolean shows(Proof proof, Subject subject, long minHeight) {
        long height = proof.subject().height();
        if (subject instanceof Subject.BlockAt block) {
            return height == block.height();
        } else if (subject instanceof Subject.TransactionWith sent) {
            return receiptIn(proof, sent.id()).isPresent()
                    && claims(proof, Claim.Included.class)
                            .anyMatch(claim -> TransactionCodec.id(
                                            claim.transaction().body())
                                    .equals(sent.id()));
        } else if (subject instanceof Subject.ReceiptOf receipt) {
            return receiptIn(proof, receipt.id()).isPresent();
        } else if (subject instanceof Subject.ValueOf value) {
            return height >= minHeight
                    && claims(proof, Claim.Held.class)
                            .anyMatch(held -> held.space().equals(value.space())
                                    && held.key().equals(value.key()));
        } else if (subject instanceof Subject.HistoryOf history) {
            return claims(proof, Claim.Continues.class).anyMatch(claim -> claim.size() == history.height());
        }
        return subject instanceof Subject.Epochs || height >= minHeight;
    }

    static <C extends Claim> Stream<C> claims(Proof proof, Class<C> type) {
        return proof.claims().stream().filter(type::isInstance).map(type::cast);
    }

    static Optional<Receipt> receiptIn(Proof proof, Hash id) {
        return claims(proof, Claim.Ended.class)
                .map(Claim.Ended::receipt)
                .filter(receipt -> receipt.transactionId().equals(id))
                .findFirst();
    }

    /**
     * Fetches and verifies a proof. Fails with {@link GatewayException} if no gateway has given an answer or a valid proof.
     *
     * @param body encodes the request for a proof that continues a checkpoint
     * @param isWanted is given the proof, and the lowest height that a proof of state may have
     */
    CompletableFuture<CheckedProof> fetch(
            String path, IfStale ifStale, Function<Checkpoint, Bytes> body, BiPredicate<Proof, Long> isWanted) {
        return inTurn(client -> session.read(verifying(path, body.apply(client.trusted()), client, isWanted), ifStale)
                .thenApply(checked -> {
                    checked.verified().ifPresent(this::advanceTo);
                    return checked;
                }));
    }

    private GatewayCall<CheckedProof> verifying(
            String path, Bytes body, LightClient client, BiPredicate<Proof, Long> isWanted) {
        long minHeight = provenHeight.get();
        return GatewayCall.post(
                        path,
                        body,
                        (in, context) -> check(
                                WireCodec.readProofResult(in),
                                client,
                                proof -> isWanted.test(proof, Math.max(minHeight, context.minHeight()))))
                .large()
                .conclusiveIf(checked -> checked.verified().isPresent());
    }

    /** Runs a request that may move the checkpoint, once the earlier ones have ended. */
    private <T> CompletableFuture<T> inTurn(Function<LightClient, CompletableFuture<T>> request) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Runnable start = () -> CompletableFuture.completedFuture(advanced)
                .thenCompose(request)
                .whenComplete((value, failure) -> {
                    if (failure == null) {
                        result.complete(value);
                    } else {
                        result.completeExceptionally(failure);
                    }
                });
        oneAtATime.run(start, result);
        return result;
    }

    private void advanceTo(Verified verified) {
        advanced = advanced.movedTo(verified.checkpoint());
        provenHeight.accumulateAndGet(verified.checkpoint().height(), Math::max);
        onFinalBlockAt(verified.proof().attested().timestamp());
    }

    /** Blocks only for a proof that starts thousands of epochs after the trusted one. */
    private CheckedProof check(ProofResult result, LightClient client, Predicate<Proof> isWanted)
            throws AttemptFailure {
        if (!(result instanceof ProofResult.Created created)) {
            return new CheckedProof(result, Optional.empty());
        } else if (!isWanted.test(created.proof())) {
            throw AttemptFailure.invalid("the proof has another subject than the one requested, or is out of date");
        }
        VerificationResult verdict;
        try {
            verdict = new ProofFetcher(client).fetch(trusted -> created.proof().toBytes(), this::epochProof);
        } catch (IOException e) {
            throw AttemptFailure.unfinished("UNREACHABLE", e.getMessage());
        }
        if (verdict instanceof VerificationResult.Rejected rejected) {
            throw invalid(rejected);
        }
        return new CheckedProof(result, Optional.of((Verified) verdict));
    }

    private static AttemptFailure invalid(VerificationResult.Rejected rejected) {
        return AttemptFailure.invalid("the proof is invalid, " + rejected.reason() + ": " + rejected.message());
    }

    private Bytes epochProof(long epoch) throws IOException {
        try {
            return session.forApplication(() -> prove(ProofRequest.epochs().since(epoch)))
                    .join()
                    .resultOrThrow()
                    .toBytes();
        } catch (CompletionException | LedgerException e) {
            throw new IOException(
                    "no proof of the epochs after " + epoch + ": "
                            + Throwables.unwrap(e).getMessage(),
                    e);
        }
    }
}
