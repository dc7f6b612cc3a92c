package org.tallystick.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.tallystick.fixtures.Town.FAMILY;
import static org.tallystick.fixtures.Town.MUNICIPALITY;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.api.Metrics;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.gateway.bootstrap.HttpPort;

/** Several ledgers on one port, and on two ports that forward to each other. */
@Tag("slow")
class HttpPortTest extends SharedPortFixture {
    private static final URI SHARED = URI.create("https://ledgers.example");
    private static final String TOKEN = "a-token-of-the-operator";
    private static final String NO_END = "a text that never comes";

    @Test
    void eachLedgerIsServedUnderItsPathItsSubdomainAndItsOwnHost() {
        HttpPort port = open(loopback().address(SHARED).subdomains(SHARED));
        URI own = URI.create("https://assen.example/ledger");
        HttpGateway ofDelft = start(HttpGateway.on(port, "delft"), delft);
        HttpGateway ofAssen = start(HttpGateway.on(port, "assen").address(own), assen);
        URI subdomain = URI.create("https://delft.ledgers.example");

        assertThat(ofDelft.link())
                .hasToString(subdomain + "/#/overview?ledger=" + delft.chainId().toHex());
        assertThat(ofAssen.uri()).hasToString(own + "/");
        assertThat(sendRaw(port, "GET /ledgers/delft/v1/openapi.json", governorOf(delft, port.uri())))
                .contains("\"url\":\"" + port.uri() + "/ledgers/delft");
        assertThat(sendRaw(port, "GET /health/live", "Host: delft.ledgers.example", governorOf(delft, subdomain)))
                .contains(delft.chainId().toHex());
        assertThat(sendRaw(port, "GET /ledger/v1/genesis", "Host: assen.example", governorOf(assen, own)))
                .contains(assen.chainId().toHex());
        assertThat(sendRaw(port, "GET /ledgers/assen/metrics", governorOf(assen, port.uri())))
                .contains("tallystick_block_height ")
                .as("the load of the port tells of the other ledgers")
                .doesNotContain("tallystick_gateway_places");
    }

    @Test
    void aStatementCountsAtOneLedgerAndOneOrigin() {
        HttpPort port = open(loopback().address(SHARED).subdomains(SHARED));
        start(HttpGateway.on(port, "delft"), delft);
        start(HttpGateway.on(port, "assen").announce(), assen);
        String governor = governorOf(delft, port.uri());

        assertThat(outcome(sendRaw(port, "GET /ledgers/delft/v1/status", governor)))
                .isEqualTo("200");
        assertThat(outcome(sendRaw(port, "GET /ledgers/assen/v1/status", governor)))
                .isEqualTo("401 BAD_SIGNATURE");
        assertThat(outcome(sendRaw(port, "GET /v1/status", "Host: delft.ledgers.example", governor)))
                .isEqualTo("401 UNKNOWN_READER");
        assertThat(outcome(sendRaw(port, "GET /ledgers/assen/health/live", "Host: delft.ledgers.example")))
                .as("no other ledger shares the origin of a subdomain")
                .isEqualTo("401 NO_STATEMENT");
    }

