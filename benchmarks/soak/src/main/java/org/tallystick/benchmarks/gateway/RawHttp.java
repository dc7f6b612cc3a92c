package org.tallystick.benchmarks.gateway;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** A minimal, low-overhead HTTP client that can violate the protocol. */
public final class RawHttp implements AutoCloseable {
    private static final String CONTENT_LENGTH = "content-length: ";

    private final Socket socket;
    private final String host;
    private BufferedReader in; // created lazily, because thousands of connections never read

    /** A client loop that runs while {@code running} is true. */
    interface Client {
        void run(int index, BooleanSupplier running) throws Exception;
    }

    /** Connects from the address {@code 127.0.0.from}. */
    public RawHttp(URI gateway, int from) throws IOException {
        socket = new Socket(
                InetAddress.getLoopbackAddress(),
                gateway.getPort(),
                InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) from}),
                0);
        socket.setTcpNoDelay(true);
        host = gateway.getAuthority();
    }

    /** Runs each client on its own thread until the returned handle is closed. Closing throws if a client failed. */
    static AutoCloseable clients(int count, Client client) {
        ExecutorService threads = Executors.newFixedThreadPool(count);
        List<Future<Object>> results = IntStream.range(0, count)
                .mapToObj(index -> threads.submit(() -> {
                    client.run(index, () -> !threads.isShutdown());
                    return null;
                }))
                .toList();
        return () -> {
            threads.shutdown();
            for (Future<Object> result : results) {
                result.get();
            }
        };
    }

    void write(String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Sends a request, such as {@code GET /v1/status}, with one extra header line and an ASCII body. */
    void send(String request, String header, String json) throws IOException {
        write(request + " HTTP/1.1\r\n" + header + "\r\nHost: " + host
                + "\r\nContent-Type: application/json\r\nContent-Length: " + json.length() + "\r\n\r\n" + json);
    }

    /** Sends a request and returns the response body. */
    public String exchange(String request, String header, String json) throws IOException {
        send(request, header, json);
        if (in == null) {
            in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
        }
        return readBody(readContentLength());
    }

    /** Reads the response headers. Returns 1 if there is no length, so that reading the body detects a closed connection. */
    private int readContentLength() throws IOException {
        int length = 1;
        for (String line = in.readLine(); line != null && !line.isEmpty(); line = in.readLine()) {
            if (line.startsWith(CONTENT_LENGTH)) {
                length = Integer.parseInt(line.substring(CONTENT_LENGTH.length()));
            }
        }
        return length;
    }

    private String readBody(int length) throws IOException {
        CharBuffer body = CharBuffer.allocate(length);
        while (body.hasRemaining()) {
            if (in.read(body) < 0) {
                throw new EOFException();
            }
        }
        return body.flip().toString();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
