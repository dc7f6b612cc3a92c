package org.tallystick.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.fixtures.Town.MUNICIPALITY;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.gateway.internal.response.ChainPosition;

/** Requests in the forms that proxies, load balancers and browsers give them. */
@Tag("slow")
class GatewayProxyTest extends GatewayFixture {
    private int port;

    private void openAs(String address) throws IOException {
        port = freePort();
        gateway = HttpGateway.listen("127.0.0.1", port)
                .limits(GENEROUS)
                .address(URI.create(address))
                .allowOrigin(URI.create("https://friend.example"))
                .publicScope("client");
        open();
    }

    /** Below the ports that the system hands out, so that no connection takes it while the node opens. */
    private static int freePort() throws IOException {
        for (int candidate = 12_000 + (int) (ProcessHandle.current().pid() % 4_000); ; candidate++) {
            try (ServerSocket free = new ServerSocket(candidate, 1, InetAddress.getByName("127.0.0.1"))) {
                return free.getLocalPort();
            } catch (BindException taken) {
                assertThat(candidate).isLessThan(32_768);
            }
        }
    }

    /** Returns the first lines of the response to a request: its head, and lines of the body. */
    private List<String> sendRaw(int bodyLines, String... request) throws IOException {
        try (Socket socket = new Socket(InetAddress.getByName("127.0.0.1"), port)) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream()
                    .write((String.join("\r\n", request) + "\r\n\r\n").getBytes(StandardCharsets.UTF_8));
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            List<String> head = in.lines().takeWhile(line -> !line.isEmpty()).toList();
            return Stream.concat(head.stream(), in.lines().limit(bodyLines)).toList();
        }
    }

    private String statusOf(String... request) throws IOException {
        return sendRaw(0, request).get(0).split(" ")[1];
    }

    private String signedIn() {
        return "Authorization: Bearer " + token;
    }

    @Test
    void aReaderSignsInWhateverTheProxyMakesOfHostAndPrefix() throws IOException {
        openAs("https://Example.org:8443/ledger");
        assertThat(gateway.uri()).hasToString("https://example.org:8443/ledger/");
        for (String host : List.of("example.org:8443", "EXAMPLE.org", "127.0.0.1:" + port)) {
            for (String target : List.of("/v1/status", "/ledger/v1/status", "http://" + host + "/ledger/v1/status")) {
                String line = "GET " + target + " HTTP/1.0";
                assertThat(statusOf(line, "Host: " + host, "Origin: https://example.org:8443", signedIn()))
                        .as("%s at %s", target, host)
                        .isEqualTo("200");
            }
        }
        assertThat(sendRaw(0, "GET /ledger HTTP/1.1", "Host: example.org")).contains("location: ledger/");
        assertThat(sendRaw(0, "GET /ledger/app?x HTTP/1.1", "Host: example.org"))
                .contains("location: app/?x");
        assertThat(statusOf("GET /ledgers/v1/genesis HTTP/1.1", "Host: example.org"))
                .isEqualTo("404");
        assertThat(sendRaw(1, "GET /v1/openapi.json HTTP/1.0", "Host: example.org")
                        .toString())
                .contains("\"url\":\"https://example.org:8443/ledger\"");
    }

    @Test
    void noHeaderMakesAForeignHostOrALoopbackStatementCount() throws IOException {
        openAs("https://example.org");
        String line = "GET /v1/status HTTP/1.1";
        assertThat(statusOf(line, "Host: example.org:443", signedIn())).isEqualTo("200");
        assertThat(statusOf(line, "Host: example.org:444", signedIn())).isEqualTo("421");
        assertThat(statusOf(line, "Host: evil.example", "X-Forwarded-Host: example.org", signedIn()))
                .isEqualTo("421");
        assertThat(statusOf(line, "Host: example.org", "Host: evil.example", signedIn()))
                .isEqualTo("400");
        token = statement(URI.create("http://127.0.0.1:" + port), Town.id(MUNICIPALITY), 300, MUNICIPALITY);
        assertThat(statusOf(line, "Host: example.org", signedIn())).isEqualTo("401");
        for (String host : List.of("127.0.0.1:" + port, "localhost:" + port)) {
            token = statement(URI.create("http://" + host), Town.id(MUNICIPALITY), 300, MUNICIPALITY);
            assertThat(statusOf(line, "Host: " + host, "X-Forwarded-Host: " + host, signedIn()))
                    .isEqualTo("401");
            assertThat(statusOf("GET http://" + host + "/v1/status HTTP/1.1", "Host: example.org", signedIn()))
                    .isEqualTo("401");
            assertThat(statusOf(line, "Host: " + host, "Origin: http://" + host, signedIn()))
                    .isEqualTo("403");
        }
    }

    @Test
    void aTokenForOneLocalGatewayIsInvalidAtAnotherWithTheSameAddress() throws IOException {
        port = freePort();
        gateway = HttpGateway.listen("127.0.0.1", port);
        open();
        String line = "GET /v1/status HTTP/1.0";
        String host = "Host: 127.0.0.1:" + port;
        assertThat(statusOf(line, host, signedIn())).isEqualTo("200");
        gateway.close();

        try (HttpGateway proxied = HttpGateway.listen("127.0.0.1", port)) {
            proxied.start(ledger);
            assertThat(statusOf(line, host, signedIn())).isEqualTo("401");
            token = statement(proxied.uri(), Town.id(MUNICIPALITY), 300, MUNICIPALITY);
            assertThat(statusOf(line, host, signedIn())).isEqualTo("401");
            token = statement(AccessToken.fetchAudience(proxied.uri()), Town.id(MUNICIPALITY), 300, MUNICIPALITY);
            assertThat(statusOf(line, host, signedIn())).isEqualTo("200");
        }
    }

    @Test
    void aStreamOverHttp10HasNoChunksAndForbidsBuffering() throws IOException {
        openAs("https://example.org");
        List<String> response = sendRaw(1, "GET /v1/streams/blocks HTTP/1.0", "Host: example.org", signedIn());
        assertThat(response)
                .contains("x-accel-buffering: no", "cache-control: no-store, no-transform")
                .noneMatch(line -> line.contains("chunked"))
                .endsWith("id: " + ChainPosition.after(ledger.head()));
        assertThat(sendRaw(0, "GET /health/live HTTP/1.0", "Connection: keep-alive"))
                .contains("connection: keep-alive", "keep-alive: timeout=40");
    }

    @Test
    void probesNeedNoNameAndLearnOnlyHealth() throws IOException {
        openAs("https://example.org");
        for (String method : List.of("GET", "HEAD", "OPTIONS")) {
            assertThat(statusOf(method + " /health/ready HTTP/1.0")).isEqualTo("200");
            for (String host : List.of("10.0.0.7", "10.0.0.7:80", "[fd00::7]:8443", "localhost")) {
                assertThat(statusOf(method + " /health/ready?probe=1 HTTP/1.1", "Host: " + host))
                        .as("%s at %s", method, host)
                        .isEqualTo("200");
            }
        }
        assertThat(statusOf("OPTIONS * HTTP/1.0")).isEqualTo("200");
        assertThat(statusOf("OPTIONS / HTTP/1.0")).isEqualTo("200");
        assertThat(statusOf("GET /v1/genesis HTTP/1.0")).isEqualTo("421");
    }

    @Test
    void preflightsLinksAndAProxysPasswordPass() throws IOException {
        openAs("https://example.org");
        String host = "Host: example.org";
        String wanted = "Access-Control-Request-Headers: authorization,traceparent,x-requested-with";
        assertThat(sendRaw(0, "OPTIONS /v1/transactions HTTP/1.1", host, "Origin: https://friend.example", wanted))
                .contains("access-control-allow-headers: authorization,traceparent,x-requested-with");
        assertThat(sendRaw(0, "OPTIONS /v1/transactions HTTP/1.1", host, "Origin: https://evil.example", wanted))
                .noneMatch(line -> line.startsWith("access-control"));
        assertThat(sendRaw(0, "GET /v1/status HTTP/1.1", host, "Origin: https://friend.example"))
                .contains("HTTP/1.1 401 Unauthorized", "access-control-allow-origin: https://friend.example");
        assertThat(statusOf("GET /?from=mail HTTP/1.1", host, "Sec-Fetch-Site: cross-site"))
                .isEqualTo("200");
        assertThat(statusOf("GET /index.html HTTP/1.1", host, "Sec-Fetch-Site: cross-site"))
                .isEqualTo("200");
        assertThat(statusOf("GET /v1/genesis HTTP/1.1", host, "Authorization: Basic YTpi"))
                .isEqualTo("200");
        headersCountInEverySpellingThatHttpAllows(host);
    }

    private void headersCountInEverySpellingThatHttpAllows(String host) throws IOException {
        assertThat(statusOf("GET /v1/status HTTP/1.1", host, "authorization: bearer " + token))
                .isEqualTo("200");
        assertThat(statusOf("POST /v1/transactions HTTP/1.1", host, "Content-Type: Application/JSON"))
                .as("its empty body is read")
                .isEqualTo("400");
        assertThat(sendRaw(0, "GET /page.css HTTP/1.1", host, "Accept-Encoding: br, GZIP; q=0.5"))
                .contains("content-encoding: gzip");
        assertThat(sendRaw(0, "GET /page.css HTTP/1.1", host, "Accept-Encoding: gzip; q=0.0, identity"))
                .doesNotContain("content-encoding: gzip");
        assertThat(statusOf("GET /v1/blocks?" + "limit=1&".repeat(64) + "from=x HTTP/1.1", host, signedIn()))
                .as("no parameter is dropped")
                .isEqualTo("400");
    }

    @Test
    void anAddressThatCannotWorkIsRejected() {
        for (String address : List.of(
                "https://a.example/v1",
                "https://a.example/js",
                "https://a.example/x/../y",
                "https://a.example/?x",
                "a")) {
            assertThatThrownBy(() -> gateway.address(URI.create(address))).isInstanceOf(IllegalArgumentException.class);
        }
        assertThatThrownBy(() -> gateway.allowOrigin(URI.create("https://a.example/shop")))
                .hasMessageContaining("without a path");
    }
}
