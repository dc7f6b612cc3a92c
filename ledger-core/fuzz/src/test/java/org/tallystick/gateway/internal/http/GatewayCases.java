package org.tallystick.gateway.internal.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpRequest;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.api.AsOf;
import org.tallystick.api.HistoryQuery;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.QueryClient;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.store.Content;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.fuzz.FuzzCase;
import org.tallystick.fuzz.SampleLedger;
import org.tallystick.gateway.AddressBook;
import org.tallystick.gateway.GatewayLimits;
import org.tallystick.gateway.internal.access.AccessScope;
import org.tallystick.gateway.internal.access.LocalReaders;
import org.tallystick.gateway.internal.response.MediaTypes;
import org.tallystick.gateway.internal.routes.StaticFiles;
import org.tallystick.gateway.internal.shares.CacheShares;
import org.tallystick.gateway.internal.shares.GatewayCapacity;
import org.tallystick.internal.client.remote.PositionToken;
import org.tallystick.internal.client.remote.QueryBatchCodec;
import org.tallystick.internal.client.remote.SharedRequestCodec;
import org.tallystick.internal.client.remote.SubjectFilter;
import org.tallystick.internal.client.remote.WireCodec;
import org.tallystick.internal.common.schema.ValueJson;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.SignedTransaction;
import org.tallystick.testkit.sim.SimRuntime;
import org.tallystick.testkit.sim.SimScheduler;

/**
 * HTTP requests to a gateway with all its routes, in front of a simulated node. The documented rejection is a problem with
 * any status but 500.
 */
public final class GatewayCases {
    private static final URI ADDRESS = URI.create("http://localhost/");
    private static final InetAddress CLIENT = InetAddress.getLoopbackAddress();
    private static final Pattern INTERNAL_ERROR = Pattern.compile("HTTP/1.1 500 .*", Pattern.DOTALL);
    private static final Pattern PERCENT_ESCAPE = Pattern.compile("%(\\p{XDigit}{2})");

    /** Stands for the size of the body in {@code Content-Length}. */
    private static final String LENGTH = "LENGTH";

    private final SampleLedger sample = new SampleLedger();
    private final StaticFiles files = new StaticFiles(Optional.empty());
    private final SignedTransaction transaction = sample.transactions().get(1);
    private final Hash id = TransactionCodec.id(transaction.body());

    private GatewayCases() {
        sample.append("a/b", Content.of("one"), Content.of("two"));
    }

    public static List<FuzzCase> all() {
        GatewayCases cases = new GatewayCases();
        List<Bytes> seeds = Stream.of(cases.reads(), cases.jsonPosts(), cases.encodedPosts())
                .flatMap(List::stream)
                .toList();
        List<Bytes> forDocument = List.of(request("GET /v1/openapi.json", "", Bytes.EMPTY));
        return List.of(
                FuzzCase.of("HTTP request", seeds, input -> {
                            FuzzCase.rejectUnless(!mayAskForOpenApi(input), "belongs to the next case");
                            cases.serve(input);
                        })
                        .allocating(32),
                // The document describes every contract, so its cost does not depend on the request.
                FuzzCase.of("request for the OpenAPI document", forDocument, input -> {
                            FuzzCase.rejectUnless(mayAskForOpenApi(input), "belongs to the previous case");
                            cases.serve(input);
                        })
                        .allocating(96));
    }

