package org.tallystick.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.tallystick.fixtures.Town.FAMILY;
import static org.tallystick.fixtures.Town.FOUNDATION;
import static org.tallystick.fixtures.Town.MUNICIPALITY;

import java.lang.reflect.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.api.LedgerState;
import org.tallystick.api.QueryClient;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.fixtures.Grants;
import org.tallystick.fixtures.Town;
import org.tallystick.internal.common.schema.ValueJson;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.Transaction;

@Tag("slow")
class GatewayLimitsTest extends GatewayFixture {
    @Test
    void whatIsTooLargeOrNestedIsRejectedWithItsLimit() throws Exception {
        gateway.publicScope("client");
        open();
        assertThat(status(raw("POST /v1/transactions HTTP/1.1\nHost: HOST\nContent-Length: 9999999\n\n")))
                .isEqualTo("413");
        assertThat(status(raw("POST /v1/transactions HTTP/1.1\nHost: HOST\nTransfer-Encoding: chunked\n\nfffff\n"
                        + "x".repeat(300_000))))
                .isEqualTo("413");
        assertThat(status(raw("GET / HTTP/1.1\nHost: HOST\nX: " + "x".repeat(9_000) + "\n\n")))
                .isEqualTo("400");
        assertThat(status(raw("POST /v1/transactions HTTP/1.1\nHost: HOST\nTransfer-Encoding: chunked\n\n"
                        + "1\nx\n".repeat(99))))
                .isEqualTo("408");
        assertThat(post("/v1/transactions", "[".repeat(100_000)).body()).contains("more than 16 nested");
    }

    @Test
    void noHeaderMakesTheGatewayWaitForABodyThatAProxyDoesNotSend() throws Exception {
        open();

        Socket socket = raw("GET / HTTP/1.1\nHost: HOST\nSec-WebSocket-Key1: a\nSec-WebSocket-Key2: b\n\n");

        assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                .startsWith("HTTP/1.1 400");
    }

    @Test
    void aRequestByteByByteOrHalfSentEnds() throws Exception {
        gateway.limits(new GatewayLimits(10, 1_000, Duration.ofSeconds(3)));
        open();
        Socket half = raw("GET / HT");
        try (Socket slow = raw("GET /")) {
            slow.setTcpNoDelay(true);
            await().pollInterval(Duration.ofMillis(10)).until(() -> {
                slow.getOutputStream().write('x');
                return slow.getInputStream().available() > 0;
            });
            assertThat(new String(
                            slow.getInputStream()
                                    .readNBytes(slow.getInputStream().available()),
                            StandardCharsets.UTF_8))
                    .contains("408", "fragments of at least");
        }
        assertThat(status(half)).isEqualTo("408");
    }

    @Test
    void fiveThousandIdleConnectionsDisplaceOnlyEachOther() throws Exception {
        open();
        Stream<String> blocks = lines(request("/v1/streams/blocks"));
        List<Socket> idle = new ArrayList<>();
        try {
            for (int i = 0; i < 5_000; i++) {
                idle.add(raw(""));
            }
            assertThat(idle.get(3_000).getInputStream().read()).isEqualTo(-1);
            assertThat(outcome(get("/v1/status"))).isEqualTo("200");
            Town.call(ledger, Town.grant(1, 1, ""));
            assertThat(blocks.anyMatch(line -> line.contains("transactionCount")))
                    .isTrue();
        } finally {
            for (Socket socket : idle) {
                socket.close();
            }
        }
    }

    @Test
    void aReaderThatNeverReadsLosesItsPlaceAndDelaysNoOther() throws Exception {
        gateway.limits(new GatewayLimits(10, 100_000, Duration.ofSeconds(2))).publicScope("");
        open();
        String ask = "GET /v1/streams/events?from=0 HTTP/1.1\nHost: HOST\n\n";
        IntStream.range(0, 400)
                .mapToObj(i -> ledger.account(FAMILY).callForOutcome(Town.grant(1, i, "\t".repeat(3_000))))
                .toList()
                .forEach(CompletableFuture::join);
        try (Socket deaf = raw(ask)) {
            await().until(() -> deaf.getInputStream().available() > 0);
            assertThat(status(raw(ask))).as("one stream for this address").isEqualTo("503");
            assertThat(lines(request("/v1/streams/events?from=0"))
                            .filter(line -> line.startsWith("data"))
                            .limit(400)
                            .distinct()
                            .count())
                    .isEqualTo(400);
            await().atMost(Duration.ofSeconds(60)).until(() -> status(raw(ask)).equals("200"));
        }
    }

