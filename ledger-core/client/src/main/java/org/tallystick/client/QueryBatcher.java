package org.tallystick.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofResult;
import org.tallystick.api.QueryBatch;
import org.tallystick.api.QueryResult;
import org.tallystick.client.GatewayPool.Inconclusive;
import org.tallystick.client.RemoteProofs.CheckedProof;
import org.tallystick.client.RemoteProofs.LinkedRequest;
import org.tallystick.contract.Query;
import org.tallystick.internal.client.remote.QueryBatchCodec;
import org.tallystick.internal.client.remote.QueryReplay;
import org.tallystick.internal.client.remote.QueryReplay.VerifiedState;
import org.tallystick.internal.client.remote.SharedRequestCodec;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.proof.VerificationResult.Verified;
import org.tallystick.support.internal.Throwables;

/**
 * Puts the queries of one type that are ready at the same time into one request, whose response has one proof for all. A batch
 * only ever completes a query with a result that it would have accepted alone. Any other query is then sent alone, which finds
 * the cause, asks for further values, or tries the next gateway. Thread-safe.
 */
final class QueryBatcher {
    /** How long queries are sent alone after all gateways have refused a batch, as those of version 0.10 do. */
    private static final long PAUSE_NANOS = Duration.ofSeconds(10).toNanos();

    private final GatewaySession session;
    private final RemoteProofs proofs;
    private final OwnContracts contracts;
    private final ReadyParts<Part> ready;
    private final AtomicInteger pending = new AtomicInteger();
    private volatile long pausedUntilNanos;

    /** Starts a request for one query. */
    interface SingleQuery {
        /** @param aborted the gateway that has aborted it in a batch; it penalises each run, so it is not asked again */
        CompletableFuture<QueryResult> send(Optional<Inconclusive<QueryResult.Reverted>> aborted);
    }

    /** @param next completes with the step that gives the query's result */
    private record Part(ContractId contract, Query<?> query, Bytes encoded, CompletableFuture<NextStep> next) {
        void sendAlone() {
            next.complete(NextStep.ALONE);
        }
    }

    private interface NextStep {
        NextStep ALONE = single -> single.send(Optional.empty());

        CompletableFuture<QueryResult> take(SingleQuery single);
    }

    /** A valid response, and the verdict on its proof. */
    private record Response(
            GatewayEndpoint gateway, List<Optional<QueryResult>> results, Optional<CheckedProof> proof) {}

    QueryBatcher(GatewaySession session, RemoteProofs proofs, OwnContracts contracts) {
        this.session = session;
        this.proofs = proofs;
        this.contracts = contracts;
        this.ready = new ReadyParts<>(session.requests(), session.callbacks(), this::sendAll);
        this.pausedUntilNanos = session.runtime().nanoTime();
    }

    /** Runs a query. That of an idle client leaves at once. */
    CompletableFuture<QueryResult> run(ContractId contract, Query<?> query, Bytes encoded, SingleQuery single) {
        int earlier = pending.getAndIncrement();
        CompletableFuture<NextStep> shared = new CompletableFuture<>();
        if (earlier >= RequestLimiter.MAX_WAITING) {
            shared.completeExceptionally(RequestLimiter.full());
        } else if ((earlier == 0 && !ready.wereSeveral())
                || isPaused()
                || QueryReplay.shorterPage(query).isPresent()) {
            shared.complete(NextStep.ALONE); // a long page needs a proof to itself
        } else {
            ready.add(new Part(contract, query, encoded, shared));
        }
        return shared.thenCompose(next -> next.take(single))
                .whenComplete((result, failure) -> pending.decrementAndGet());
    }

    private boolean isPaused() {
        return session.runtime().nanoTime() - pausedUntilNanos < 0;
    }

    private void sendAll(List<Part> parts) {
        Map<Class<?>, List<Part>> byType = new LinkedHashMap<>();
        parts.forEach(part -> byType.computeIfAbsent(part.query().getClass(), type -> new ArrayList<>())
                .add(part));
        byType.values().forEach(ofType -> sendAll(ofType, SharedRequestCodec.MAX_PARTS));
    }

