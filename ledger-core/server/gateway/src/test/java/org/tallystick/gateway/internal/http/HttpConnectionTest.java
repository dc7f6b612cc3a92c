package org.tallystick.gateway.internal.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.util.NetUtil;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.SequenceInputStream;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.gateway.GatewayLimits;
import org.tallystick.gateway.internal.ManualRuntime;
import org.tallystick.gateway.internal.TestRequests;
import org.tallystick.gateway.internal.access.AccessScope;
import org.tallystick.gateway.internal.access.LocalReaders;
import org.tallystick.gateway.internal.access.ReaderAuthorizer;
import org.tallystick.gateway.internal.request.AuthorizedRequest;
import org.tallystick.gateway.internal.response.Download;
import org.tallystick.gateway.internal.response.GatewayResponse;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.response.MediaTypes;
import org.tallystick.gateway.internal.response.RequestParts;
import org.tallystick.gateway.internal.routes.Route;
import org.tallystick.gateway.internal.routes.RouteAccess;
import org.tallystick.gateway.internal.routes.RouteDescription.ResponseFormat;
import org.tallystick.gateway.internal.routes.RouteGroup;
import org.tallystick.gateway.internal.routes.RouteTable;
import org.tallystick.gateway.internal.routes.RouteWorker;
import org.tallystick.gateway.internal.routes.StaticFiles;
import org.tallystick.gateway.internal.shares.CacheShares;
import org.tallystick.gateway.internal.shares.GatewayCapacity;
import org.tallystick.gateway.internal.shares.GatewayPayer;
import org.tallystick.gateway.internal.shares.WorkBudgets;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** One connection with its whole pipeline, on a channel without a socket and with a clock that the test moves. */
class HttpConnectionTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration MOMENT = Duration.ofMillis(1);
    private static final InetAddress PEER = NetUtil.createInetAddressFromIpAddressString("192.0.2.1");
    private static final int LARGE = 20_000;
    private static final int MAX_TRANSACTION_BYTES = 10_000;

    private final ManualRuntime runtime = new ManualRuntime();
    private final WorkBudgets budgets = new WorkBudgets(100, runtime::nanoTime);
    private final GatewayCapacity capacity = new GatewayCapacity(GatewayLimits.DEFAULT, runtime::nanoTime);
    private final List<WeakReference<GatewayResponse>> largeResponses = new ArrayList<>();
    private final Map<String, CompletableFuture<GatewayResponse>> parts = new LinkedHashMap<>();
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final HttpConnection connection =
            new ConnectionPipeline(services(), Optional.empty(), runtime).attach(channel, PEER);

    /** No test signs in or opens a stream, so the connection needs neither a ledger nor a feed. */
    private ConnectionServices services() {
        RouteTable table = new RouteTable(routes(), new StaticFiles(Optional.empty()));
        ReaderAuthorizer readers = new ReaderAuthorizer(
                /* ledger= */ null,
                LocalReaders.of(),
                Set.of(AccessScope.CLIENT),
                runtime,
                budgets,
                CacheShares.ofDedicatedPort(),
                SignatureProvider.PORTABLE.verifier());
        GatewaySite site = new GatewaySite(
                "",
                new CorsPolicy(Set.of(), List.of()),
                new SizeLimits(
                        () -> MAX_TRANSACTION_BYTES,
                        false,
                        List.of(new RouteGroup("/relay", List.of(), 36 << 10, true, List.of(), true))),
                budgets,
                new Dispatcher(table, readers, budgets, FreshnessCheck.NONE, runtime),
                Optional.empty());
        HeadReader heads = new HeadReader(new TrustedProxies(List.of()));
        return new ConnectionServices(
                new OnlySite(site), heads, new GatewayTimeouts(TIMEOUT), capacity, runtime::nanoTime, Optional::empty);
    }

    private record OnlySite(GatewaySite front) implements SiteRouter {
        @Override
        public SiteChoice route(HttpRequest head) {
            return SiteChoice.of(front, new GatewayAddresses(List.of(TestRequests.GATEWAY)).resolve(head));
        }
    }

    private List<Route> routes() {
        ResponseFormat json = new ResponseFormat(MediaTypes.JSON, Object.class);
        return List.of(
                open(Route.get("/health")).access(RouteAccess.PUBLIC).respondJson(Object.class, request -> "well"),
                open(Route.post("/size")).respondJson(Object.class, request -> request.takeBody().length),
                open(Route.post("/v1/deposits/size")).respondJson(Object.class, request -> request.takeBody().length),
                ofRelay(Route.post("/relay/size"))
                        .respondJson(
                                Object.class, request -> request.takeBytes().size()),
                ofRelay(Route.get("/relay/large")).respondJson(Object.class, request -> "x".repeat(LARGE)),
                ofRelay(Route.get("/relay/file"))
                        .respondAsync(json, request -> download(InputStream.nullInputStream())),
                ofRelay(Route.get("/relay/broken")).respondAsync(json, request -> download(new PipedInputStream())),
                open(Route.get("/large")).respondAsync(json, request -> largeResponse()),
                open(Route.get("/echo")).respondJson(Object.class, request -> {
                    throw HttpProblem.notFound("x".repeat(LARGE));
                }),
                open(Route.post("/shared")).respondAsync(json, HttpConnectionTest::splitAtCommas),
                open(Route.post("/part")).respondAsync(json, this::startPart),
                open(Route.get("/hang")).respondAsync(json, request -> new CompletableFuture<>()),
                open(Route.get("/pending")).respondAsync(json, request -> {
                    request.progress().setTransaction(Hash.ZERO);
                    return new CompletableFuture<>();
                }));
    }

    private static CompletableFuture<RequestParts> splitAtCommas(AuthorizedRequest request) {
        List<Bytes> bodies = Stream.of(request.takeBytes().toUtf8().split(","))
                .map(Bytes::utf8)
                .toList();
        return CompletableFuture.completedFuture(new RequestParts("/part", bodies));
    }

    /** Acts like a submission, which is free if its body says that it becomes final. */
    private CompletableFuture<GatewayResponse> startPart(AuthorizedRequest request) {
        String body = request.takeBytes().toUtf8();
        request.progress().setTransaction(Hash.ZERO);
        request.progress().setMadeFinal(body.startsWith("final"));
        return parts.computeIfAbsent(body, unused -> new CompletableFuture<>());
    }

    private String share(String bodies) {
        return send(head("POST /shared", "Content-Length: " + bodies.length()) + bodies);
    }

    /** Completes a part, and returns what the gateway writes once it has waited for further ones. */
    private String finish(String part, String response) {
        parts.get(part).complete(GatewayResponse.ok(MediaTypes.BINARY, Bytes.utf8(response)));
        channel.advanceTimeBy(1, TimeUnit.MILLISECONDS);
        return received();
    }

    private static Route.RouteBuilder open(Route.RouteBuilder route) {
        return route.id("test").access(RouteAccess.CLIENT).on(RouteWorker.INLINE);
    }

    private static Route.RouteBuilder ofRelay(Route.RouteBuilder route) {
        return route.id("test")
                .access(RouteAccess.OPEN)
                .on(RouteWorker.PROVIDER)
                .providedUnder("/relay");
    }

    private CompletableFuture<GatewayResponse> largeResponse() {
        GatewayResponse response = GatewayResponse.ok(MediaTypes.BINARY, Bytes.wrap(new byte[LARGE]));
        largeResponses.add(new WeakReference<>(response));
        return CompletableFuture.completedFuture(response);
    }

    /** Lets another connection of the same client take all memory. */
    private void fillMemory() {
        capacity.open(GatewayPayer.of(PEER), () -> {}).holdBytes(32 << 20);
    }

    /** A file of more than one piece, and then whatever its end gives. */
    private static CompletableFuture<Download> download(InputStream end) {
        InputStream beginning = new ByteArrayInputStream("#".repeat(LARGE).getBytes(StandardCharsets.UTF_8));
        return CompletableFuture.completedFuture(
                new Download("a.bel", MediaTypes.BINARY, new SequenceInputStream(beginning, end), LARGE));
    }

    /** Sends bytes, and returns what the gateway writes until all steps of a long response have run. */
    private String sendAndDrain(String text) {
        return send(text) + Stream.generate(this::received).limit(10).collect(Collectors.joining());
    }

    @AfterEach
    void closeChannel() {
        channel.finishAndReleaseAll();
    }

    private static String head(String methodAndTarget, String... headers) {
        String more = Stream.of(headers).map(header -> header + "\r\n").collect(Collectors.joining());
        return methodAndTarget + " HTTP/1.1\r\nHost: ledger.example\r\nContent-Type: application/json\r\n" + more
                + "\r\n";
    }

    /** Sends bytes, and returns what the gateway writes without time passing. */
    private String send(String text) {
        channel.writeInbound(Unpooled.copiedBuffer(text, StandardCharsets.UTF_8));
        return received();
    }

    /** Lets time pass, and returns what the gateway then writes. */
    private String after(Duration time) {
        runtime.advance(time);
        connection.tick();
        return received();
    }

    private String received() {
        channel.runPendingTasks();
        runtime.runTasks();
        channel.runPendingTasks();
        StringBuilder text = new StringBuilder();
        for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
            text.append(part.toString(StandardCharsets.UTF_8));
            part.release();
        }
        return text.toString();
    }

    private long capacityInUse(String resource) {
        return capacity.metrics().stream()
                .filter(series ->
                        series.family().endsWith("_places") && series.labels().containsValue(resource))
                .mapToLong(series -> (long) series.value())
                .sum();
    }

    @Test
    void aConnectionServesRequestsInTurnAndClosesWhenIdleForThreeTimeouts() {
        assertThat(send(head("GET /health"))).startsWith("HTTP/1.1 200").contains("keep-alive: timeout=20");
        assertThat(send(head("POST /size", "Content-Length: 3") + "123")).endsWith("\r\n\r\n3");

        after(TIMEOUT.multipliedBy(3).minus(MOMENT));
        assertThat(channel.isOpen()).isTrue();
        after(MOMENT);
        assertThat(channel.isOpen()).isFalse();
        assertThat(capacityInUse("connections")).isZero();
    }

    @Test
    void thePartsOfASharedRequestStartInOrderAndHoldASlotEachUntilTheirResponse() {
        share("c,a,b");
        assertThat(parts.keySet()).containsExactly("c", "a", "b");
        assertThat(capacityInUse("connections")).isEqualTo(3);

        assertThat(finish("b", "of b")).startsWith("HTTP/1.1 200").contains("x-accel-buffering: no", "of b");
        assertThat(capacityInUse("connections")).isEqualTo(2);
        assertThat(finish("c", "of c") + finish("a", "of a")).contains("of c").endsWith("of a\r\n0\r\n\r\n");

        assertThat(send(head("GET /health"))).startsWith("HTTP/1.1 200");
        assertThat(capacityInUse("connections")).isOne();
    }

    @Test
    void aSharedRequestCostsWhatItsPartsDo() {
        budgets.charge(GatewayPayer.of(PEER), 5_000 - 10.5);
        share("final 1,final 2,wasted 1,wasted 2");
        List.copyOf(parts.keySet()).forEach(part -> finish(part, "done"));
        assertThat(budgets.allows(GatewayPayer.of(PEER))).isTrue();

        share("wasted 1,final 3"); // the first is complete already, and uses up the budget
        assertThat(parts).doesNotContainKey("final 3");
        assertThat(share("final 4,final 5")).isEmpty();
        assertThat(after(SECOND)).startsWith("HTTP/1.1 429");
    }

    @Test
    void aClientThatDisconnectsPaysForEachWaitingPart() {
        budgets.charge(GatewayPayer.of(PEER), 5_000 - 14);
        share("a,b,c");
        channel.close();

        assertThat(budgets.allows(GatewayPayer.of(PEER))).isFalse();
        assertThat(capacityInUse("connections")).isZero();
    }

    @Test
    void aPartThatIsNotFinalInTimeIsIndeterminate() {
        share("stuck,quick");
        finish("quick", "done");

        assertThat(after(TIMEOUT.multipliedBy(3).minus(MOMENT))).isEmpty();
        assertThat(after(MOMENT)).contains("INDETERMINATE").endsWith("0\r\n\r\n");
        assertThat(channel.isOpen()).isTrue();
    }

    @Test
    void aSharedResponseWithoutMemoryClosesItsConnection() {
        fillMemory();
        share("a,b");

        assertThat(finish("a", "x".repeat(LARGE))).doesNotContain("xxx");
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void aDepositGetsMoreTimeOnlyForWhatHasArrived() {
        send(head("POST /v1/deposits/size", "Content-Length: 8000000"));
        send("x".repeat(320 << 10));

        assertThat(after(TIMEOUT.multipliedBy(2).minus(MOMENT))).isEmpty();
        assertThat(after(MOMENT)).startsWith("HTTP/1.1 408");
        assertThat(capacityInUse("bytes")).isZero();
    }

    @Test
    void aRequestThatStaysHalfSentIsRejectedAndItsClientHasASecondToReadThat() {
        send(head("POST /size", "Content-Length: 3") + "1");

        assertThat(after(TIMEOUT.minus(MOMENT))).isEmpty();
        assertThat(after(MOMENT)).startsWith("HTTP/1.1 408").contains("connection: close");
        assertThat(channel.isOpen()).isTrue();
        after(SECOND);
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void aHandlerThatDoesNotRespondTimesOut() {
        send(head("GET /hang"));

        assertThat(after(TIMEOUT.minus(MOMENT))).isEmpty();
        assertThat(after(MOMENT)).startsWith("HTTP/1.1 504");
    }

    @Test
    void aTransactionHasThreeTimeoutsAndIsThenIndeterminateNotFailed() {
        send(head("GET /pending"));

        assertThat(after(TIMEOUT.multipliedBy(3).minus(MOMENT))).isEmpty();
        assertThat(after(MOMENT)).startsWith("HTTP/1.1 202").contains("INDETERMINATE", Hash.ZERO.toHex());
    }

    @Test
    void anAdmittedClientIsAskedForItsBody() {
        assertThat(send(head("POST /size", "Content-Length: 2", "Expect: 100-continue")))
                .startsWith("HTTP/1.1 100");
        assertThat(send("12")).startsWith("HTTP/1.1 200").endsWith("2");
    }

    @Test
    void aLargeBodyHoldsMemoryUntilItsClientHangsUp() {
        send(head("POST /size", "Content-Length: 30000"));
        send("x".repeat(20_000));
        assertThat(capacityInUse("bytes")).isEqualTo(20_000);

        channel.close();

        assertThat(capacityInUse("bytes")).isZero();
    }

    @Test
    void aReplyCountsAsMemoryForAsLongAsItsConnectionKeepsIt() {
        assertThat(sendAndDrain(head("GET /relay/large"))).startsWith("HTTP/1.1 200");
        assertThat(capacityInUse("bytes")).isZero();

        assertThat(sendAndDrain(head("GET /relay/large") + head("GET /health"))).startsWith("HTTP/1.1 200");
        assertThat(capacityInUse("bytes")).isGreaterThan(LARGE);
        after(SECOND);
        assertThat(capacityInUse("bytes")).isZero();
    }

    @Test
    void aLargeProblemCountsAsMemory() {
        assertThat(sendAndDrain(head("GET /echo") + head("GET /health"))).startsWith("HTTP/1.1 404");

        assertThat(capacityInUse("bytes")).isGreaterThan(LARGE);
    }

    @Test
    void aLargeProblemThatFindsNoMemoryIsNotSent() {
        fillMemory();

        assertThat(sendAndDrain(head("GET /echo"))).startsWith("HTTP/1.1 503").hasSizeLessThan(1_000);
        assertThat(send(head("GET /health"))).startsWith("HTTP/1.1 200");
    }

    @Test
    void aResponseThatGetsNoMemoryIsNotRetained() {
        fillMemory();

        assertThat(sendAndDrain(head("GET /large") + head("GET /health"))).startsWith("HTTP/1.1 503");

        System.gc();
        assertThat(channel.isOpen()).isTrue();
        assertThat(largeResponses).singleElement().matches(response -> response.refersTo(null), "is collected");
    }

    @Test
    void onlyAPostHasABody() {
        assertThat(send(head("GET /health", "Content-Length: 1") + "x")).startsWith("HTTP/1.1 400");
    }

    @Test
    void aClientThatPipelinesGetsOnlyItsFirstResponse() {
        assertThat(send(head("GET /health") + head("GET /health")))
                .containsOnlyOnce("HTTP/1.1")
                .contains("connection: close");
    }

    @Test
    void aRejectedClientThatContinuesSendingIsNoLongerRead() {
        assertThat(send(head("POST /size", "Content-Length: 9999999"))).startsWith("HTTP/1.1 413");
        assertThat(channel.config().isAutoRead()).isTrue();

        send("x".repeat(200_000));

        assertThat(channel.config().isAutoRead()).isFalse();
    }

    @Test
    void aClientWithoutBudgetGetsItsFirstProbeImmediatelyAndAllElseASecondLate() {
        budgets.charge(TestRequests.CLIENT, Double.MAX_VALUE);

        assertThat(send(head("GET /health"))).startsWith("HTTP/1.1 200");
        assertThat(send(head("GET /health"))).isEmpty();
        assertThat(after(SECOND)).startsWith("HTTP/1.1 200");
        assertThat(send(head("GET /hang"))).isEmpty();
        assertThat(after(SECOND)).startsWith("HTTP/1.1 429").contains("retry-after: 1");
    }

    @Test
    void anOpenRouteServesAClientWithoutBudgetAndDelaysOnlyLargeResponses() {
        budgets.charge(TestRequests.CLIENT, Double.MAX_VALUE);

        for (int request = 0; request < 2; request++) {
            assertThat(sendAndDrain(head("POST /relay/size", "Content-Length: 3", "Authorization: Bearer x") + "123"))
                    .startsWith("HTTP/1.1 200")
                    .endsWith("\r\n\r\n3");
        }
        assertThat(sendAndDrain(head("GET /relay/large"))).isEmpty();
        assertThat(after(SECOND)).startsWith("HTTP/1.1 200");
    }

    @Test
    void aRouteProviderTakesNoBodyAboveItsOwnLimit() {
        assertThat(send(head("POST /relay/size", "Content-Length: 40000"))).startsWith("HTTP/1.1 413");
    }

    @Test
    void aDownloadEndsWithTheLastChunkAndFreesItsPlace() {
        String response = sendAndDrain(head("GET /relay/file"));

        assertThat(response).contains("filename=\"a.bel\"").endsWith("\r\n0\r\n\r\n");
        assertThat(response.chars().filter(character -> character == '#')).hasSize(LARGE);
        assertThat(channel.isOpen()).isFalse();
        assertThat(capacityInUse("streams")).isZero();
    }

    @Test
    void aDownloadNeedsMemoryForWhatItsContentKeeps() {
        fillMemory();

        assertThat(sendAndDrain(head("GET /relay/file"))).startsWith("HTTP/1.1 503");
        assertThat(capacityInUse("streams")).isZero();
    }

    @Test
    void aDownloadThatFailsDoesNotLookComplete() {
        assertThat(sendAndDrain(head("GET /relay/broken"))).contains("#").doesNotEndWith("\r\n0\r\n\r\n");
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void eachRequestMayHaveAHundredHeaderFields() {
        String[] fields = Collections.nCopies(98, "a:").toArray(String[]::new);

        assertThat(send(head("GET /health", fields))).startsWith("HTTP/1.1 200");
        assertThat(send(head("GET /health", fields))).startsWith("HTTP/1.1 200");
    }

    @Test
    void aHeadWithTooManyFieldsIsRejectedBeforeItIsComplete() {
        assertThat(send("GET /health HTTP/1.1\r\nHost: ledger.example\r\n" + "a:\r\n".repeat(101)))
                .startsWith("HTTP/1.1 400")
                .contains("at most 100 header fields");
    }

    @Test
    void tooManyTrailersAreRejectedBeforeTheyAreComplete() {
        assertThat(send(head("POST /size", "Transfer-Encoding: chunked") + "0\r\n" + "a:\r\n".repeat(102)))
                .startsWith("HTTP/1.1 400")
                .contains("at most 100 header fields");
    }

    @Test
    void theHeadOfADownloadReadsNothing() {
        assertThat(sendAndDrain(head("HEAD /relay/broken")))
                .startsWith("HTTP/1.1 200")
                .doesNotContain("#");
    }
}
