package org.tallystick.examples.municipality.books;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.examples.municipality.books.SampleParcels.assertFault;
import static org.tallystick.examples.municipality.books.SampleParcels.key;
import static org.tallystick.examples.municipality.books.SampleParcels.numbered;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.examples.municipality.books.FinanceLinkException.Kind;
import org.tallystick.examples.municipality.books.FinanceReport.Booked;
import org.tallystick.examples.municipality.books.FinanceReport.Malformed;

/** The link against receivers that misbehave, over a socket. */
class HttpFinanceLinkTest {
    private static final String SECRET = "a-secret-of-enough-length";
    private static final String RECEIPT = "{\"key\":\"" + key(1) + "\"}";

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private volatile HttpHandler script;
    private String secret = SECRET;
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            requests.add(String.join(
                    " ",
                    exchange.getRequestMethod(),
                    exchange.getRequestURI().getPath(),
                    exchange.getRequestHeaders().getFirst("Authorization"),
                    exchange.getRequestHeaders().getFirst("Idempotency-Key")));
            script.handle(exchange);
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private HttpFinanceLink link(Duration timeout) {
        URI base = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/books/");
        return new HttpFinanceLink(base, Optional.of(() -> secret), Optional.empty(), timeout);
    }

    private Optional<String> deliver() throws FinanceLinkException {
        return link(Duration.ofMinutes(1)).deliver(numbered(1));
    }

    private static void respond(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().set("Location", "/elsewhere");
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }

    private void respondToPosts(int status, String body) {
        script = exchange -> respond(exchange, exchange.getRequestMethod().equals("GET") ? 404 : status, body);
    }

    @Test
    void itAsksFirstAndSendsKeyAndSecret() throws Exception {
        respondToPosts(201, RECEIPT);
        assertThat(deliver()).isEmpty();
        assertThat(requests)
                .containsExactly(
                        "GET /books/entries/" + key(1) + " Bearer " + SECRET + " null",
                        "POST /books/entries Bearer " + SECRET + " " + key(1));
    }

    @ParameterizedTest
    @CsvSource({
        "202,ERROR_STATUS",
        "302,REDIRECTED",
        "307,REDIRECTED",
        "400,ERROR_STATUS",
        "401,UNAUTHORISED",
        "409,ERROR_STATUS",
        "429,ERROR_STATUS",
        "500,ERROR_STATUS"
    })
    void otherStatusesNeitherDeliverNorReject(int status, Kind kind) {
        respondToPosts(status, RECEIPT);
        assertFault(kind, this::deliver);
        assertThat(requests).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"200,<html>Sign in</html>", "200,{\"key\":\"another\"}", "422,{}"})
    void aResponseWithoutTheKeyIsAFailure(int status, String body) {
        respondToPosts(status, body);
        assertFault(Kind.BAD_ANSWER, this::deliver);
        script = exchange -> respond(exchange, 200, body);
        assertFault(Kind.BAD_ANSWER, this::deliver);
    }

    @Test
    void anUnboundedResponseIsCutOff() {
        script = exchange -> {
            exchange.sendResponseHeaders(200, 0);
            while (true) {
                exchange.getResponseBody().write(new byte[8_192]);
            }
        };
        assertFault(Kind.BAD_ANSWER, this::deliver);
    }

    @Test
    void aResponseThatStallsBeforeOrAfterItsHeadersTimesOut() {
        HttpFinanceLink impatient = link(Duration.ofMillis(150));
        script = exchange -> {};
        assertFault(Kind.TOO_SLOW, impatient::reports);
        script = exchange -> {
            exchange.sendResponseHeaders(200, 100);
            exchange.getResponseBody().flush();
        };
        assertFault(Kind.TOO_SLOW, impatient::reports);
    }

    @Test
    void theSecretIsNeverQuoted() throws FinanceLinkException {
        respondToPosts(422, RECEIPT.replace("}", ",\"reason\":\"you sent " + SECRET + "\"}"));
        assertThat(deliver()).contains("");
        secret = SECRET + "\r\nInjected: header";
        assertFault(Kind.NO_SECRET, this::deliver);
        assertThatThrownBy(this::deliver).hasMessageNotContaining(SECRET);
    }

    @Test
    void oneBadReportDoesNotHideTheOthers() throws FinanceLinkException {
        String listed = "{'reports':[7,{'id':'a'},{'id':'b','kind':'booked','reference':'F-1'}]}";
        script = exchange -> respond(exchange, 200, listed.replace('\'', '"'));
        HttpFinanceLink link = link(Duration.ofMinutes(1));
        assertThat(link.reports()).containsExactly(new Malformed("a"), new Booked("b", "F-1"));
        script = exchange -> respond(exchange, 200, "[]");
        assertFault(Kind.BAD_ANSWER, link::reports);
    }
}