    @Test
    void aNonMemberGetsTheSameBytesFromAHiddenLedgerAsFromAnAbsentOne() {
        HttpPort port = open(loopback());
        start(HttpGateway.on(port, "delft").allowOrigin(URI.create("https://shop.example")), delft);
        List<String> requests = List.of(
                "GET ",
                "GET /",
                "GET /page.js",
                "POST /",
                "GET /health/live",
                "GET /metrics",
                "GET /v1/genesis",
                "GET /v1/openapi.json",
                "GET /v1/blocks?wrong=1",
                "GET /v1/blocks?a=%ff",
                "GET /v1/streams/blocks",
                "PUT /v1/status",
                "OPTIONS /v1/status",
                "POST /v1/transactions",
                "GET /nothing",
                "GET /app",
                "GET /app/",
                "GET /relay/others");
        List<String> headers = List.of(
                "Accept: */*",
                "Origin: https://shop.example",
                "Origin: https://other.example",
                "Sec-Fetch-Site: cross-site",
                "Content-Length: 3000000",
                "Content-Length: 9000000",
                "Ledger-Min-Height: 1000",
                "Host: 10.0.0.7",
                "Authorization: Bearer nonsense",
                "Authorization: " + bearer(delft, port.uri(), MUNICIPALITY, -1),
                "Authorization: " + bearer(delft, port.uri(), FAMILY, 300), // has the chain id, and no role
                governorOf(assen, port.uri()));

        for (String header : headers) {
            List<String> asked = header.startsWith("Content-Length") ? List.of("POST /v1/transactions") : requests;
            List<Socket> hidden = sendAll(port, asked, "delft", header);
            List<Socket> absent = sendAll(port, asked, "gouda", header);
            for (int i = 0; i < asked.size(); i++) {
                assertThat(comparable(hidden.get(i)))
                        .as(asked.get(i) + " with " + header)
                        .startsWith("HTTP/1.1 ")
                        .isEqualTo(comparable(absent.get(i)));
            }
        }
    }

    private List<Socket> sendAll(HttpPort port, List<String> requests, String name, String header) {
        return requests.stream()
                .map(request -> send(port, request.replace(" ", " /ledgers/" + name), "", header))
                .toList();
    }

