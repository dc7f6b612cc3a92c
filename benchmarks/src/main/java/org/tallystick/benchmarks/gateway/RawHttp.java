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

/** An HTTP client that costs little beside the node, and can misbehave. */
final class RawHttp implements AutoCloseable {
    private final Socket socket;
    private final String host;
    private BufferedReader in;

    interface Client {
        void run(int index, BooleanSupplier on) throws Exception;
    }

    /** Connects from the loopback address that ends in a number. */
    RawHttp(URI gateway, int from) throws IOException {
        socket = new Socket(
                InetAddress.getLoopbackAddress(),
                gateway.getPort(),
                InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) from}),
                0);
        socket.setTcpNoDelay(true);
        host = gateway.getAuthority();
    }

    /** Runs clients on threads of their own until the result is closed. */
    static AutoCloseable clients(int count, Client client) {
        ExecutorService threads = Executors.newFixedThreadPool(count);
        List<Future<Object>> all = IntStream.range(0, count)
                .mapToObj(index -> threads.submit(() -> {
                    client.run(index, () -> !threads.isShutdown());
                    return null;
                }))
                .toList();
        return () -> {
            threads.shutdown();
            for (Future<Object> one : all) {
                one.get();
            }
        };
    }

    void write(String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    }

    void send(String request, String header, String json) throws IOException {
        write(request + " HTTP/1.1\r\n" + header + "\r\nHost: " + host
                + "\r\nContent-Type: application/json\r\nContent-Length: " + json.length() + "\r\n\r\n" + json);
    }

    String ask(String request, String header, String json) throws IOException {
        send(request, header, json);
        in = in == null
                ? new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1))
                : in;
        int length = 1;
        for (String line = in.readLine(); line != null && !line.isEmpty(); line = in.readLine()) {
            length = line.startsWith("content-length: ") ? Integer.parseInt(line.split(" ")[1]) : length;
        }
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
