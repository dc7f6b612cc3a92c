package org.tallystick.examples.municipality.demo.story;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import org.tallystick.model.Bytes;

/** Local TCP proxy that records every byte that clients send. Thread-safe. */
final class Wiretap implements AutoCloseable {
    private static final int BACKLOG = 256;
    private static final int BUFFER_BYTES = 8_192;

    private final URI server;
    private final ServerSocket listener;
    private final ExecutorService threads = Executors.newCachedThreadPool(work -> new Thread(work, "wiretap"));
    private final Queue<ByteArrayOutputStream> connections = new ConcurrentLinkedQueue<>();

    Wiretap(URI server) {
        this.server = server;
        try {
            this.listener = new ServerSocket(0, BACKLOG, InetAddress.getByName(server.getHost()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        threads.execute(this::acceptAll);
    }

    /** Returns the address that clients use instead of the server's. */
    URI address() {
        return URI.create("http://" + server.getHost() + ":" + listener.getLocalPort());
    }

    /** Returns the bytes sent by the client on each connection so far. */
    List<Bytes> sent() {
        return connections.stream().map(sent -> Bytes.wrap(sent.toByteArray())).toList();
    }

    private void acceptAll() {
        try {
            while (true) {
                Socket client = listener.accept();
                threads.execute(() -> connect(client));
            }
        } catch (IOException | RejectedExecutionException closed) {
            // The tap has been closed.
        }
    }

    private void connect(Socket client) {
        try (client;
                Socket upstream = new Socket(server.getHost(), server.getPort())) {
            client.setTcpNoDelay(true);
            upstream.setTcpNoDelay(true);
            threads.execute(() -> passOn(client, upstream));
            upstream.getInputStream().transferTo(client.getOutputStream());
        } catch (IOException | RejectedExecutionException ended) {
            // The client sees a closed connection, as it would without the tap.
        }
    }

    private void passOn(Socket client, Socket upstream) {
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        connections.add(sent);
        try (upstream) {
            InputStream in = client.getInputStream();
            OutputStream out = upstream.getOutputStream();
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                sent.write(buffer, 0, count);
                out.write(readdressed(new String(buffer, 0, count, StandardCharsets.ISO_8859_1)));
            }
        } catch (IOException ended) {
            // One side has closed the connection.
        }
    }

    /** A gateway rejects a request for another host. Clients write the request head in one piece. */
    private byte[] readdressed(String piece) {
        return piece.replace("Host: " + address().getAuthority(), "Host: " + server.getAuthority())
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Stops accepting connections. */
    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdown();
    }
}