    /** Without the name that the client has sent itself, and the time, whose text varies in length. */
    private static String comparable(Socket socket) {
        try (socket) {
            String response = responseOn(socket).replaceAll("location: (delft|gouda)", "location: NAME");
            return response.contains("EXPIRED")
                    ? response.replaceAll("\\d{4}-[\\d:.T-]+Z|content-length: \\d+", "")
                    : response;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aHiddenLedgerTellsItsReadersWhatIsWrong() {
        HttpPort port = open(loopback());
        start(HttpGateway.on(port, "delft").reader(Town.id(FAMILY)).allowOrigin(SHARED), delft);
        String reader = "Authorization: " + bearer(delft, port.uri(), FAMILY, 300);

        assertThat(outcome(sendRaw(port, "GET /ledgers/delft/nothing", reader))).isEqualTo("404 NOT_FOUND");
        assertThat(outcome(sendRaw(port, "GET /ledgers/delft/v1/status", reader, "Origin: https://other.example")))
                .isEqualTo("403 FOREIGN_ORIGIN");
        assertThat(sendRaw(port, "GET /ledgers/delft/v1/status", reader, "Origin: " + SHARED))
                .contains("access-control-allow-origin: " + SHARED);
        assertThat(outcome(sendRaw(port, "POST /ledgers/delft/v1/transactions", reader, "Content-Length: 4190000")))
                .isEqualTo("413 TOO_LARGE");
    }

    @Test
    void aRevokedReaderNoLongerSeesTheHealthOfAHiddenLedger() {
        HttpPort port = open(loopback());
        start(HttpGateway.on(port, "delft"), delft);
        PrivateKey leaver = Town.key(70);
        AccessContract.Holder role = new AccessContract.Holder(HttpGateway.ROLE, Town.id(leaver), "");
        Town.decide(delft, new AccessContract.Grant(role, AccessContract.Terms.UNLIMITED));
        String reader = "Authorization: " + bearer(delft, port.uri(), leaver, 300);
        Callable<String> health = () -> outcome(sendRaw(port, "GET /ledgers/delft/health/live", reader));
        await().atMost(Duration.ofMinutes(1)).until(health, "200"::equals);

        Town.decide(delft, new AccessContract.Revoke(role));

        await().atMost(Duration.ofMinutes(1)).until(health, "401 UNKNOWN_READER"::equals);
    }

    @Test
    void aForwardedRequestCarriesNoSecondOneAndNoAddressOfItsChoice() throws IOException {
        ServerSocket owner = closedLater(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
        HttpPort front = open(loopback()
                .placement(name -> Optional.of(new InetSocketAddress(owner.getInetAddress(), owner.getLocalPort()))));
        String inner = "GET /metrics HTTP/1.1\r\n\r\n";
        send(
                front,
                "POST /ledgers/delft/v1/transactions",
                Integer.toHexString(inner.length()) + "\r\n" + inner + "\r\n0\r\nX-Forwarded-For: 192.0.2.2\r\n\r\n",
                "Transfer-Encoding: chunked",
                "Connection: content-length, x-forwarded-for",
                "X-Forwarded-For: 192.0.2.1");

        assertThat(readUntil(closedLater(owner.accept()), inner).toLowerCase(Locale.ROOT))
                .contains("content-length: " + inner.length() + "\r\n", "x-forwarded-for: 127.0.0.1\r\n")
                .doesNotContain("192.0.2.", "transfer-encoding", "connection:");
    }

    @Test
    void whatIsPublicOfOneLedgerShowsNothingOfAnother() {
        HttpPort port = open(loopback());
        start(HttpGateway.on(port, "delft").application(new EchoApplication()), delft);
        start(HttpGateway.on(port, "assen"), assen);

        assertThat(outcome(sendRaw(port, "GET /ledgers/delft/app/"))).isEqualTo("200");
        assertThat(outcome(sendRaw(port, "GET /ledgers/delft/page.js"))).isEqualTo("200");
        assertThat(outcome(sendRaw(port, "GET /ledgers/delft/health/live", "Host: 10.0.0.7")))
                .isEqualTo("200");
        assertThat(outcome(sendRaw(port, "GET /ledgers/assen/app/"))).isEqualTo("401 NO_STATEMENT");
        assertThat(outcome(sendRaw(port, "GET /ledgers/"))).isEqualTo("404 NOT_FOUND");
    }

    @Test
    void aGatewayThatClosesEndsItsOwnStreamsAndFreesItsName() {
        HttpPort port = open(loopback());
        HttpGateway ofAssen = start(HttpGateway.on(port, "assen"), assen);
        start(HttpGateway.on(port, "delft"), delft);
        Socket atAssen = send(port, "GET /ledgers/assen/v1/streams/blocks", "", governorOf(assen, port.uri()));
        Socket atDelft = send(port, "GET /ledgers/delft/v1/streams/events", "", governorOf(delft, port.uri()));
        assertThat(List.of(readUntil(atAssen, "id: "), readUntil(atDelft, "id: ")))
                .allMatch(text -> text.endsWith("id: "));
        assertThatThrownBy(() -> HttpGateway.on(port, "assen").start(delft))
                .hasMessageContaining("named assen already");

        ofAssen.close();
        readUntil(atAssen, NO_END);
        Town.call(delft, Town.grant(1, 1, "still here"));

        assertThat(readUntil(atDelft, "still here")).endsWith("still here");
        assertThat(outcome(sendRaw(port, "GET /ledgers/assen/v1/status", governorOf(assen, port.uri()))))
                .isEqualTo("401 UNKNOWN_READER");
        start(HttpGateway.on(port, "assen"), assen);
        ofAssen.close(); // the name is no longer its own
        assertThat(outcome(sendRaw(port, "GET /ledgers/assen/v1/status", governorOf(assen, port.uri()))))
                .isEqualTo("200");
    }

    @Test
    void readersOfOneLedgerThatFillThePortDisplaceOnlyEachOther() {
        HttpPort port = open(loopback().limits(new GatewayLimits(10, 100_000, Duration.ofMinutes(1))));
        start(HttpGateway.on(port, "delft"), delft);
        HttpGateway hostile = HttpGateway.on(port, "assen");
        List<PrivateKey> many = IntStream.range(40, 60).mapToObj(Town::key).toList();
        many.forEach(key -> hostile.reader(Town.id(key)));
        start(hostile, assen);
        for (int i = 0; i < 4; i++) {
            sendRaw(port, "GET /ledgers/delft/v1/status", governorOf(delft, port.uri()));
        }

        for (PrivateKey key : many) { // in the tier of the governor, and in another
            sendRaw(port, "GET /ledgers/assen/v1/status", "Authorization: " + bearer(assen, port.uri(), key, 300));
            sendRaw(port, "GET /ledgers/assen/v1/status", governorOf(assen, port.uri()));
        }

        assertThat(port.warnings()).singleElement().asString().contains("connections");
        assertThat(port.metrics())
                .filteredOn(series -> series.labels().equals(Map.of("ledger", "delft", "resource", "connections")))
                .extracting(Metrics.Series::value)
                .containsExactly(4.0);
    }

    @Test
    void healthIsPublicAndTheMetricsOfAllLedgersAreForTheOperator() {
        AtomicBoolean isReady = new AtomicBoolean();
        HttpPort port = open(loopback().operatorToken(TOKEN).readyWhen(isReady::get));
        start(HttpGateway.on(port, "delft"), delft);
        start(HttpGateway.on(port, "assen"), assen);

        assertThat(sendRaw(port, "GET /health/live", "Host: 10.0.0.7:8640")).endsWith("{\"live\":true}");
        assertThat(outcome(sendRaw(port, "GET /health/ready"))).isEqualTo("503");
        isReady.set(true);
        assertThat(outcome(sendRaw(port, "GET /health/ready"))).isEqualTo("200");
        assertThat(outcome(sendRaw(port, "GET /metrics", governorOf(delft, port.uri()))))
                .isEqualTo("401 NOT_OPERATOR");
        assertThat(sendRaw(port, "GET /metrics", "Authorization: Bearer " + TOKEN))
                .contains("tallystick_gateway_ledgers 2", "tallystick_block_height{ledger=\"assen\"}")
                .contains("tallystick_block_height{ledger=\"delft\"}")
                .containsOnlyOnce("# TYPE tallystick_block_height ");
    }

    @Test
    void wrongSettingsAreRejectedWithTheirRemedy() {
        HttpPort port = open(loopback().subdomains(SHARED));

        assertThatIllegalArgumentException().isThrownBy(() -> HttpGateway.on(port, "../Delft"));
        assertThatIllegalArgumentException().isThrownBy(() -> loopback().operatorToken("short"));
        assertThatIllegalStateException()
                .isThrownBy(() -> HttpGateway.on(port, "delft").trustedProxy("127.0.0.1"))
                .withMessageContaining("HttpPort.Builder");
        assertThatThrownBy(() -> HttpGateway.on(port, "delft")
                        .address(URI.create("https://assen.ledgers.example"))
                        .start(delft))
                .hasMessageContaining("another ledger has that host");
        assertThat(HttpGateway.on(port, "delft").isLocal()).isFalse();
        port.close();
        assertThatThrownBy(() -> HttpGateway.on(port, "delft").start(delft)).hasMessageContaining("port is closed");
    }

    private static HttpPort.Builder process() {
        return loopback().address(SHARED).trustedProxy("127.0.0.1");
    }

    private HttpPort forwardingTo(HttpPort owner) {
        InetSocketAddress byName = InetSocketAddress.createUnresolved(
                "127.0.0.1", owner.listenAddress().getPort());
        return open(process().placement(name -> Optional.of(byName)));
    }

    private static double usageAt(HttpPort port, String resource) {
        return port.metrics().stream()
                .filter(series -> series.family().equals("tallystick_gateway_places"))
                .filter(series -> series.labels().containsValue(resource))
                .mapToDouble(Metrics.Series::value)
                .sum();
    }

    @Test
    void anotherProcessForwardsBodiesAndResponsesOverOneConnection() throws IOException {
        HttpPort owner = open(process());
        HttpPort front = forwardingTo(owner);
        start(HttpGateway.on(owner, "delft").application(new EchoApplication()), delft);
        String large = "\"" + "x".repeat(1 << 20) + "\"";

        Socket client = post(front, "/ledgers/delft/app/echo", large, governorOf(delft, SHARED));
        assertThat(responseOn(client)).startsWith("HTTP/1.1 200").endsWith(large);
        for (String method : List.of("HEAD", "GET")) {
            String request = method + " /ledgers/delft/health/live HTTP/1.1\r\nHost: ledgers.example\r\n\r\n";
            client.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            String response = method.equals("HEAD") ? readUntil(client, "\r\n\r\n") : responseOn(client);
            assertThat(response).startsWith("HTTP/1.1 200");
        }

        assertThat(usageAt(owner, "connections")).isEqualTo(1);
        assertThat(sendRaw(front, "GET /ledgers/gouda/v1/status"))
                .isEqualTo(sendRaw(owner, "GET /ledgers/gouda/v1/status"));
    }

    @Test
    void aForwardedStreamDeliversImmediatelyAndEndsWithItsClient() throws IOException {
        HttpPort owner = open(process());
        HttpPort front = forwardingTo(owner);
        start(HttpGateway.on(owner, "delft"), delft);
        Socket stream = send(front, "GET /ledgers/delft/v1/streams/events", "", governorOf(delft, SHARED));
        readUntil(stream, "id: ");

        Town.call(delft, Town.grant(2, 1, "from afar"));
        assertThat(readUntil(stream, "from afar")).endsWith("from afar");

        stream.close();
        await().atMost(Duration.ofMinutes(1)).until(() -> usageAt(owner, "streams") == 0);
    }

    @Test
    void aCallWhoseProcessDiesGetsNoResponseAndALaterOneIsRejected() throws InterruptedException {
        HttpPort owner = open(process());
        HttpPort front = forwardingTo(owner);
        EchoApplication application = new EchoApplication();
        start(HttpGateway.on(owner, "delft").application(application), delft);
        Socket call = post(front, "/ledgers/delft/app/pay", "{}", governorOf(delft, SHARED));
        application.waitingCalls.acquire();

        owner.close();

        assertThat(readUntil(call, NO_END)).as("it may have taken effect").isEmpty();
        HttpPort lost = open(process().placement(name -> Optional.of(new InetSocketAddress("127.0.0.1", 1))));
        assertThat(outcome(responseOn(post(lost, "/ledgers/delft/app/pay", "{}"))))
                .isEqualTo("503 BUSY");
    }

    @Test
    void processesThatDisagreeFormNoLoopAndALedgerThatIsHereIsServedHere() {
        AtomicReference<HttpPort> second = new AtomicReference<>();
        HttpPort first =
                open(process().placement(name -> Optional.of(second.get().listenAddress())));
        second.set(forwardingTo(first));
        start(HttpGateway.on(first, "delft"), delft);

        assertThat(outcome(sendRaw(first, "GET /ledgers/delft/v1/status", governorOf(delft, SHARED))))
                .isEqualTo("200");
        assertThat(sendRaw(first, "GET /ledgers/delft/v1/status"))
                .contains("disagree")
                .isEqualTo(sendRaw(first, "GET /ledgers/gouda/v1/status"));
    }

    /** The budget is 50 requests. The rejection is counted immediately, and its response is delayed by a second. */
    @ParameterizedTest
    @CsvSource({"GET, Ledger-Forwarded: 1", "PUT, Accept: */*", "POST, Content-Length: 9000000"})
    void whatAProcessRejectsInsteadOfForwardingCostsBudget(String method, String header) {
        HttpPort front = open(loopback()
                .limits(new GatewayLimits(1_000, 1, Duration.ofMinutes(1)))
                .placement(name -> Optional.of(new InetSocketAddress("127.0.0.1", 1))));
        for (int i = 0; i < 49; i++) {
            sendRaw(front, method + " /ledgers/delft/v1/status", header);
        }

        for (int i = 0; i < 9; i++) { // alone, their connections would fit the budget
            send(front, "GET /ledgers/delft/v1/status", "");
        }

        await().pollInterval(Duration.ofMillis(10))
                .until(() -> front.metrics().stream()
                        .anyMatch(series -> series.labels().containsValue("TOO_MANY_REQUESTS")));
    }
}