    @Test
    void aQueryThatReadsForEverEndsAndUsesUpOnlyItsReadersBudget() {
        gateway.limits(new GatewayLimits(10, 1, Duration.ofSeconds(60)));
        open();
        assertThat(outcome(post("/v1/contracts/grants/queries/Endless", "{}"))).isEqualTo("422 out-of-resources");
        await().atMost(Duration.ofMinutes(1))
                .until(() -> outcome(post("/v1/contracts/grants/queries/Endless", "{}"))
                        .equals("429 TOO_MANY_REQUESTS"));
        signIn(FOUNDATION);
        assertThat(outcome(get("/v1/status"))).isEqualTo("200");
    }

    private static QueryClient withSlowTokens(QueryClient real, CompletableFuture<Void> end) {
        return intercept(
                QueryClient.class,
                real,
                (method, arguments, answer) -> arguments[0].equals(TokenContract.ID)
                        ? end.thenCompose(ended -> (CompletableFuture<?>) answer)
                        : answer);
    }

    /** The gateway on a ledger whose queries of the token wait, as no contract can make them. */
    private LedgerService behindSlowTokens(CompletableFuture<Void> end) {
        return new LedgerService() {
            @Override
            public void start(Ledger real) {
                LedgerState slow = intercept(
                        LedgerState.class,
                        real.state(),
                        (method, arguments, answer) ->
                                method.equals("asReader") ? withSlowTokens((QueryClient) answer, end) : answer);
                gateway.start(intercept(
                        Ledger.class, real, (method, arguments, answer) -> method.equals("state") ? slow : answer));
            }

            @Override
            public void close() {
                gateway.close();
            }
        };
    }

    private interface Interceptor {
        Object replace(String method, Object[] arguments, Object answer);
    }

    private static <T> T intercept(Class<T> type, T real, Interceptor interceptor) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) ->
                        interceptor.replace(method.getName(), arguments, method.invoke(real, arguments))));
    }

    @Test
    void aQueryThatNeverReturnsIsNotStartedAgain() {
        CompletableFuture<Void> end = new CompletableFuture<>();
        gateway.limits(new GatewayLimits(10, 100_000, Duration.ofSeconds(4)));
        ledger = Town.node(directory).service(behindSlowTokens(end)).open();
        ledger.ready().join();
        signIn(MUNICIPALITY);
        String path = "/v1/contracts/token/queries/AssetOf";
        String asset = "{\"asset\": \"" + Hash.ZERO.toHex() + "\"}";
        assertThat(outcome(post(path, asset))).isEqualTo("504 TIMEOUT");
        assertThat(outcome(post(path, asset))).isEqualTo("503 BUSY");
        assertThat(outcome(post("/v1/contracts/grants/queries/WhoAsks", "{}"))).isEqualTo("200");
        end.complete(null);
        await().until(() -> outcome(post(path, asset)).equals("200"));
    }

    @Test
    void onlyOneRequestWaitsForAPendingTransaction() throws Exception {
        gateway.publicScope("client");
        open();
        Transaction early = Transaction.builder(ledger.chainId(), Town.id(FAMILY))
                .laneAndSequence(0, 1)
                .validUntil(ledger.now().plusSeconds(100))
                .call(new ContractId("grants"), new Grants().codec().encode(new Grants.Withdraw(1)))
                .build();
        Object signature = ValueJson.scalar(
                TransactionCodec.sign(early, List.of(FAMILY)).signatures().get(0));
        String body = JsonText.compact(
                Map.of("body", TransactionCodec.encodeBody(early).toHex(), "signatures", List.of(signature)));
        String ask = "POST /v1/transactions HTTP/1.1\nHost: HOST\nContent-Type: application/json\nContent-Length: "
                + body.length() + "\n\n" + body;
        Socket first = raw(ask);
        await().until(() -> ledger.operations().metrics().pending() == 1);
        assertThat(status(raw(ask))).isEqualTo("202");
        Transaction before = Transaction.builder(ledger.chainId(), early.sender())
                .laneAndSequence(0, 0)
                .validUntil(ledger.now().plusSeconds(100))
                .call(early.contract(), early.call())
                .build();
        ledger.submitForOutcome(TransactionCodec.sign(before, List.of(FAMILY)));
        assertThat(status(first)).isEqualTo("200");
    }

    @Test
    void anAddressWithoutBudgetStillGetsTheHealth() {
        gateway.limits(new GatewayLimits(10, 1, Duration.ofSeconds(60))).publicScope("");
        open();
        token = null;
        await().atMost(Duration.ofMinutes(1))
                .until(() -> post("/v1/contracts/grants/queries/Endless", "{}").statusCode() == 429);
        assertThat(outcome(get("/health/live"))).isEqualTo("200");
    }
}
