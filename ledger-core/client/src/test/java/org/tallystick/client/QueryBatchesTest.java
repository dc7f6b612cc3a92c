package org.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.tallystick.fixtures.Town.FAMILY;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.tallystick.api.KeyValueStore;
import org.tallystick.api.LedgerClient;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.QueryBatch;
import org.tallystick.api.QueryFailedException;
import org.tallystick.api.QueryResult;
import org.tallystick.api.RevertedException;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.store.KeyValue;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.fixtures.Grants;
import org.tallystick.fixtures.Town;
import org.tallystick.internal.client.remote.QueryBatchCodec;
import org.tallystick.internal.client.remote.WireCodec;
import org.tallystick.internal.common.http.BoundedHttp;
import org.tallystick.model.Bytes;

/** Concurrent queries share a request and a proof, and each has the result that it would have alone. */
class QueryBatchesTest extends RemoteFixture {
    private static final String ROUTE = "query-batches";
    private static final int KEYS = 40;

    /** Its queries differ in their outcome, and in what they read. */
    public static final class Meter extends RecordContract {
        static final int ENDLESS = Integer.MAX_VALUE;

        public record Sum(int rows) implements Query<Long> {}

        public record Granted() implements Query<Boolean> {}

        public record Negative(int rows) implements Reason {}

        public Meter() {
            super("meter", 1);
            StateMap<Long, Long> absent = unorderedTable("absent", Long.class, Long.class);
            query(Sum.class, (sum, state) -> {
                if (sum.rows() < 0) {
                    throw new ContractRevert(new Negative(sum.rows()));
                }
                long total = 0;
                while (sum.rows() == ENDLESS && total >= 0) {
                    total = (total + 1) % 1_000;
                }
                for (long row = 0; row < sum.rows(); row++) {
                    total += absent.get(state, row + 2_000L * sum.rows()).orElse(1L);
                }
                return total * sum.rows() / sum.rows();
            });
            query(
                    Granted.class,
                    (granted, state) -> state.query(new Grants.Find(1)).isPresent());
        }
    }

    private final AtomicInteger batches = new AtomicInteger();
    private FaultyProxy proxy;

    private void openWith(String... publicScopes) throws IOException {
        List.of(publicScopes).forEach(first::publicScope);
        second.publicScope("");
        open(Town.node(directory, genesis -> genesis.contract(KeyValueContract.ID, 1), new Meter()));
        proxy = proxy(first);
        fill(node, "old");
    }

    private static KeyValueStore stock(LedgerClient ledger) {
        return ledger.keyValueStore("stock").as(ledger.account(FAMILY));
    }

