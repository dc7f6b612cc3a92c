package org.tallystick.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.Ledger;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.gateway.bootstrap.HttpPort;
import org.tallystick.gateway.spi.AccessRule;
import org.tallystick.gateway.spi.RouteException;
import org.tallystick.gateway.spi.RouteProvider;
import org.tallystick.gateway.spi.RouteRegistry;
import org.tallystick.gateway.spi.RouteSpec;
import org.tallystick.gateway.spi.StreamedFile;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import tools.jackson.databind.JsonNode;

class RouteProviderTest extends SharedPortFixture {
    private static final String DELFT = "/ledgers/delft";
    private static final Note NOTE = new Note("hello", Optional.empty());

    private HttpPort port;

    private record Note(String text, Optional<AccountId> caller) {}

    /** Recursive, and with the simple name of the gateway's own error document. */
    private record Problem(List<Problem> causes, Map<String, String> labels) {}

    /** Keeps all defaults. */
    private record PlainProvider(String prefix, Consumer<RouteRegistry> declarations) implements RouteProvider {
        @Override
        public void addRoutes(RouteRegistry routes, Ledger ledger) {
            declarations.accept(routes);
        }
    }

    /** Overrides all defaults. */
    private record OpenProvider(String prefix, int maxBodyBytes, List<URI> connectSources) implements RouteProvider {
        @Override
        public void addRoutes(RouteRegistry routes, Ledger ledger) {
            routes.post("", "echo", "Echoes").access(AccessRule.ANYONE).respondBytes(request -> request.body());
        }

        @Override
        public boolean allowsAnyOrigin() {
            return true;
        }

        @Override
        public boolean makesLedgerVisible() {
            return true;
        }
    }

    private static RouteProvider notes(Consumer<RouteRegistry> declarations) {
        return new PlainProvider("/notes", declarations);
    }

    private static RouteSpec anyone(RouteRegistry routes, String path) {
        return routes.get(path, "getNote", "A note").access(AccessRule.ANYONE);
    }

    private HttpGateway gatewayWith(RouteProvider... providers) {
        port = open(loopback());
        HttpGateway gateway = HttpGateway.on(port, "delft");
        List.of(providers).forEach(gateway::routes);
        return gateway;
    }

    private String get(String path, String... headers) {
        return sendRaw(port, "GET " + DELFT + path, headers);
    }

    private void assertStartFails(String reason, RouteProvider... providers) {
        assertThatThrownBy(() -> start(gatewayWith(providers), delft))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll(
                        providers[providers.length - 1].getClass().getName(), reason);
    }

    @Test
    void aHandlerGetsItsParametersAndItsResultBecomesTheResponse() {
        RouteProvider provider = notes(routes -> {
            anyone(routes, "/file")
                    .respondFile(
                            "text/plain",
                            request -> new StreamedFile("a.txt", new ByteArrayInputStream(new byte[1]), 0));
            anyone(routes, "/later").respondJsonAsync(Note.class, request -> CompletableFuture.completedFuture(NOTE));
            anyone(routes, "/{name}")
                    .query("suffix", "Appended")
                    .respondJson(
                            Note.class,
                            request -> new Note(
                                    request.pathParameter("name")
                                            + request.queryParameter("suffix").orElse(""),
                                    request.caller()));
        });
        start(gatewayWith(provider).announce(), delft);

        assertThat(get("/notes/anna?suffix=%21")).endsWith("{\"text\":\"anna!\"}");
        assertThat(get("/notes/later")).endsWith("{\"text\":\"hello\"}");
        assertThat(get("/notes/file")).contains("text/plain", "filename=\"a.txt\"");
        assertThat(outcome(get("/notes/anna?other=1"))).isEqualTo("400 MALFORMED");
    }

    @Test
    void aPathParameterIsPercentDecodedOnce() {
        RouteProvider provider = notes(routes -> anyone(routes, "/{name}")
                .respondJson(Note.class, request -> new Note(request.pathParameter("name"), request.caller())));
        start(gatewayWith(provider).announce(), delft);

        assertThat(get("/notes/Anna%20Zo%C3%AB")).contains("Anna Zo").doesNotContain("%C3");
        assertThat(get("/notes/a+b%2F%2541")).endsWith("{\"text\":\"a+b/%41\"}");
        for (String malformed : List.of("%", "%4", "%zz", "%C3")) {
            assertThat(outcome(get("/notes/a" + malformed))).as(malformed).isEqualTo("400 MALFORMED");
        }
    }

    @Test
    void aMisspeltPathParameterIsNamed() {
        RouteProvider provider = notes(routes -> anyone(routes, "/{id}").respondJson(Note.class, request -> {
            assertThatThrownBy(() -> request.pathParameter("idd")).hasMessageContainingAll("idd", "[id]");
            return NOTE;
        }));
        start(gatewayWith(provider).announce(), delft);

        assertThat(outcome(get("/notes/1"))).isEqualTo("200");
    }

