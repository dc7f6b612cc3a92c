package org.tallystick.ballot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.ballot.Relay.Verdict;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Responses that no honest relay sends. {@code GatewayRelayIT} covers those that need valid proofs. */
class RelayLinkTest {
    private HttpServer server;

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            422 | {"reason":"CLOSED"}  | CLOSED
            504 | {"reason":"TIMEOUT"} | BUSY
            422 | {"reason":7}         | BUSY
            502 | <html>               | BUSY
            """)
    void aResponseWithoutAVerdictMeansRetry(int status, String body, Verdict expected) throws IOException {
        assertThat(respondingWith(status, body).cast("Referendum2345", Bytes.EMPTY))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"[]", "{}", "{\"encoded\":\"zz\"}", "{\"encoded\":\"00\"}"})
    void whatIsNoGenesisIsTheRelaysFailure(String body) throws IOException {
        RelayLink link = respondingWith(200, body);
        assertThatIOException().isThrownBy(() -> link.genesis(Hash.ZERO)).withMessageContaining("no genesis");
    }

    private RelayLink respondingWith(int status, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/prefix/relay/", exchange -> {
            exchange.getResponseHeaders().set("Content-Type", "application/problem+json");
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes);
            exchange.close();
        });
        server.start();
        return new RelayLink(
                URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/prefix/"));
    }
}
