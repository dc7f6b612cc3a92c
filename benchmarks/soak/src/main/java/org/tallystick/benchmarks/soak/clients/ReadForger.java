package org.tallystick.benchmarks.soak.clients;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.tallystick.api.BlockRef;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofRequest.Subject;
import org.tallystick.api.ProofResult;
import org.tallystick.api.QueryResult;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.contract.store.LogContract;
import org.tallystick.internal.client.remote.WireCodec;
import org.tallystick.model.Bytes;
import org.tallystick.proof.Claim;
import org.tallystick.proof.Proof;

/**
 * Turns genuine responses to reads into false ones, which are still well-formed. It remembers the first and the last response to
 * each read: one is very old, and the other may lack only the reader's latest write. Thread-safe.
 */
final class ReadForger {
    /** Each kind of lie about a read is told for one in this many. */
    private static final int READ_ODDS = 8;

    private static final QueryResult REVERT = new QueryResult.Reverted("Forged", "a lie");
    private static final List<String> CONTRACTS = List.of(KeyValueContract.ID.name(), LogContract.ID.name());

    private final Map<PlainQuery, Seen<Bytes>> results = new ConcurrentHashMap<>();
    private final Map<Subject, Seen<ProofResponse>> proofs = new ConcurrentHashMap<>();
    private final Map<Class<?>, Subject> lastSubjects = new ConcurrentHashMap<>();

    /** A lie, and the content of the response that tells it. */
    record Forgery(GatewayLie lie, Consumer<CanonicalWriter> content) {}

    /** A query as a client has sent it. */
    record PlainQuery(String contract, Bytes body) {}

    /** A proof, and the result that a gateway reports with the proof of a query. */
    record ProofResponse(Proof proof, Optional<QueryResult> result) {}

    /** The honest gateway. */
    interface Prover {
        Optional<ProofResponse> prove(ProofRequest request) throws IOException, MalformedException;
    }

    private record Seen<T>(T first, T last) {}

    /** Returns a replacement for the result of a query; empty to tell the truth. */
    Optional<Forgery> forge(PlainQuery query, QueryResult.Answer genuine) {
        if (!CONTRACTS.contains(query.contract())) {
            return Optional.empty();
        }
        Optional<Bytes> earlier = exchange(results, query, genuine.value());
        BlockRef at = genuine.at();
        return switch (ThreadLocalRandom.current().nextInt(READ_ODDS)) {
            case 0 -> alter(query.contract(), genuine).map(result -> forgery(GatewayLie.ALTERED_RESULT, result));
            case 1 -> Optional.of(forgery(GatewayLie.FORGED_REVERT, REVERT));
            case 2 -> earlier.map(value -> forgery(GatewayLie.REPLAYED_RESULT, new QueryResult.Answer(value, at)));
            default -> Optional.empty();
        };
    }

    /** Returns a replacement for a proof; empty to tell the truth. */
    Optional<Forgery> forge(ProofRequest request, ProofResponse genuine, Prover prover)
            throws IOException, MalformedException {
        Subject subject = request.subject();
        boolean isOfQuery = subject instanceof Subject.AnswerTo;
        Optional<ProofResponse> earlier = exchange(proofs, subject, genuine);
        Subject other = lastSubjects.put(subject.getClass(), subject);
        int draw = ThreadLocalRandom.current().nextInt(READ_ODDS);
        if (draw == 0) {
            GatewayLie lie = isOfQuery ? GatewayLie.REPLAYED_QUERY_PROOF : GatewayLie.REPLAYED_PROOF;
            return earlier.map(response -> forgery(lie, response));
        } else if (!isOfQuery && !(subject instanceof Subject.ValueOf)) {
            return Optional.empty();
        } else if (draw == 1) {
            GatewayLie lie = isOfQuery ? GatewayLie.ALTERED_QUERY_PROOF : GatewayLie.ALTERED_PROOF;
            return alter(genuine.proof())
                    .map(proof -> forgery(lie, new ProofResponse(proof, alteredResult(subject, genuine))));
        } else if (draw == 2 && other != null && !other.equals(subject)) {
            GatewayLie lie = isOfQuery ? GatewayLie.SUBSTITUTED_QUERY_PROOF : GatewayLie.SUBSTITUTED_PROOF;
            return prover.prove(new ProofRequest(other, request.sinceEpoch(), request.links()))
                    .map(response -> forgery(lie, response));
        } else if (draw == 3) {
            return alteredResult(subject, genuine)
                    .map(result -> forgery(GatewayLie.ALTERED_RESULT_WITH_PROOF, genuine.proof(), result));
        } else if (draw == 4 && genuine.result().isPresent()) {
            return Optional.of(forgery(GatewayLie.FORGED_REVERT_WITH_PROOF, genuine.proof(), REVERT));
        }
        return Optional.empty();
    }