    private void sendAll(List<Part> parts, int maxParts) {
        for (List<Part> batch :
                ReadyParts.split(parts, maxParts, part -> part.encoded().size(), (first, next) -> true)) {
            if (batch.size() == 1) {
                batch.get(0).sendAlone();
            } else {
                var unused = CompletableFuture.completedFuture(batch)
                        .thenCompose(session.settings().verifiesReads() ? this::sendVerified : this::sendUnverified)
                        .whenComplete((served, failure) -> onEnd(batch, served, failure));
            }
        }
    }

    /** A gateway may serve only the first queries. The others follow in batches of a size that it has managed. */
    private void onEnd(List<Part> batch, Integer served, Throwable failure) {
        if (failure == null) {
            sendAll(batch.subList(served, batch.size()), served);
        } else if (Throwables.unwrap(failure) instanceof GatewayException outage && outage.isRetryable()) {
            batch.forEach(part -> part.next().completeExceptionally(outage));
        } else {
            pausedUntilNanos = session.runtime().nanoTime() + PAUSE_NANOS;
            batch.forEach(Part::sendAlone);
        }
    }

    /** Completes with the number of queries that the gateway has served. */
    private CompletableFuture<Integer> sendUnverified(List<Part> batch) {
        return session.read(call(batch, Optional.empty())).thenApply(response -> {
            complete(batch, response, (query, reported) -> Optional.of(reported));
            return response.results().size();
        });
    }

    private CompletableFuture<Integer> sendVerified(List<Part> batch) {
        ProofRequest first =
                ProofRequest.answer(batch.get(0).contract(), batch.get(0).encoded());
        return proofs.requireVerifiableReads()
                .thenCompose(verifiable ->
                        session.read(call(batch, Optional.of(proofs.link(first.since(proofs.firstEpoch()))))))
                .thenCompose(response -> {
                    if (response.proof().isEmpty()) {
                        batch.forEach(Part::sendAlone);
                        return CompletableFuture.completedFuture(batch.size());
                    }
                    return proofs.accept(response.proof().get()).thenApply(joined -> {
                        replay(batch, response, joined.verified().orElseThrow());
                        return response.results().size();
                    });
                });
    }

    private void replay(List<Part> batch, Response response, Verified verified) {
        VerifiedState state = VerifiedState.of(
                verified, verified.checkpoint().config().parameters().protocol());
        complete(batch, response, (query, reported) -> {
            QueryReplay replay = contracts.replay(query, state);
            return replay.matches(reported) ? replay.result() : Optional.empty();
        });
    }

    /** @param accepted returns the result of a query, given the reported one; empty if that is not good enough */
    private static void complete(
            List<Part> batch, Response response, BiFunction<Query<?>, QueryResult, Optional<QueryResult>> accepted) {
        List<NextStep> steps = new ArrayList<>();
        for (Optional<QueryResult> reported : response.results()) {
            Query<?> query = batch.get(steps.size()).query();
            if (reported.isPresent() && RemoteQueries.isAborted(reported.get())) {
                var aborted = new Inconclusive<>(response.gateway(), (QueryResult.Reverted) reported.get());
                steps.add(single -> single.send(Optional.of(aborted)));
            } else {
                steps.add(reported.flatMap(result -> accepted.apply(query, result))
                        .<NextStep>map(result -> single -> CompletableFuture.completedFuture(result))
                        .orElse(NextStep.ALONE));
            }
        }
        // Together, so that the queries which their callbacks start are ready together too.
        for (int index = 0; index < steps.size(); index++) {
            batch.get(index).next().complete(steps.get(index));
        }
    }

    private GatewayCall<Response> call(List<Part> batch, Optional<LinkedRequest> linked) {
        Part first = batch.get(0);
        String path = "query-batches/" + first.contract() + "/"
                + first.query().getClass().getSimpleName();
        Bytes body = QueryBatchCodec.encode(new QueryBatchCodec.BatchRequest(
                batch.stream().map(Part::encoded).toList(), linked.map(LinkedRequest::request)));
        return GatewayCall.post(path, body, (in, context) -> {
                    QueryBatch response = QueryBatchCodec.readResponse(in, batch.size());
                    if (linked.isEmpty() || response.proof().isEmpty()) {
                        return new Response(context.gateway(), response.results(), Optional.empty());
                    }
                    ProofResult proof = new ProofResult.Created(response.proof().get());
                    return new Response(
                            context.gateway(),
                            response.results(),
                            Optional.of(proofs.check(proof, linked.get(), context)));
                })
                .large();
    }
}