    /** Leaves the last key absent. */
    private static void fill(LedgerClient ledger, String prefix) {
        IntStream.range(0, KEYS - 1)
                .mapToObj(key -> stock(ledger).put("key " + key, prefix + key))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private static void readAll(LedgerClient ledger, String prefix) {
        List<CompletableFuture<Optional<KeyValue>>> reads = IntStream.range(0, KEYS)
                .mapToObj(key -> stock(ledger).get("key " + key))
                .toList();
        for (int key = 0; key < KEYS; key++) {
            assertThat(reads.get(key).join().map(KeyValue::text))
                    .isEqualTo(Optional.of(prefix + key).filter(text -> !text.equals(prefix + (KEYS - 1))));
        }
    }

    /** Which queries are ready together depends on the scheduler. */
    private static void repeatUntil(BooleanSupplier isDone, Runnable round) {
        Awaitility.await().pollInSameThread().atMost(Duration.ofMinutes(1)).until(() -> {
            round.run();
            return isDone.getAsBoolean();
        });
    }

    private void rewriteBatches(UnaryOperator<QueryBatch> change) {
        proxy.on(ROUTE, request -> {
            CanonicalReader in = CanonicalReader.of(request.forward());
            WireCodec.readEnvelope(in);
            QueryBatch changed = change.apply(QueryBatchCodec.readResponse(in, KEYS));
            batches.incrementAndGet();
            request.forge(out -> QueryBatchCodec.write(changed, out));
        });
    }

    private void readUntilABatch(LedgerClient client, String prefix) {
        batches.set(0);
        repeatUntil(() -> batches.get() > 0, () -> readAll(client, prefix));
    }

    @Test
    void concurrentReadsNeedFewRequests() throws IOException {
        openWith("");
        for (RemoteLedger client : List.of(
                connect(proxy.uri()), keep(builder(proxy.uri()).trustGateways().connect()))) {
            repeatUntil(() -> proxy.paths.size() <= 3, () -> {
                proxy.paths.clear();
                readAll(client, "old");
            });

            assertThat(proxy.paths).contains(ROUTE + "/kv/Get");
        }
    }

    @Test
    void aLoneReadIsNoBatch() throws IOException {
        openWith("");
        RemoteLedger client = connect(proxy.uri());
        proxy.paths.clear();

        assertThat(stock(client).get("key 1").join()).isPresent();
        assertThat(proxy.paths).containsExactly("query-proofs");
    }

    @Test
    void falseResultsAndOutdatedProofsNeverReachTheApplication() throws IOException {
        openWith("");
        RemoteLedger client = connect(proxy.uri());
        QueryBatch old = batchAtNode(KEYS);
        fill(client, "new");
        List<UnaryOperator<QueryBatch>> lies = List.of(
                real -> new QueryBatch(old.results().subList(0, 2), real.proof()),
                real -> new QueryBatch(old.results().subList(0, 2), Optional.empty()),
                real -> new QueryBatch(
                        Collections.nCopies(
                                real.results().size(), real.results().get(0)),
                        real.proof()),
                real -> new QueryBatch(real.results(), batchAtNode(1).proof()),
                real -> new QueryBatch(old.results().subList(0, 2), old.proof()));

        for (UnaryOperator<QueryBatch> lie : lies) {
            rewriteBatches(lie);
            readUntilABatch(client, "new");
        }
    }

    /** Has at least two results, if as many are asked for. */
    private QueryBatch batchAtNode(int keys) {
        List<Bytes> queries = IntStream.range(0, keys)
                .mapToObj(key -> new KeyValueContract().codec().encode(new KeyValueContract.Get("stock", "key " + key)))
                .toList();
        return Awaitility.await()
                .until(
                        () -> node.state()
                                .queryBatch(
                                        Town.id(FAMILY),
                                        KeyValueContract.ID,
                                        queries,
                                        Optional.of(ProofRequest.epochs()))
                                .join(),
                        batch -> batch.results().size() == keys);
    }

    @Test
    void theQueriesThatAResponseLeavesOutFollow() throws IOException {
        openWith("");
        rewriteBatches(real -> new QueryBatch(
                real.results().subList(0, Math.min(3, real.results().size())), real.proof()));

        readUntilABatch(connect(proxy.uri()), "old");
        readUntilABatch(keep(builder(proxy.uri()).unverifiedReads().connect()), "old");
    }

    @Test
    void aGatewayThatHasAbortedAQueryIsNotAskedForItAgain() throws IOException {
        openWith("");
        AtomicInteger aborted = new AtomicInteger();
        QueryResult tooLong = new QueryResult.Reverted("out-of-resources", "narrow the query");
        rewriteBatches(real -> {
            aborted.addAndGet(real.results().size());
            return new QueryBatch(Collections.nCopies(real.results().size(), Optional.of(tooLong)), real.proof());
        });
        RemoteLedger.Builder unverified = builder(proxy.uri(), second.uri()).unverifiedReads();

        for (RemoteLedger client : List.of(connect(proxy.uri(), second.uri()), keep(unverified.connect()))) {
            repeatUntil(() -> aborted.get() > 0, () -> {
                aborted.set(0);
                proxy.paths.clear();
                readAll(client, "old");
            });

            assertThat(proxy.paths)
                    .filteredOn(path -> path.equals("query-proofs") || path.startsWith("queries/"))
                    .hasSize(KEYS - aborted.get());
        }
    }

    @Test
    void anOverlongQueryInABatchFailsAsItDoesAlone() throws IOException {
        openWith("");
        for (RemoteLedger client : List.of(
                connect(proxy.uri()),
                keep(builder(proxy.uri()).unverifiedReads().connect()))) {
            Throwable alone = catchThrowable(client.query(new Meter.Sum(Meter.ENDLESS))::join);
            proxy.paths.clear();

            repeatUntil(() -> proxy.paths.contains(ROUTE + "/meter/Sum"), () -> {
                List<CompletableFuture<Long>> sums = IntStream.of(1, Meter.ENDLESS, 2)
                        .mapToObj(rows -> client.query(new Meter.Sum(rows)))
                        .toList();

                assertThatThrownBy(sums.get(1)::join).hasMessage(alone.getMessage());
                assertThat(sums.get(2).join()).isEqualTo(2);
            });
        }
    }

    @Test
    void aGatewayWithoutBatchesGetsSingleQueries() throws IOException {
        openWith("");
        proxy.on(ROUTE, request -> {
            batches.incrementAndGet();
            request.respond(404, Bytes.utf8("{\"reason\":\"NOT_FOUND\"}"));
        });

        readUntilABatch(connect(proxy.uri()), "old");
    }

    @Test
    void eachQueryHasItsOwnOutcome() throws IOException {
        openWith("");
        RemoteLedger client = connect(proxy.uri());

        repeatUntil(() -> proxy.paths.contains(ROUTE + "/meter/Sum"), () -> {
            List<CompletableFuture<Long>> sums = IntStream.of(1, 2, -1, 0, 1_001, 400, 700, 3)
                    .mapToObj(rows -> client.query(new Meter.Sum(rows)))
                    .toList();

            assertThatThrownBy(sums.get(2)::join).hasCauseInstanceOf(RevertedException.class);
            assertThatThrownBy(sums.get(3)::join).hasCauseInstanceOf(QueryFailedException.class);
            assertThat(refusalOf(sums.get(4)::join)).hasMessageContaining("at most 1000");
            assertThat(IntStream.of(0, 1, 5, 6, 7)
                            .mapToObj(index -> sums.get(index).join()))
                    .containsExactly(1L, 2L, 400L, 700L, 3L);
        });
    }

    @Test
    void aBatchEndsOnceItHasReadMuch() throws IOException {
        openWith("");
        stock(node).put("large", "x".repeat(60_000)).join();
        Bytes get = new KeyValueContract().codec().encode(new KeyValueContract.Get("stock", "large"));

        QueryBatch batch = node.state()
                .queryBatch(Town.id(FAMILY), KeyValueContract.ID, Collections.nCopies(64, get), Optional.empty())
                .join();

        assertThat(batch.results()).hasSizeBetween(1, 5).allMatch(result -> result.get() instanceof QueryResult.Answer);
    }

    @Test
    void aBatchNeedsTheScopesOfItsQueriesAndOfItsProof() throws IOException {
        openWith("client", "contracts/meter/Granted");
        Bytes granted = new Meter().codec().encode(new Meter.Granted());
        Bytes sum = new Meter().codec().encode(new Meter.Sum(1));

        assertThat(statusOf("Granted", List.of(granted, granted), Optional.empty()))
                .isEqualTo(200);
        assertThat(statusOf("Granted", List.of(granted, granted), Optional.of(ProofRequest.epochs())))
                .isEqualTo(401);
        assertThat(statusOf("Granted", List.of(granted, sum), Optional.empty())).isEqualTo(400);
        assertThat(statusOf("Sum", List.of(sum, sum), Optional.empty())).isEqualTo(401);
    }

    private int statusOf(String name, List<Bytes> queries, Optional<ProofRequest> proof) throws IOException {
        return new BoundedHttp("test", 1 << 20, Duration.ofMinutes(1))
                .post(
                        first.uri().resolve("/v1/encoded/" + ROUTE + "/meter/" + name),
                        "application/octet-stream",
                        QueryBatchCodec.encode(new QueryBatchCodec.BatchRequest(queries, proof))
                                .toArray())
                .status();
    }
}