    private static Optional<QueryResult> alteredResult(Subject subject, ProofResponse genuine) {
        return subject instanceof Subject.AnswerTo query
                        && genuine.result().orElse(REVERT) instanceof QueryResult.Answer answer
                ? alter(query.contract().name(), answer)
                : Optional.empty();
    }

    /** Remembers a response, and returns an earlier one that differs from it. */
    private static <K, T> Optional<T> exchange(Map<K, Seen<T>> seen, K read, T current) {
        Optional<Seen<T>> before = Optional.ofNullable(seen.get(read));
        seen.put(read, new Seen<>(before.map(Seen::first).orElse(current), current));
        return before.map(old -> ThreadLocalRandom.current().nextBoolean() ? old.first() : old.last())
                .filter(old -> !old.equals(current));
    }

    /** Changes a row of the log or the store, claims that it is absent, or leaves it out. The certificate stays valid. */
    private static Optional<Proof> alter(Proof genuine) {
        List<Claim> claims = new ArrayList<>(genuine.claims());
        for (int index = claims.size() - 1; index >= 0; index--) {
            if (claims.get(index) instanceof Claim.Held row
                    && CONTRACTS.contains(row.space())
                    && row.value().isPresent()) {
                claims.remove(index);
                claims.addAll(index, replacementsOf(row).toList());
                return Optional.of(new Proof(
                        genuine.steps(), genuine.attested(), genuine.certificate(), genuine.ancestor(), claims));
            }
        }
        return Optional.empty();
    }

    private static Stream<Claim> replacementsOf(Claim.Held row) {
        int draw = ThreadLocalRandom.current().nextInt(4);
        Optional<Bytes> value = draw < 2 ? row.value().flatMap(real -> alter(row.space(), real)) : Optional.empty();
        return draw == 3 ? Stream.empty() : Stream.of(new Claim.Held(row.space(), row.key(), value, row.proof()));
    }

    private static Optional<QueryResult> alter(String contract, QueryResult.Answer genuine) {
        return alter(contract, genuine.value()).map(value -> new QueryResult.Answer(value, genuine.at()));
    }

    /**
     * Returns an encoded row or result with a value that the ledger never has; empty if there is no value in it. The checker would
     * take a value that the ledger has later for evidence of a final block.
     */
    private static Optional<Bytes> alter(String contract, Bytes genuine) {
        byte[] bytes = genuine.toArray();
        if (contract.equals(LogContract.ID.name()) && bytes.length >= Long.BYTES) {
            bytes[2]++; // a size comes first, and grows by 2^40
            return Optional.of(Bytes.wrap(bytes));
        }
        for (int index = 0; index < bytes.length; index++) {
            if (bytes[index] == SessionRecorder.SEPARATOR) { // every stored text is the id of an operation
                bytes[index] = '?';
                return Optional.of(Bytes.wrap(bytes));
            }
        }
        return Optional.empty();
    }

    private static Forgery forgery(GatewayLie lie, QueryResult result) {
        return new Forgery(lie, out -> WireCodec.write(result, out));
    }

    private static Forgery forgery(GatewayLie lie, Proof proof, QueryResult result) {
        return forgery(lie, new ProofResponse(proof, Optional.of(result)));
    }

    private static Forgery forgery(GatewayLie lie, ProofResponse response) {
        return new Forgery(lie, out -> {
            WireCodec.write(new ProofResult.Created(response.proof()), out);
            response.result().ifPresent(result -> WireCodec.write(result, out));
        });
    }
}
