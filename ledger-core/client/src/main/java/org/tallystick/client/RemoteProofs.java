package org.tallystick.client;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofRequest.Subject;
import org.tallystick.api.ProofResult;
import org.tallystick.client.GatewayCall.ContentDecoder;
import org.tallystick.client.GatewayCall.ResponseContext;
import org.tallystick.client.GatewayPool.IfStale;
import org.tallystick.client.VerifiedBranch.BlockId;
import org.tallystick.client.VerifiedBranch.Position;
import org.tallystick.consensus.registry.EngineRegistry;
import org.tallystick.internal.client.RetryDelays;
import org.tallystick.internal.client.remote.WireCodec;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Parameters;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult;
import org.tallystick.proof.VerificationResult.Verified;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.consensus.FinalityVerifier;
import org.tallystick.support.internal.Throwables;

/**
 * Fetches proofs and verifies them, starting from the pinned genesis or checkpoint. A gateway with an invalid proof is skipped.
 *
 * <p>Requests run concurrently, and each proof continues the checkpoint at the start of its request. If the checkpoint has moved
 * since, the result waits until its block is linked to the {@link VerifiedBranch}. Waiting results share that request. Thread-safe.
 */
final class RemoteProofs {
    static final String RECENT_TRUST_ADVICE = "; pass a recent trust file to RemoteLedger.builder";

    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    /** A checkpoint is renewed once this fraction of its trusting period has passed. */
    private static final int RENEWAL_DIVISOR = 8;

    /** Ordinary clock skew is not worth a proof. */
    private static final long MAX_UNPROVEN_LEAD_MILLIS = 5_000;

    /** How long the other gateways have to prove a later block than the first that responds. */
    private static final Duration COMPARISON_GRACE = Duration.ofSeconds(1);

    private final GatewaySession session;
    private final RequestLimiter advances;
    private final RequestLimiter linkRequests; // so that a link does not queue behind the reads
    private final Optional<ConsensusEngine> engine;
    private final CachingFinalityVerifier.Cache certificates = new CachingFinalityVerifier.Cache();
    private final VerifiedBranch branch;
    private final ResponseVerifier responses;
    private final OwnContracts contracts;

    /** The verified proofs that wait for their turn to join the branch. */
    private final Queue<Verified> unlinked = new ConcurrentLinkedQueue<>();

    /** The latest timestamp of a block that the client has verified, or that a trusted gateway has sent with a receipt. */
    private final AtomicLong provenTime = new AtomicLong();

    private volatile boolean hasAskedAll;

    /** The height of a checkpoint whose epoch has no block yet, according to a gateway. */
    private volatile long emptyEpochAfter = -1;

    // Guarded by this.
    private CompletableFuture<Void> update = DONE;
    private CompletableFuture<Void> comparison = DONE; // stays failed after a fork
    private long updatedForEpoch = -1; // the reported epoch at the last update of the checkpoint

    /** A gateway's answer, and the verdict on it if it is a proof. */
    record CheckedProof(ProofResult result, Optional<Verified> verified) {}

    /** A request with the links that tie its proof to a position. */
    record LinkedRequest(ProofRequest request, Position position) {}

    RemoteProofs(GatewaySession session, OwnContracts contracts) {
        ClientSettings settings = session.settings();
        Genesis genesis = session.description().genesis();
        this.session = session;
        this.contracts = contracts;
        this.advances = new RequestLimiter(1, session.callbacks());
        this.linkRequests = new RequestLimiter(1, session.callbacks());
        this.engine = settings.engines().stream()
                .filter(candidate -> candidate.name().equals(genesis.engine()))
                .findFirst()
                .or(() -> EngineRegistry.load().find(genesis.engine()));
        Checkpoint initial = settings.checkpoint().orElseGet(() -> Checkpoint.of(genesis));
        this.branch = new VerifiedBranch(configured(LightClient.at(initial, this::verifierFor)));
        this.responses = new ResponseVerifier(genesis.config(), this::epochProof);
        provenTime.set(genesis.timestamp());
    }

    private LightClient configured(LightClient client) {
        return client.acceptingRecoveries(session.settings().recoveries())
                .with(session.settings().clock());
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
        Optional<String> obstacle = obstacle();
        if (obstacle.isPresent()) {
            String remedy = hasNoProofs() ? "; use your own gateways, with RemoteLedger.Builder.trustGateways" : "";
            return CompletableFuture.failedFuture(unverifiable(obstacle.get() + remedy));
        }
        // A receipt cannot be out of date, and a checkpoint already selects the branch.
        return (session.settings().checkpoint().isPresent() ? DONE : afterComparingHeads())
                .thenCompose(ready -> followReportedEpoch());
    }

