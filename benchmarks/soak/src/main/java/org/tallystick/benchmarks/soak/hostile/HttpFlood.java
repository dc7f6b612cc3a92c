package org.tallystick.benchmarks.soak.hostile;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

/** Sends each attack request on a new connection and never reads the response. Not thread-safe. */
final class HttpFlood implements Closeable {
    /** Small, so that an unread response quickly causes backpressure on the server. */
    private static final int RECEIVE_BUFFER_BYTES = 4 << 10;

    private static final int SEND_BUFFER_BYTES = 256 << 10;

    /** Write timeout, after which the rest of a request is dropped: a server that stops reading must not slow the attack. */
    private static final Duration MAX_WRITE_TIME = Duration.ofMillis(20);

    private static final Duration WRITE_PAUSE = Duration.ofMillis(2);

    private final InetSocketAddress server;
    private final LongFunction<String> sourceAddresses;
    private final LongFunction<String> requests;
    private final Deque<SocketChannel> open = new ArrayDeque<>();
    private int maxOpen;

    /** Both functions take the request number. */
    HttpFlood(InetSocketAddress server, LongFunction<String> sourceAddresses, LongFunction<String> requests) {
        this.server = server;
        this.sourceAddresses = sourceAddresses;
        this.requests = requests;
    }

    /** Sets the maximum number of open connections; each further one closes the oldest. The default is 0. */
    HttpFlood holding(int connections) {
        maxOpen = connections;
        return this;
    }

    /** Connects and sends the request with the given number. */
    void send(long number) throws IOException, InterruptedException {
        String source = sourceAddresses.apply(number);
        String request = requests.apply(number);
        SocketChannel socket = SocketChannel.open();
        open.add(socket);
        socket.setOption(StandardSocketOptions.SO_RCVBUF, RECEIVE_BUFFER_BYTES);
        socket.setOption(StandardSocketOptions.SO_SNDBUF, SEND_BUFFER_BYTES);
        socket.bind(new InetSocketAddress(InetAddress.getByName(source), 0));
        socket.connect(server);
        socket.configureBlocking(false);
        write(socket, ByteBuffer.wrap(request.getBytes(StandardCharsets.ISO_8859_1)));
        if (open.size() > maxOpen) {
            open.remove().close();
        }
    }

    private static void write(SocketChannel socket, ByteBuffer bytes) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + MAX_WRITE_TIME.toNanos();
        try {
            socket.write(bytes);
            while (bytes.hasRemaining() && System.nanoTime() - deadline < 0) {
                TimeUnit.MILLISECONDS.sleep(WRITE_PAUSE.toMillis());
                socket.write(bytes);
            }
        } catch (IOException cutOff) {
            socket.close();
        }
    }

    @Override
    public void close() throws IOException {
        for (SocketChannel socket : open) {
            socket.close();
        }
    }
}
