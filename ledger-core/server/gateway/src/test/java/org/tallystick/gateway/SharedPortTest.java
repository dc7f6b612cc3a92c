package org.tallystick.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.gateway.bootstrap.HttpPort;
import org.tallystick.model.LedgerException;

/** Which ledger a shared port chooses for a request that tries to mislead it, and what a tenant can take from another. */
@Tag("slow")
class SharedPortTest extends SharedPortFixture {
    private static final URI SHARED = URI.create("https://ledgers.example");
    private static final URI OWN = URI.create("https://assen.example");

    private HttpPort portWithBothLedgers() {
        HttpPort port = open(loopback().subdomains(SHARED));
        start(HttpGateway.on(port, "delft").announce(), delft);
        start(HttpGateway.on(port, "assen").announce().address(OWN), assen);
        return port;
    }

    @Test
    void noPathLeadsFromTheOriginOfOneLedgerToAnother() {
        HttpPort port = portWithBothLedgers();
        List<String> paths = List.of(
                "/ledgers/delft/health/live",
                "/../ledgers/delft/health/live",
                "/%2e%2e/delft/health/live",
                "//delft.ledgers.example/health/live",
                "/ledgers/assen/../delft/health/live");

        for (String host : List.of("assen.example", "ASSEN.example:443", "assen.ledgers.example")) {
            assertThat(sendRaw(port, "GET /health/live", "Host: " + host))
                    .contains(assen.chainId().toHex());
            assertThat(paths)
                    .map(path -> outcome(sendRaw(port, "GET " + path, "Host: " + host)))
                    .containsOnly("404 NOT_FOUND");
        }
    }

    @Test
    void hostsThatOnlyResembleThatOfALedgerReachNone() {
        HttpPort port = portWithBothLedgers();
        List<String> hosts = List.of(
                "assen.example.evil.example",
                "x.assen.example",
                "x.delft.ledgers.example",
                "delft.ledgers.example:1",
                "assen.example@evil.example",
                "assen.example:443:443");

        assertThat(hosts)
                .map(host -> outcome(sendRaw(port, "GET /health/live", "Host: " + host)))
                .containsOnly("421 FOREIGN_HOST");
        assertThat(outcome(sendRaw(port, "GET /health/live", "Host: assen.example", "Host: delft.ledgers.example")))
                .isEqualTo("400 MALFORMED");
    }

    /** Returns the outcomes of tokens for each loopback name, sent with that name as the host. */
    private List<String> withLoopbackTokens(HttpPort port) {
        URI local = URI.create("http://127.0.0.1:" + port.listenAddress().getPort());
        String fragment = AccessToken.fetchAudience(local)
                .toString()
                .substring(local.toString().length());
        return Stream.of("127.0.0.1", "localhost", "delft.localhost")
                .map(name -> name + ":" + port.listenAddress().getPort())
                .map(host -> outcome(sendRaw(
                        port,
                        host.startsWith("delft") ? "GET /v1/status" : "GET /ledgers/delft/v1/status",
                        "Host: " + host,
                        governorOf(delft, URI.create("http://" + host + fragment)))))
                .toList();
    }

    @Test
    void aPublicPortRejectsTokensForLoopback() {
        for (HttpPort.Builder exposed : List.of(
                loopback().address(SHARED),
                loopback().subdomains(SHARED),
                loopback().trustedProxy("127.0.0.1"))) {
            HttpPort port = open(exposed);
            start(HttpGateway.on(port, "delft").announce(), delft);
            assertThat(withLoopbackTokens(port)).containsOnly("401 BAD_SIGNATURE");
        }
    }

    @Test
    void theAddressOfOneTenantMakesTheWholePortPublic() {
        HttpPort port = open(loopback());
        start(HttpGateway.on(port, "delft"), delft);
        assertThat(withLoopbackTokens(port)).containsOnly("200");

        start(HttpGateway.on(port, "assen").address(OWN), assen);

        assertThat(withLoopbackTokens(port)).containsOnly("401 UNKNOWN_READER");
    }

    @Test
    void aTenantTakesNoHostOfThePortOrOfAnotherLedger() {
        HttpPort port = portWithBothLedgers();

        for (String host : List.of("ASSEN.example:8443/x", "gouda.ledgers.example", "delft.localhost", "localhost")) {
            HttpGateway thief = HttpGateway.on(port, "gouda").address(URI.create("https://" + host));
            assertThatThrownBy(() -> thief.start(delft)).as(host).isInstanceOf(LedgerException.class);
        }
    }

    @Test
    void aGatewayThatClosesTwiceTakesNothingFromItsSuccessor() {
        HttpPort port = open(loopback());
        HttpGateway former = start(HttpGateway.on(port, "town").announce().address(OWN), delft);
        former.close();
        start(HttpGateway.on(port, "town").announce().address(OWN), assen);

        former.close();

        assertThat(List.of(
                        sendRaw(port, "GET /ledgers/town/health/live"),
                        sendRaw(port, "GET /health/live", "Host: assen.example")))
                .allMatch(response -> response.contains(assen.chainId().toHex()));
    }

    @Test
    void aTokenEndsWhenItsSourceFails() {
        AtomicReference<String> token = new AtomicReference<>("a-token-of-the-operator");
        HttpPort port = open(loopback().operatorToken(token::get));
        String header = "Authorization: Bearer " + token.get();
        assertThat(outcome(sendRaw(port, "GET /metrics", header))).isEqualTo("200");

        token.set(null);

        await().until(() -> outcome(sendRaw(port, "GET /metrics", header)).equals("401 NOT_OPERATOR"));
    }
}