    private synchronized CompletableFuture<Void> followReportedEpoch() {
        long epoch = session.description().config().epoch();
        return epoch <= checkpoint().config().epoch() || epoch == updatedForEpoch ? DONE : updateCheckpoint();
    }

    /** Completes once the client can verify reads. Otherwise fails with {@link GatewayException}. */
    CompletableFuture<Void> requireVerifiableReads() {
        return obstacle()
                .map(why -> CompletableFuture.<Void>failedFuture(
                        GatewayException.unprovable(GatewayException.UNVERIFIABLE, why, false)))
                .orElseGet(this::afterComparingHeads);
    }

    /** Returns why the client can verify no proof at all. */
    private Optional<String> obstacle() {
        Checkpoint trusted = checkpoint();
        if (engine.isEmpty()) {
            return Optional.of(unknownEngine());
        } else if (hasNoProofs()) {
            return Optional.of("the consensus engine " + engine.get().name() + " has no proofs");
        } else if (trusted.isExpiredAt(session.settings().clock().instant())) {
            return Optional.of("its checkpoint expired at " + trusted.expiry().orElseThrow() + RECENT_TRUST_ADVICE);
        }
        return Optional.empty();
    }

    private boolean hasNoProofs() {
        return engine.isPresent()
                && !verifierFor(checkpoint().config().parameters()).supportsLightClients();
    }