    @Test
    void aRouteIsForReadersUnlessItsRuleSaysOtherwise() {
        RouteProvider provider = notes(routes -> {
            routes.get("/default", "default", "").respondConstant(NOTE);
            routes.get("/client", "client", "").access(AccessRule.CLIENT).respondConstant(NOTE);
            routes.get("/me", "me", "")
                    .access(AccessRule.SIGNED_IN)
                    .respondJson(Note.class, request -> new Note("me", request.caller()));
        });
        String governor = governorOf(
                delft, start(gatewayWith(provider).publicScope("client"), delft).audience());

        assertThat(outcome(get("/notes/client"))).isEqualTo("200");
        assertThat(outcome(get("/notes/default"))).isEqualTo("401 NO_STATEMENT");
        assertThat(outcome(get("/notes/me"))).isEqualTo("401 NO_STATEMENT");
        assertThat(outcome(get("/notes/default", governor))).isEqualTo("200");
        assertThat(get("/notes/me", governor)).contains("\"caller\":");
    }

    @Test
    void aHiddenLedgerStaysHiddenUnlessAProviderMakesItVisible() {
        RouteProvider plain = notes(routes -> anyone(routes, "").respondConstant(NOTE));

        start(gatewayWith(plain), delft);
        assertThat(outcome(get("/notes"))).startsWith("401");

        start(gatewayWith(plain, new OpenProvider("/echo", 4, List.of())), delft);
        assertThat(outcome(get("/notes"))).isEqualTo("200");
    }

    @Test
    void bodyLimitAndOriginsApplyOnlyUnderTheProvidersPrefix() {
        RouteProvider neighbour = new PlainProvider(
                "/echoes",
                routes -> routes.post("", "size", "").access(AccessRule.ANYONE).respondBytes(request -> Bytes.EMPTY));
        start(
                gatewayWith(
                        new OpenProvider("/echo", 4, List.of(URI.create("https://Peer.example:443/a/"))), neighbour),
                delft);
        String foreign = "Origin: https://other.example";

        assertThat(responseOn(post(port, DELFT + "/echo", "1234", foreign)))
                .contains("access-control-allow-origin: *")
                .endsWith("1234");
        assertThat(outcome(responseOn(post(port, DELFT + "/echo", "12345")))).isEqualTo("413 TOO_LARGE");
        assertThat(outcome(responseOn(post(port, DELFT + "/echoes", "12345")))).isEqualTo("200");
        assertThat(outcome(responseOn(post(port, DELFT + "/echoes", "1", foreign))))
                .isEqualTo("403 FOREIGN_ORIGIN");
        assertThat(get("/")).contains("connect-src 'self' https://peer.example/a/;");
    }

    @Test
    void aHandlerThatThrowsFailsOnlyItsRequestAndRevealsNoUnexpectedMessage() {
        RouteProvider provider = notes(routes -> {
            anyone(routes, "/absent").respondBytes(request -> {
                throw RouteException.notFound("NO_NOTE", "there is no such note");
            });
            anyone(routes, "/busy")
                    .respondJsonAsync(
                            Note.class,
                            request -> CompletableFuture.failedFuture(RouteException.unavailable("LATER", "retry")));
            anyone(routes, "/broken").respondBytes(request -> {
                throw new IllegalStateException("a secret");
            });
        });
        start(gatewayWith(provider).announce(), delft);

        assertThat(get("/notes/broken")).startsWith("HTTP/1.1 500").doesNotContain("secret");
        assertThat(outcome(get("/notes/absent"))).isEqualTo("404 NO_NOTE");
        assertThat(outcome(get("/notes/busy"))).isEqualTo("503 LATER");
    }

    @Test
    void aBlockedHandlerDelaysNeitherTheGatewayNorAnotherProvider() {
        CompletableFuture<Void> entered = new CompletableFuture<>();
        CompletableFuture<Bytes> result = new CompletableFuture<>();
        RouteProvider blocking = notes(routes -> anyone(routes, "").respondBytes(request -> {
            entered.complete(null);
            return result.join();
        }));
        start(gatewayWith(blocking, new OpenProvider("/echo", 4, List.of())).publicScope(""), delft);
        Socket waiting = send(port, "GET " + DELFT + "/notes", "");
        entered.join();

        try {
            assertThat(outcome(get("/v1/genesis"))).isEqualTo("200");
            assertThat(responseOn(post(port, DELFT + "/echo", "1"))).endsWith("1");
        } finally {
            result.complete(Bytes.EMPTY);
        }
        assertThat(outcome(responseOn(waiting))).isEqualTo("200");
    }