    private static boolean mayAskForOpenApi(Bytes request) {
        return PERCENT_ESCAPE
                .matcher(new String(request.toArray(), StandardCharsets.ISO_8859_1))
                .replaceAll(
                        escape -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(escape.group(1), 16))))
                .contains("/openapi.json");
    }

    private List<Bytes> reads() {
        String token = "Authorization: Bearer " + SampleLedger.ACCOUNT.hash().toHex() + "."
                + sample.ledger().now().plusSeconds(600).toEpochMilli() + "."
                + SampleLedger.SENDER.publicKey().encoded().toHex() + "." + "0".repeat(128) + "\r\n";
        String asset = SampleLedger.ASSET.toHex();
        String account = SampleLedger.ACCOUNT.hash().toHex();
        PositionToken position =
                PositionToken.of(sample.ledger().chainId(), sample.ledger().head());
        Stream<Bytes> anonymous = Stream.of(
                        "/",
                        "/metrics",
                        "/v1/status",
                        "/v1/contracts",
                        "/v1/contracts/token/versions",
                        "/v1/encoded/head",
                        "/v1/encoded/lanes/" + account + "/1",
                        "/v1/encoded/transactions/" + id.toHex(),
                        "/v1/encoded/positions/" + position,
                        "/v1/position?after=" + position,
                        "/v1/transactions?account=" + account + "&contract=token&call=Transfer&status=succeeded",
                        "/v1/blocks?before=3&limit=2",
                        "/v1/blocks/1?index=0&limit=1",
                        "/v1/transactions?limit=2",
                        "/v1/transactions/" + id.toHex(),
                        "/v1/accounts/" + account + "/lanes/1",
                        "/v1/proofs/blocks/1?since=0&link=2",
                        "/v1/proofs/state/token/00",
                        "/v1/proofs/schemas/token?height=1",
                        "/v1/proofs/rows/token/balances?encodedKey=" + asset + account,
                        "/v1/proofs/entries/0?log=a%2Fb",
                        "/v1/proofs/history/2",
                        "/v1/contracts/token/history/balances?limit=2&key=%7B%22asset%22:%22" + asset
                                + "%22,%22account%22:%22" + account + "%22%7D",
                        "/v1/contracts/token/history/assets/value?time=2020-01-31T09:00:00Z&key=" + asset,
                        "/v1/streams/events?from=1&contract=token",
                        "/v1/streams/blocks?from=1&wait=false")
                .map(target ->
                        request("GET " + target, "Ledger-Min-Height: 1\r\nOrigin: http://localhost\r\n", Bytes.EMPTY));
        return Stream.concat(anonymous, Stream.of(request("GET /v1/blocks/1", token, Bytes.EMPTY)))
                .toList();
    }

    private List<Bytes> jsonPosts() {
        String account = SampleLedger.ACCOUNT.hash().toHex();
        Map<String, Object> balance = Map.of("asset", SampleLedger.ASSET.toHex(), "account", account);
        Map<String, Object> transfer =
                Map.of("asset", SampleLedger.ASSET.toHex(), "to", account, "amount", "1", "memo", "00");
        return List.of(
                json(
                        "/v1/transactions",
                        JsonText.object(
                                "body",
                                        TransactionCodec.encodeBody(transaction.body())
                                                .toHex(),
                                "signatures",
                                        transaction.signatures().stream()
                                                .map(ValueJson::scalar)
                                                .toList())),
                json("/v1/contracts/token/queries/BalanceOf", new TreeMap<>(balance)),
                json(
                        "/v1/contracts/token/calls/Transfer",
                        JsonText.object(
                                "sender", account, "lane", 1, "idempotencyKey", "a", "call", new TreeMap<>(transfer))),
                json("/v1/read-barrier", JsonText.object()),
                json(
                        "/v1/batches",
                        JsonText.object(
                                "sender",
                                account,
                                "calls",
                                List.of(JsonText.object(
                                        "contract", "token", "name", "Transfer", "value", new TreeMap<>(transfer))))));
    }

    private List<Bytes> encodedPosts() {
        Bytes call = transaction.body().call();
        Bytes key = WireCodec.encode(out -> out.hash(SampleLedger.ASSET).hash(SampleLedger.ACCOUNT.hash()));
        HistoryQuery<Bytes> history = HistoryQuery.encoded(TokenContract.ID, "balances", key);
        ProofRequest ofReceipt = ProofRequest.receipt(id).linking(1);
        Bytes query = new TokenContract()
                .codec()
                .encode(new TokenContract.BalanceOf(SampleLedger.ASSET, SampleLedger.ACCOUNT));
        return List.of(
                encoded("transactions", out -> out.raw(TransactionCodec.encode(transaction))),
                encoded("transactions?trustedEpoch=0", out -> out.raw(TransactionCodec.encode(transaction))),
                encoded(
                        "receipts/log/*?from=1",
                        out -> out.raw(SubjectFilter.of(List.of("a/b ")).encode())),
                encoded(
                        "submissions",
                        out -> out.raw(
                                SharedRequestCodec.encodeRequest(List.of(TransactionCodec.encode(transaction), call)))),
                encoded(
                        "quotes",
                        out -> WireCodec.write(
                                new WireCodec.QuotedCall(SampleLedger.ACCOUNT, TokenContract.ID, call), out)),
                encoded("queries/token/BalanceOf", out -> out.raw(query)),
                encoded(
                        "query-batches/token/BalanceOf",
                        out -> out.raw(QueryBatchCodec.encode(
                                new QueryBatchCodec.BatchRequest(List.of(query, query), Optional.of(ofReceipt))))),
                encoded("history/token/balances", out -> WireCodec.write(history, out)),
                encoded(
                        "history/token/balances/value",
                        out -> WireCodec.write(new WireCodec.AsOfRequest(key, AsOf.height(1)), out)),
                encoded("proofs", out -> WireCodec.write(ofReceipt, out)),
                encoded("query-proofs", out -> WireCodec.write(ProofRequest.answer(TokenContract.ID, query), out)),
                encoded(
                        "sequence-proofs",
                        out -> WireCodec.write(new WireCodec.SequenceSearch(transaction, 1, ofReceipt), out)));
    }

    private static Bytes json(String path, Object body) {
        return post(path, MediaTypes.JSON, Bytes.utf8(JsonText.compact(body)));
    }

    private static Bytes encoded(String path, Consumer<CanonicalWriter> body) {
        return post("/v1/encoded/" + path, MediaTypes.BINARY, WireCodec.encode(body));
    }

    private static Bytes post(String path, String type, Bytes body) {
        return request("POST " + path, "Content-Type: " + type + "\r\nContent-Length: " + LENGTH + "\r\n", body);
    }

    private static Bytes request(String methodAndTarget, String headers, Bytes body) {
        String head = methodAndTarget + " HTTP/1.1\r\nHost: localhost\r\n" + headers + "\r\n";
        return new CanonicalWriter(0).raw(Bytes.utf8(head)).raw(body).toBytes();
    }

    private void serve(Bytes input) throws MalformedException {
        String request = new String(input.toArray(), StandardCharsets.ISO_8859_1);
        int bodySize = request.length() - request.indexOf("\r\n\r\n") - 4;
        String response = exchange(request.replace(LENGTH, Integer.toString(bodySize)));
        assertThat(response).doesNotMatch(INTERNAL_ERROR);
        FuzzCase.rejectUnless(response.startsWith("HTTP/1.1 2"), response);
    }

    /** Starts a gateway for each request, so that no request is limited because of earlier ones. */
    private String exchange(String request) {
        SimScheduler scheduler = new SimScheduler();
        SimRuntime runtime = SampleLedger.runtime(scheduler);
        GatewayLimits limits = GatewayLimits.DEFAULT;
        GatewayServer server = new GatewayServer(
                awaiting(Ledger.class, sample.ledger(), runtime),
                "",
                new GatewaySettings(
                        Set.of(),
                        LocalReaders.of(SampleLedger.ACCOUNT),
                        Set.of(AccessScope.ALL),
                        Optional.empty(),
                        List.of(),
                        AddressBook.EMPTY,
                        true),
                new PortResources(limits, files, CacheShares.ofDedicatedPort(), SampleLedger.ANY_SIGNATURE));
        ConnectionServices services = new ConnectionServices(
                new SingleSiteRouter(server.site()),
                new HeadReader(new TrustedProxies(List.of())),
                new GatewayTimeouts(limits.timeout()),
                new GatewayCapacity(limits, runtime::nanoTime),
                runtime::nanoTime,
                Optional::empty);
        EmbeddedChannel channel = new EmbeddedChannel();
        new ConnectionPipeline(services, Optional.empty(), runtime).attach(channel, CLIENT);
        channel.writeInbound(Unpooled.copiedBuffer(request, StandardCharsets.ISO_8859_1));
        runTasks(channel, scheduler);
        StringBuilder response = new StringBuilder();
        for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
            response.append(part.toString(StandardCharsets.ISO_8859_1));
            part.release();
        }
        channel.finishAndReleaseAll();
        runTasks(channel, scheduler);
        server.close();
        return response.toString();
    }

    private void runTasks(EmbeddedChannel channel, SimScheduler scheduler) {
        long steps;
        do {
            steps = scheduler.steps();
            channel.runPendingTasks();
            scheduler.run(Duration.ofMillis(1).toNanos());
        } while (scheduler.steps() > steps);
        channel.runPendingTasks();
    }

    /** Wraps a part of the ledger's API so that each future is complete when it is returned, since routes block on them. */
    private <T> T awaiting(Class<T> type, Object target, SimRuntime runtime) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (method.getName().equals("newRuntime")) {
                return runtime;
            }
            Object result;
            try {
                result = method.invoke(target, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
            if (result instanceof CompletableFuture<?> future) {
                sample.cluster()
                        .scheduler()
                        .runUntil(future::isDone, Duration.ofMinutes(1).toNanos());
                assertThat(sample.cluster().checks().violations()).isEmpty();
                assertThat(future).isDone();
            }
            Class<?> returned = method.getReturnType();
            return returned == QueryClient.class
                            || (returned.isInterface()
                                    && returned.getSimpleName().startsWith("Ledger"))
                    ? awaiting(returned, result, runtime)
                    : result;
        };
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private record SingleSiteRouter(GatewaySite front) implements SiteRouter {
        @Override
        public SiteChoice route(HttpRequest head) {
            return SiteChoice.of(front, new GatewayAddresses(List.of(ADDRESS)).resolve(head));
        }
    }
}