    private static GatewayException unverifiable(String why) {
        return new GatewayException(
                GatewayException.UNVERIFIABLE,
                "the client sends no write whose outcome it cannot verify: " + why,
                false);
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
                        proof -> true)
                .thenCompose(checked -> {
                    if (checked.result() instanceof ProofResult.Pruned pruned) {
                        throw unverifiable(pruned.message() + RECENT_TRUST_ADVICE);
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
        return branch.position().client();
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
            branch.onVerified(verified);
            onFinalBlockAt(verified.proof().attested().timestamp());
            if (isOutdatedBy(verified.checkpoint())) {
                var unused = updateCheckpoint();
            }
            return;
        }
        setUpdatedFor(-1);
        throw verdict instanceof VerificationResult.Rejected rejected
                ? ResponseVerifier.invalid(rejected)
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

    /** Returns a verifier with the current trust. Blocks to obtain a checkpoint, if the client has none. */
    LightClient lightClient() {
        if (branch.newestCheckpoint().height() == 0 && obstacle().isEmpty() && !session.isClosed()) {
            try {
                session.forApplication(this::compareHeads).join();
            } catch (CompletionException e) {
                if (e.getCause() instanceof GatewayException fork) {
                    throw fork;
                }
                throw e;
            }
        }
        Checkpoint trusted = branch.newestCheckpoint();
        LightClient client = configured(LightClient.of(session.description().genesis(), trusted, this::verifierFor))
                .knowing(branch::blockAt);
        boolean isFirstEpoch =
                trusted.height() == 0 && session.description().config().epoch() == 0;
        return isFirstEpoch ? client.acceptingOneSigner() : client;
    }

    Checkpoint checkpoint() {
        return current().trusted();
    }

    /**
     * Fetches a proof that starts where the request says. One of state is verified like a read. One of the history is verified
     * if possible, since {@link #lightClient} accepts it only if it is linked.
     */
    CompletableFuture<ProofResult> prove(ProofRequest request) {
        boolean isVerified = request.subject() instanceof Subject.HistoryOf
                ? obstacle().isEmpty()
                : ProofSubjects.isOfState(request.subject())
                        && session.settings().verifiesReads();
        if (!isVerified) {
            return fetchUnverified(request);
        }
        // A node adds these to a request without links, for the holders of trust files.
        ProofRequest wanted = request.subject() instanceof Subject.HistoryOf history
                        && history.height() > 0
                        && request.links().isEmpty()
                ? request.linking(history.height() - 1, history.height())
                : request;
        return requireVerifiableReads()
                .thenCompose(
                        ready -> wanted.sinceEpoch() > checkpoint().config().epoch() ? followEpochs() : DONE)
                .thenCompose(ready -> fetch(wanted))
                .thenApply(CheckedProof::result);
    }

    private CompletableFuture<ProofResult> fetchUnverified(ProofRequest request) {
        return session.read(unverified(pathOf(request), encode(request)), ifStale(request));
    }

    /** Only a proof of state can be out of date. */
    private IfStale ifStale(ProofRequest request) {
        return ProofSubjects.isOfState(request.subject()) && !session.settings().allowsStaleReads()
                ? IfStale.FAIL
                : IfStale.PROCEED;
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
        return afterComparingHeads()
                .thenCompose(ready -> fetchShortest(request.subject()))
                .thenApply(checked ->
                        checked.verified().orElseThrow(() -> new LedgerException("no proof: " + checked.result())));
    }

    private CompletableFuture<CheckedProof> fetchShortest(Subject subject) {
        long epoch = firstEpoch();
        return fetch(new ProofRequest(subject, epoch))
                .thenCompose(checked -> checked.verified().isEmpty() && firstEpoch() < epoch
                        ? fetch(new ProofRequest(subject, firstEpoch()))
                        : CompletableFuture.completedFuture(checked));
    }

    /**
     * Returns the epoch at which the shortest proof starts. If the checkpoint's epoch has no block, the proof is of the last
     * block of the previous one, and must carry that epoch's configuration.
     */
    long firstEpoch() {
        Checkpoint trusted = checkpoint();
        long epoch = trusted.config().epoch();
        return trusted.height() == emptyEpochAfter ? Math.max(0, epoch - 2) : epoch;
    }

    /** With several gateways, first moves the checkpoint to their highest block, so that none can replay an old proof. */
    private CompletableFuture<Void> afterComparingHeads() {
        return hasAskedAll || session.settings().gateways().size() == 1 ? DONE : compareHeads();
    }

    /** Fails only if the gateways prove different branches, and then for ever. */
    private synchronized CompletableFuture<Void> compareHeads() {
        if (comparison.isDone() && !comparison.isCompletedExceptionally()) {
            comparison = advanceToHighestHead();
        }
        return comparison;
    }

    private CompletableFuture<Void> advanceToHighestHead() {
        LightClient client = current();
        GatewayHeads heads = new GatewayHeads(links -> askAll(client, links).thenApply(RemoteProofs::verifiedIn));
        return askAll(client, List.of())
                .thenCompose(answers -> heads.highest(verifiedIn(answers))
                        .thenCompose(highest -> highest.map(this::join)
                                .orElse(DONE)
                                .handle((joined, unlinked) -> unlinked == null)
                                .thenCompose(isJoined -> {
                                    if (isJoined
                                            && highest.filter(RemoteProofs::mayHaveNextPage)
                                                    .isPresent()) {
                                        return advanceToHighestHead();
                                    }
                                    hasAskedAll = isJoined && !answers.isEmpty();
                                    return DONE;
                                })));
    }

    private static List<Verified> verifiedIn(List<CheckedProof> answers) {
        return answers.stream().flatMap(answer -> answer.verified().stream()).toList();
    }

    /** Each proof has a verifier of its own, since a shared one would reject the second of two conflicting blocks. */
    private CompletableFuture<List<CheckedProof>> askAll(LightClient client, List<Long> links) {
        Checkpoint trusted = client.trusted();
        return session.pool()
                .askAll(
                        epochsLinking(trusted, links, () -> configured(LightClient.at(trusted, this::verifierFor))),
                        this::grace);
    }

    /** A client without a trust file relies on the comparison to detect a fork, so it waits for every gateway. */
    private CompletableFuture<?> grace() {
        return session.settings().checkpoint().isPresent()
                ? new RetryDelays(session.runtime(), session.dispatcher()).after(COMPARISON_GRACE)
                : new CompletableFuture<>();
    }

    private GatewayCall<CheckedProof> epochsLinking(
            Checkpoint trusted, List<Long> heights, Supplier<LightClient> verifier) {
        ProofRequest request = withLinks(ProofRequest.epochs().continuing(trusted), heights);
        Predicate<Proof> showsAll = proof ->
                heights.stream().allMatch(height -> proof.blockAt(height).isPresent());
        return verifying(
                "proofs",
                encode(request),
                (in, context) -> responses.check(WireCodec.readProofResult(in), verifier.get(), showsAll));
    }

    private static ProofRequest withLinks(ProofRequest request, List<Long> heights) {
        List<Long> links = Stream.concat(request.links().stream(), heights.stream())
                .distinct()
                .toList();
        if (links.size() > ProofRequest.MAX_LINKS) {
            throw new IllegalArgumentException("a verified proof also links up to two blocks that the client knows;"
                    + " request at most " + (ProofRequest.MAX_LINKS - 2) + " links");
        }
        return new ProofRequest(request.subject(), request.sinceEpoch(), links).including(request.furtherKeys());
    }

    /** Links a request to the checkpoint, and one for state also to the newest verified block. */
    LinkedRequest link(ProofRequest request) {
        Position position = branch.position();
        long newest =
                ProofSubjects.isOfState(request.subject()) ? position.newest().height() : 0;
        List<Long> heights = Stream.of(position.client().trusted().height(), newest)
                .filter(height -> height > 0)
                .toList();
        return new LinkedRequest(withLinks(request, heights), position);
    }

    private CompletableFuture<CheckedProof> fetch(ProofRequest request) {
        LinkedRequest linked = link(request);
        GatewayCall<CheckedProof> call = verifying(pathOf(request), encode(linked.request()), (in, context) -> {
            CheckedProof checked = check(WireCodec.readProofResult(in), linked, context);
            if (!checked.verified()
                    .map(verified -> contracts.isCovered(request.subject(), verified))
                    .orElse(true)) {
                throw AttemptFailure.invalid("its proof lacks values that the query reads");
            }
            return checked;
        });
        return session.read(call, ifStale(request)).thenCompose(this::accept);
    }

    /** Verifies a gateway's response to a request. Pass the result to {@link #accept} before using it. */
    CheckedProof check(ProofResult result, LinkedRequest linked, ResponseContext context) throws AttemptFailure {
        Subject subject = linked.request().subject();
        LightClient client = linked.position().client();
        BlockId newest = linked.position().newest();
        long head = context.envelope().head().height();
        if (ProofSubjects.isOfState(subject) && head < newest.height()) {
            throw AttemptFailure.unfinished(
                    AttemptFailure.BEHIND,
                    "it is at block " + head + ", and the client has verified " + newest.height());
        } else if (result instanceof ProofResult.NotFinalYet
                && head == client.trusted().height()) {
            emptyEpochAfter = head;
        }
        long minHeight = Math.max(newest.height(), context.minHeight());
        return responses.check(
                result,
                client,
                proof -> ProofSubjects.shows(proof, subject, minHeight)
                        && (!ProofSubjects.isOfState(subject) || ProofSubjects.contains(proof, newest)));
    }

    /**
     * Fetches and verifies a proof. Fails with {@link GatewayException} if no gateway has given an answer or a valid proof.
     *
     * @param body encodes the request for a proof that continues a checkpoint
     */
    CompletableFuture<CheckedProof> fetch(
            String path, IfStale ifStale, Function<Checkpoint, Bytes> body, Predicate<Proof> isWanted) {
        LightClient client = current();
        GatewayCall<CheckedProof> call = verifying(
                path,
                body.apply(client.trusted()),
                (in, context) -> responses.check(WireCodec.readProofResult(in), client, isWanted));
        return session.read(call, ifStale).thenCompose(this::accept);
    }

    private static GatewayCall<CheckedProof> verifying(String path, Bytes body, ContentDecoder<CheckedProof> decoder) {
        return GatewayCall.post(path, body, decoder)
                .large()
                .conclusiveIf(checked -> checked.verified().isPresent());
    }

    /** Completes once a verified proof is known to be on the client's branch. */
    CompletableFuture<CheckedProof> accept(CheckedProof checked) {
        return checked.verified().map(this::join).orElse(DONE).thenApply(joined -> checked);
    }

    /** The checkpoint moves only in turn, so it stays where it is while a link to it is requested. */
    private CompletableFuture<Void> join(Verified verified) {
        if (branch.contains(verified)) {
            return DONE;
        }
        CompletableFuture<Void> result = new CompletableFuture<>();
        unlinked.add(verified);
        advances.run(
                () -> DONE.thenCompose(turn -> advanceTo(verified)).whenComplete((joined, failure) -> {
                    if (failure == null) {
                        result.complete(null);
                    } else {
                        result.completeExceptionally(failure);
                    }
                }),
                result);
        return result.whenComplete((joined, failure) -> unlinked.remove(verified));
    }

    private CompletableFuture<Void> advanceTo(Verified verified) {
        if (branch.contains(verified) || tryAdvance(verified)) {
            return DONE;
        }
        LightClient client = current();
        List<Long> heights = Stream.concat(Stream.of(verified), unlinked.stream())
                .map(waiting -> waiting.proof().attested().height())
                .distinct()
                .filter(height -> branch.blockAt(height).isEmpty())
                .limit(ProofRequest.MAX_LINKS - 1) // one is for the checkpoint
                .toList();
        return session.pool()
                .execute(epochsLinking(client.trusted(), heights, () -> client), IfStale.PROCEED, linkRequests)
                .thenAccept(linked -> {
                    if (linked.verified().filter(this::tryAdvance).isEmpty() || !branch.contains(verified)) {
                        throw new GatewayException(
                                GatewayException.UNVERIFIABLE,
                                "no gateway links block " + heights.get(0) + " to the checkpoint at block "
                                        + client.trusted().height(),
                                true);
                    }
                });
    }

    private boolean tryAdvance(Verified verified) {
        onFinalBlockAt(verified.proof().attested().timestamp());
        return branch.tryAdvance(verified);
    }

    private Bytes epochProof(long epoch) throws IOException {
        try {
            return session.forApplication(
                            () -> fetchUnverified(ProofRequest.epochs().since(epoch)))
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
