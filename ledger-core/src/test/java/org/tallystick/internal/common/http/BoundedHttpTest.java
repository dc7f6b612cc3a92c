package org.tallystick.internal.common.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.internal.common.http.BoundedHttp.Response;
import org.tallystick.model.Bytes;

/** The content of responses. Stalling servers are covered by the tests of the anchor witnesses. */
class BoundedHttpTest {
    private static final Bytes BODY = Bytes.utf8("four");

    private final BoundedHttp http = new BoundedHttp("test", BODY.size(), Duration.ofMinutes(1));
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void onlySuccessesAndProblemsHaveABody() throws IOException {
        assertThat(http.get(responding(200, "text/plain", BODY))).isEqualTo(new Response(200, BODY));
        assertThat(http.post(responding(422, "application/problem+json", BODY), "text/plain", BODY.toArray()))
                .isEqualTo(new Response(422, BODY));
        assertThat(http.get(responding(502, "text/html", BODY))).isEqualTo(new Response(502, Bytes.EMPTY));
    }

    @Test
    void aRedirectIsNotFollowed() throws IOException {
        assertThat(http.get(responding(302, "text/plain", BODY)).status()).isEqualTo(302);
    }

    @Test
    void aProblemIsBoundedTooAndNoMessageHasThePath() {
        URI address = responding(400, "application/problem+json", Bytes.utf8("large"));
        assertThatIOException()
                .isThrownBy(() -> http.get(address))
                .withMessageContaining("more than 4 bytes")
                .withMessageNotContaining("secret");
    }

    private URI responding(int status, String type, Bytes body) {
        String path = "/secret" + status;
        server.createContext(path, exchange -> {
            exchange.getRequestBody().readAllBytes();
            exchange.getResponseHeaders().set("Content-Type", type);
            exchange.getResponseHeaders().set("Location", "/elsewhere");
            exchange.sendResponseHeaders(status, body.size());
            exchange.getResponseBody().write(body.toArray());
            exchange.close();
        });
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + path);
    }
}
