package org.tallystick.support;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers that never finish their response. */
@Timeout(20)
class TimedExchangeTest {
    private static final Duration SHORT = Duration.ofMillis(200);
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final int MAX_BYTES = 1 << 20;
    private static final String OK = "HTTP/1.1 200 OK\r\n";
    private static final String CHUNKED = OK + "Transfer-Encoding: chunked\r\n\r\n";

    private final CompletableFuture<Thread> worker = new CompletableFuture<>();
    private ServerSocket server;
    private HttpURLConnection connection;
    private TimedExchange exchange;

    @BeforeEach
    void listen() throws IOException {
        server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
        URI address = URI.create("http://127.0.0.1:" + server.getLocalPort());
        connection = (HttpURLConnection) address.toURL().openConnection();
        connection.setReadTimeout((int) LONG.toMillis());
        exchange = new TimedExchange(connection);
    }

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    /** Responds with a prefix, then repeats a chunk until the client disconnects. */
    private void serve(String beginning, String piece) {
        Thread thread = new Thread(() -> {
            try (Socket client = server.accept()) {
                OutputStream output = client.getOutputStream();
                output.write(beginning.getBytes(US_ASCII));
                while (!server.isClosed()) {
                    output.write(piece.getBytes(US_ASCII));
                    LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
                }
            } catch (IOException hungUp) {
                // Every response here ends this way.
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    private byte[] get(Duration limit) throws IOException {
        return exchange.run("test", limit, () -> {
            worker.complete(Thread.currentThread());
            exchange.status();
            return exchange.read(connection.getInputStream(), MAX_BYTES);
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "|",
                OK + "Padding: |x",
                "|HTTP/1.1 100 Continue\r\n\r\n",
                OK + "\r\n|x",
                CHUNKED + "|1\r\nx\r\n",
                CHUNKED + "0\r\n|Trailer: x\r\n"
            })
    void anEndlessResponseBlocksNeitherTheCallerNorAThread(String beginningAndPiece) throws InterruptedException {
        String[] parts = beginningAndPiece.split("\\|", -1);
        serve(parts[0], parts[1]);

        assertThatThrownBy(() -> get(SHORT)).isInstanceOf(SocketTimeoutException.class);

        worker.join().join();
    }

    @Test
    void aBodyAboveTheLimitIsNotRead() {
        serve(OK + "\r\n", "x".repeat(MAX_BYTES));

        assertThatIOException().isThrownBy(() -> get(LONG)).withMessage("more than 1048576 bytes");
    }

    @Test
    void anInterruptedCallerReturnsAndStaysInterrupted() {
        serve(OK + "\r\n", "x");
        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> get(LONG)).isExactlyInstanceOf(InterruptedIOException.class);

        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void anErrorOfTheStepsReachesTheCallerAsAFailedExchange() {
        assertThatIOException()
                .isThrownBy(() -> exchange.run("test", LONG, () -> {
                    throw new StackOverflowError();
                }))
                .withCauseInstanceOf(StackOverflowError.class);
    }
}