    @Test
    void theOpenApiDocumentDescribesTheRoutesWithoutReplacingTheGatewaysTypes() {
        RouteProvider provider = notes(routes ->
                anyone(routes, "/{name}").query("after", "A name").respondConstant(new Problem(List.of(), Map.of())));
        start(gatewayWith(provider).publicScope(""), delft);

        JsonNode document = GatewayFixture.JSON.readTree(get("/v1/openapi.json").split("\r\n\r\n", 2)[1]);

        JsonNode operation = document.get("paths").get("/notes/{name}").get("get");
        assertThat(operation.get("operationId").asString()).isEqualTo("getNote");
        assertThat(operation.get("security")).isEmpty();
        assertThat(operation.at("/parameters/1/description").asString()).isEqualTo("A name");
        assertThat(document.at("/components/schemas/Problem/properties").has("reason"))
                .isTrue();
        assertThat(document.at("/components/schemas/Problem2/properties").propertyNames())
                .contains("causes", "labels");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"/v1", "/v1/blocks", "/v1/blocks/latest", "/health", "/metrics", "/app", "/js/x", "/ledgers"})
    void aProviderCannotTakeAPathOfTheGateway(String prefix) {
        assertStartFails("the gateway uses paths under " + prefix, new PlainProvider(prefix, routes -> {}));
    }

    @Test
    void duplicateRoutesAndOverlappingPrefixesFailTheStart() {
        assertStartFails("declares GET /notes/{b} twice", notes(routes -> {
            anyone(routes, "/{a}").respondConstant(NOTE);
            anyone(routes, "/{b}").respondConstant(NOTE);
        }));
        RouteProvider outer = notes(routes -> {});
        RouteProvider inner = new PlainProvider("/notes/old", routes -> {});
        assertStartFails("overlaps /notes", outer, outer);
        assertStartFails("overlaps /notes", outer, inner);
        assertStartFails("overlaps /notes/old", inner, outer);
    }

    @Test
    void invalidDeclarationsFailTheStart() {
        assertStartFails("its prefix must be", new PlainProvider("", routes -> {}));
        assertStartFails("a path is empty or like", notes(routes -> anyone(routes, "name")));
        assertStartFails("complete its route getNote", notes(routes -> anyone(routes, "")));
        assertStartFails("is changed after", notes(routes -> {
            RouteSpec route = anyone(routes, "");
            route.respondConstant(NOTE);
            route.access(AccessRule.READER);
        }));
        assertStartFails("body limit", new OpenProvider("/echo", Integer.MAX_VALUE, List.of()));
        assertStartFails("connect source", new OpenProvider("/echo", 4, List.of(URI.create("https://a.example/;x"))));
    }

    @Test
    void anAddressCannotHaveThePrefixOfAProvider() {
        HttpGateway gateway = gatewayWith(notes(routes -> {})).address(URI.create("https://delft.example/notes"));

        assertThatThrownBy(() -> start(gateway, delft)).hasMessageContaining("choose another prefix");
    }

    @Test
    void aProviderThatThrowsFailsTheStartAndLeavesTheNameFree() {
        RuntimeException failure = new IllegalStateException("broken");
        HttpGateway gateway = gatewayWith(notes(routes -> {
            throw failure;
        }));

        assertThatThrownBy(() -> start(gateway, delft)).isSameAs(failure);

        start(HttpGateway.on(port, "delft").announce(), delft);
        assertThat(outcome(get("/health/live"))).isEqualTo("200");
    }

    @ParameterizedTest
    @CsvSource({"/echo, #", "/echo, #?a", "/echo, /", "/v1/packages-info, ''"})
    void theBodyLimitAppliesToEveryTargetThatReachesTheRoute(String prefix, String suffix) {
        start(gatewayWith(new OpenProvider(prefix, 4, List.of())), delft);
        String target = DELFT + prefix + suffix;

        assertThat(outcome(responseOn(post(port, target, "12345")))).isEqualTo("413 TOO_LARGE");
        assertThat(responseOn(post(port, target, "1234", "Origin: https://other.example")))
                .endsWith("1234");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/v1/packages/mine", "/v1/deposits/a/b/c"})
    void aProviderCannotTakeAPathWithTheLimitsOfAnUpload(String prefix) {
        assertStartFails("the gateway uses paths under " + prefix, new PlainProvider(prefix, routes -> {}));
    }

    @Test
    void onlyRoutesForAnyoneMayBeOpenToAnyOrigin() {
        assertStartFails("GET /notes must have the access rule ANYONE", new RouteProvider() {
            @Override
            public String prefix() {
                return "/notes";
            }

            @Override
            public void addRoutes(RouteRegistry routes, Ledger ledger) {
                routes.get("", "getNote", "").respondConstant(NOTE);
            }

            @Override
            public boolean allowsAnyOrigin() {
                return true;
            }
        });
    }

    @Test
    void aProviderThatIsStartingDoesNotLockThePort() {
        HttpGateway gateway = gatewayWith(notes(
                routes -> assertThat(CompletableFuture.runAsync(port::close)).succeedsWithin(Duration.ofSeconds(10))));

        assertThatThrownBy(() -> start(gateway, delft)).hasMessage("the HTTP port is closed");
    }
}
