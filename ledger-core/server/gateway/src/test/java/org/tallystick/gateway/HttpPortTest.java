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
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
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
}
