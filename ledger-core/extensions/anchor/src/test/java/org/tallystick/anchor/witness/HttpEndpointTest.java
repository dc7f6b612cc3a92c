package org.tallystick.anchor.witness;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class HttpEndpointTest {
    private static final Duration AMPLE = Duration.ofMinutes(5);
    private static final byte[] QUESTION = "question.".getBytes(US_ASCII);
    private static final int MAX_RESPONSE_BYTES = 1 << 16;

    private final ServerSocket server = new ServerSocket(0, 5, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final String host = "127.0.0.1:" + server.getLocalPort();

    HttpEndpointTest() throws IOException {}

    @AfterEach
    void stop() throws IOException {
        server.close();
        threads.shutdownNow();
    }

    @Test
    void postsWithTheUserOfTheAddress() throws Exception {
        Future<String> request = respondWith("HTTP/1.1 200 OK\r\nContent-Length: 6\r\n\r\nanswer");

        assertThat(endpoint(AMPLE).post(QUESTION)).asString(US_ASCII).isEqualTo("answer");
        assertThat(request.get())
                .startsWith("POST /v3/secret-key ")
                .contains("Authorization: Basic dXNlcjpzZWNyZXQ=", "Content-Type: text/plain");
    }

    @ParameterizedTest
    @ValueSource(ints = {302, 307, 401, 404, 429, 500})
    void anotherStatusIsAnErrorThatKeepsTheAddressSecret(int status) {
        Future<String> unused =
                respondWith("HTTP/1.1 " + status + " No\r\nLocation: /elsewhere\r\nContent-Length: 0\r\n\r\n");

        assertThatIOException()
                .isThrownBy(() -> endpoint(AMPLE).post(QUESTION))
                .withMessage(host + " did not respond: HTTP status " + status);
    }

    @Test
    void aResponseHasASizeLimit() {
        Future<String> unused = respondWith("HTTP/1.1 200 OK\r\n\r\n" + "x".repeat(MAX_RESPONSE_BYTES + 1));

        assertThatIOException()
                .isThrownBy(() -> endpoint(AMPLE).post(QUESTION))
                .withMessageEndingWith("more than 65536 bytes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"HTTP/1.1 200 OK\r\nX-Endless: ", "HTTP/1.1 200 OK\r\n\r\n"})
    void aServerThatDripsItsResponseTimesOut(String beginning) {
        threads.execute(() -> drip(beginning));

        assertThatIOException()
                .isThrownBy(() -> endpoint(Duration.ofMillis(150)).post(QUESTION))
                .withMessageContaining("timed out");
    }

    @Test
    void anInterruptEndsTheWaitAndClosesTheConnection() throws Exception {
        Thread caller = Thread.currentThread();
        Future<Integer> afterRequest = threads.submit(() -> {
            try (Socket client = server.accept()) {
                readRequest(client);
                caller.interrupt();
                return client.getInputStream().read();
            } catch (SocketException reset) {
                return -1;
            }
        });

        assertThatThrownBy(() -> endpoint(AMPLE).post(QUESTION)).isInstanceOf(InterruptedIOException.class);
        assertThat(Thread.interrupted()).isTrue();
        assertThat(afterRequest.get()).isEqualTo(-1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"file:///etc/passwd", "ws://127.0.0.1/", "127.0.0.1", "https:secret"})
    void rejectsOtherAddressesWithoutRepeatingThem(String address) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new HttpEndpoint(URI.create(address), "text/plain", 1, AMPLE))
                .withMessageNotContaining(address);
    }

    private HttpEndpoint endpoint(Duration timeout) {
        return new HttpEndpoint(
                URI.create("http://user:secret@" + host + "/v3/secret-key"), "text/plain", MAX_RESPONSE_BYTES, timeout);
    }

    private Future<String> respondWith(String response) {
        return threads.submit(() -> {
            try (Socket client = server.accept()) {
                String request = readRequest(client);
                client.getOutputStream().write(response.getBytes(US_ASCII));
                return request;
            }
        });
    }

    /** Sends a byte every 10 ms until the client hangs up. */
    private void drip(String beginning) {
        try (Socket client = server.accept()) {
            readRequest(client);
            client.getOutputStream().write(beginning.getBytes(US_ASCII));
            client.setSoTimeout(10);
            while (isWaiting(client)) {
                client.getOutputStream().write('x');
            }
        } catch (IOException hungUp) {
            // The test judges what the client saw.
        }
    }

    private static boolean isWaiting(Socket client) throws IOException {
        try {
            return client.getInputStream().read() >= 0;
        } catch (SocketTimeoutException silent) {
            return true;
        }
    }

    private static String readRequest(Socket client) throws IOException {
        StringBuilder request = new StringBuilder();
        while (request.indexOf("question.") < 0) {
            int next = client.getInputStream().read();
            if (next < 0) {
                throw new IOException("the request has ended early");
            }
            request.append((char) next);
        }
        return request.toString();
    }
}
