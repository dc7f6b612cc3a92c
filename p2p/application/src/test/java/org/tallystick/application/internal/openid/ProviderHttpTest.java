package org.tallystick.application.internal.openid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ProviderHttpTest {
    private final ProviderHttp http = new ProviderHttp(Duration.ofMinutes(1), Clock.systemUTC());
    private ScriptedProvider provider;
    private URI keys;

    @BeforeEach
    void start() throws IOException {
        provider = new ScriptedProvider();
        keys = provider.issuer.resolve("/keys");
    }

    @AfterEach
    void stop() {
        provider.close();
    }

    @Test
    void givesUpOnSilence() {
        provider.on("/keys", exchange -> {});
        ProviderHttp impatient = new ProviderHttp(Duration.ofMillis(20), Clock.systemUTC());
        assertThatIOException().isThrownBy(() -> impatient.get(keys)).isInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void givesUpOnAnAnswerThatTrickles() {
        provider.answer("/keys", 200, " ".repeat(100_000));
        ProviderHttp timed = new ProviderHttp(Duration.ofMinutes(1), new SteppingClock(Duration.ofSeconds(10)));
        assertThatIOException().isThrownBy(() -> timed.get(keys)).withMessageContaining("takes longer");
    }

    @Test
    void readsUpToItsLimit() throws IOException {
        provider.answer("/keys", 200, " ".repeat(ProviderHttp.MAX_ANSWER_BYTES));
        assertThat(http.get(keys)).hasSize(ProviderHttp.MAX_ANSWER_BYTES);
        provider.answer("/keys", 200, " ".repeat(ProviderHttp.MAX_ANSWER_BYTES + 1));
        assertThatIOException().isThrownBy(() -> http.get(keys)).withMessageContaining("more than");
    }

    @Test
    void followsNoRedirect() {
        provider.on("/keys", exchange -> {
            exchange.getResponseHeaders().set("Location", "/elsewhere");
            ScriptedProvider.send(exchange, 302, "{}");
        });
        assertThatIOException().isThrownBy(() -> http.get(keys)).withMessageContaining("302");
        assertThat(provider.receivedAt("/elsewhere")).isEmpty();
    }

    /** Sends the beginning of an answer, and then a byte now and then until the client hangs up. */
    private static void drip(ServerSocket listener, String beginning) {
        try (Socket client = listener.accept()) {
            client.getOutputStream().write(beginning.getBytes(StandardCharsets.US_ASCII));
            while (true) {
                client.getOutputStream().write('a');
                LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
            }
        } catch (IOException hungUp) {
            // The test waits for this.
        }
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void headersThatDripDoNotHoldTheThread() throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            new Thread(() -> drip(listener, "HTTP/1.1 200 OK\r\nX-Drip: ")).start();
            ProviderHttp impatient = new ProviderHttp(Duration.ofMillis(100), Clock.systemUTC());

            assertThatIOException()
                    .isThrownBy(() -> impatient.get(URI.create("http://127.0.0.1:" + listener.getLocalPort())))
                    .withMessageContaining("timed out");
        }
    }
}
