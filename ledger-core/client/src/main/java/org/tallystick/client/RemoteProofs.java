package org.tallystick.client;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofRequest.Subject;
import org.tallystick.api.ProofResult;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.consensus.registry.EngineRegistry;
import org.tallystick.internal.remote.WireCodec;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Receipt;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.Claim;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;
import org.tallystick.proof.ProofFetcher;
import org.tallystick.proof.VerificationResult;
import org.tallystick.proof.VerificationResult.Verified;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.support.internal.Throwables;

/**
 * Fetches proofs and verifies them, starting from the pinned genesis or checkpoint. All verified proofs are on one branch, so
 * they are fetched one at a time. A gateway with an invalid proof is skipped. Thread-safe.
 */
final class RemoteProofs {
    private final GatewaySession session;
    private final RequestLimiter oneAtATime;
    private final LightClient initial;
    private volatile LightClient advanced;

    /** A gateway's answer, and the verdict on it if it is a proof. */
    record CheckedProof(ProofResult result, Optional<Verified> verified) {}

    RemoteProofs(GatewaySession session) {
        ClientSettings settings = session.settings();
        Genesis genesis = session.description().genesis();
        this.session = session;
        this.oneAtATime = new RequestLimiter(1, session.callbacks());
        this.initial = LightClient.at(
                        settings.checkpoint().orElseGet(() -> Checkpoint.of(genesis)),
                        parameters -> engineOf(genesis, settings).finalityVerifier(parameters))
                .acceptingRecoveries(settings.recoveries())
                .with(settings.clock());
        this.advanced = initial;
    }

    private static ConsensusEngine engineOf(Genesis genesis, ClientSettings settings) {
        return settings.engines().stream()
                .filter(engine -> engine.name().equals(genesis.engine()))
                .findFirst()
                .or(() -> EngineRegistry.load().find(genesis.engine()))
                .orElseThrow(() -> new LedgerException("the ledger has the consensus engine " + genesis.engine()
                        + "; to verify its proofs, pass it to RemoteLedger.Builder.engine"));
    }

    LightClient lightClient() {
        return initial;
    }

    Checkpoint checkpoint() {
        return advanced.trusted();
    }

    /** Fetches a proof without verifying it. */
    CompletableFuture<ProofResult> prove(ProofRequest request) {
        return session.read(unverified(pathOf(request), encode(request)));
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
        return fetch(
                        pathOf(request),
                        trusted -> encode(request.continuing(trusted)),
                        (proof, minHeight) -> shows(proof, request.subject(), minHeight))
                .thenApply(checked ->
                        checked.verified().orElseThrow(() -> new LedgerException("no proof: " + checked.result())));
    }

    /** Whether a verified proof has this receipt. Fails if no gateway gives a valid proof. */
    CompletableFuture<Boolean> isProven(Receipt receipt) {
        Hash id = receipt.transactionId();
        return fetch(
                        "proofs",
                        trusted -> encode(ProofRequest.receipt(id).continuing(trusted)),
                        (proof, minHeight) -> receiptIn(proof, id).isPresent())
                .thenApply(checked -> checked.result() instanceof ProofResult.Created created
                        && receiptIn(created.proof(), id).orElseThrow().equals(receipt));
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
     * @param isWanted is given the proof, and the height that the request has required of its gateway
     */
    CompletableFuture<CheckedProof> fetch(
            String path, Function<Checkpoint, Bytes> body, BiPredicate<Proof, Long> isWanted) {
        CompletableFuture<CheckedProof> result = new CompletableFuture<>();
        Runnable start = () -> CompletableFuture.completedFuture(advanced)
                .thenCompose(client -> session.read(GatewayCall.post(
                                path,
                                body.apply(client.trusted()),
                                (in, context) -> check(
                                        WireCodec.readProofResult(in),
                                        client,
                                        proof -> isWanted.test(proof, context.minHeight())))
                        .large()
                        .conclusiveIf(checked -> checked.verified().isPresent())))
                .whenComplete((checked, failure) -> {
                    if (failure != null) {
                        result.completeExceptionally(failure);
                        return;
                    }
                    checked.verified().ifPresent(verified -> advanced = advanced.movedTo(verified.checkpoint()));
                    result.complete(checked);
                });
        oneAtATime.run(start, result);
        return result;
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
            throw AttemptFailure.invalid("the proof is invalid, " + rejected.reason() + ": " + rejected.message());
        }
        return new CheckedProof(result, Optional.of((Verified) verdict));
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
