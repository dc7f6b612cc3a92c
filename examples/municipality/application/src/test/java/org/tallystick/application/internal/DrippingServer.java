package org.tallystick.application.internal;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** An HTTP server that never completes its response: it trickles bytes until the client disconnects. Serves one client at a time. */
public final class DrippingServer implements AutoCloseable {
    /** The part of the response that never ends. */
    public enum Part {
        HEADERS("X-Drip: ", "a"),
        BODY("\r\n", "a"),
        TRAILERS("Transfer-Encoding: chunked\r\n\r\n0\r\n", "X-Drip: a\r\n");

        private final String beginning;
        private final String piece;

        Part(String beginning, String piece) {
            this.beginning = beginning;
            this.piece = piece;
        }
    }

    private final ServerSocket listener = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));

    /** Listens on a free port. */
    public DrippingServer(Part endless) throws IOException {
        Thread thread = new Thread(() -> serve(endless));
        thread.setDaemon(true);
        thread.start();
    }

    /** Where it listens. */
    public URI address() {
        return URI.create("http://127.0.0.1:" + listener.getLocalPort());
    }

    /** Returns when all earlier clients have hung up: only then is the next one served. */
    public void awaitNoClient() throws IOException {
        try (Socket next = new Socket(listener.getInetAddress(), listener.getLocalPort())) {
            next.getInputStream().readNBytes(1);
        }
    }

    private void serve(Part endless) {
        while (!listener.isClosed()) {
            try (Socket client = listener.accept()) {
                client.getOutputStream().write(("HTTP/1.1 200 OK\r\n" + endless.beginning).getBytes(US_ASCII));
                while (!listener.isClosed()) {
                    client.getOutputStream().write(endless.piece.getBytes(US_ASCII));
                    LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
                }
            } catch (IOException hungUp) {
                // Every response of this server ends that way.
            }
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
