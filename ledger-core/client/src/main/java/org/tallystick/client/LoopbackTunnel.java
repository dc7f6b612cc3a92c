package org.tallystick.client;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.tallystick.support.ThrottledLogger;

/**
 * An HTTP proxy on a loopback port that supports only {@code CONNECT} (RFC 9110, section 9.3.6), and only to the detours of
 * {@link AddressFailover}. TLS stays end to end. It starts at its first use, and runs as one task. Thread-safe.
 */
final class LoopbackTunnel implements AutoCloseable {
    private static final ThrottledLogger LOG = ThrottledLogger.of(LoopbackTunnel.class);
    private static final int BUFFER_BYTES = 16 << 10;

    /** Two for each connection; further connections are closed at once. */
    private static final int MAX_CHANNELS = 4_096;

    private final Function<String, Optional<InetSocketAddress>> targets;
    private final Executor executor;
    private Selector selector; // guarded by this; null until the first use
    private Optional<InetSocketAddress> address = Optional.empty(); // guarded by this
    private volatile boolean isClosed;

    /** @param targets gives the address for {@code host:port} */
    LoopbackTunnel(Function<String, Optional<InetSocketAddress>> targets, Executor executor) {
        this.targets = targets;
        this.executor = executor;
    }

    /** Returns the proxy's address; empty if it cannot listen. */
    synchronized Optional<InetSocketAddress> address() {
        if (address.isEmpty() && !isClosed) {
            ServerSocketChannel server = null;
            try {
                server = ServerSocketChannel.open();
                server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), MAX_CHANNELS / 2);
                server.configureBlocking(false);
                Selector opened = Selector.open();
                server.register(opened, SelectionKey.OP_ACCEPT);
                selector = opened;
                address = Optional.of((InetSocketAddress) server.getLocalAddress());
                executor.execute(() -> run(opened));
            } catch (IOException e) {
                LOG.warn(
                        "cannot listen on a loopback port, so only a gateway's first address is used: {}",
                        e.toString());
                closeQuietly(server);
            }
        }
        return address;
    }

    private void run(Selector running) {
        try {
            while (!isClosed) {
                running.select(this::onReady);
            }
        } catch (IOException e) {
            LOG.warn("the tunnel to a gateway's other address has failed: {}", e.toString());
        } finally {
            synchronized (this) {
                address = Optional.empty();
            }
            running.keys().forEach(key -> closeQuietly(key.channel()));
            closeQuietly(running);
        }
    }

    private void onReady(SelectionKey key) {
        if (key.attachment() instanceof Connection connection) {
            connection.advance();
            return;
        }
        SocketChannel client = null;
        try {
            client = ((ServerSocketChannel) key.channel()).accept();
            if (client != null && key.selector().keys().size() < MAX_CHANNELS) {
                new Connection().start(client, key.selector());
                return;
            }
        } catch (IOException e) {
            LOG.info("the tunnel cannot accept a connection: {}", e.toString());
        }
        closeQuietly(client);
    }

    private static void closeQuietly(Closeable resource) {
        try {
            if (resource != null) {
                resource.close();
            }
        } catch (IOException e) {
            LOG.info("cannot close a connection: {}", e.toString());
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (selector != null) {
            selector.wakeup();
        }
    }

    /** A client's connection and the one to its target. Each buffer is ready to be filled. */
    private final class Connection {
        private final ByteBuffer toTarget = ByteBuffer.allocate(BUFFER_BYTES);
        private final ByteBuffer toClient = ByteBuffer.allocate(BUFFER_BYTES);
        private SocketChannel client;
        private SocketChannel target; // null until the request has arrived
        private SelectionKey clientKey;
        private SelectionKey targetKey;
        private boolean hasTargetEnded;

        void start(SocketChannel accepted, Selector running) throws IOException {
            client = accepted;
            clientKey = register(accepted, running);
        }

        private SelectionKey register(SocketChannel channel, Selector running) throws IOException {
            channel.configureBlocking(false);
            return channel.setOption(StandardSocketOptions.TCP_NODELAY, true)
                    .register(running, SelectionKey.OP_READ, this);
        }

        void advance() {
            try {
                if (step()) {
                    return;
                }
            } catch (IOException e) {
                LOG.debug("a tunnelled connection has ended: {}", e.toString());
            }
            closeQuietly(client);
            closeQuietly(target);
        }

        /** Returns whether the connection stays open. */
        private boolean step() throws IOException {
            if (client.read(toTarget) < 0 || (target == null && !connectIfRequested())) {
                return false;
            } else if (target == null) {
                return true;
            }
            return target.finishConnect() ? relay() : toTarget.position() == 0; // a client must await the response
        }

        /** Returns false for a request that is not allowed. */
        private boolean connectIfRequested() throws IOException {
            String head = new String(toTarget.array(), 0, toTarget.position(), StandardCharsets.ISO_8859_1);
            if (!head.endsWith("\r\n\r\n")) {
                return toTarget.hasRemaining();
            }
            String[] words = head.split(" ", 3);
            Optional<InetSocketAddress> allowed =
                    words.length == 3 && words[0].equals("CONNECT") ? targets.apply(words[1]) : Optional.empty();
            if (allowed.isPresent()) {
                toTarget.clear();
                toClient.put("HTTP/1.1 200 OK\r\n\r\n".getBytes(StandardCharsets.ISO_8859_1));
                target = SocketChannel.open();
                targetKey = register(target, clientKey.selector()).interestOps(SelectionKey.OP_CONNECT);
                target.connect(allowed.get());
            }
            return allowed.isPresent();
        }

        /** Returns false once the target has ended, and the client has all its bytes. */
        private boolean relay() throws IOException {
            hasTargetEnded = hasTargetEnded || target.read(toClient) < 0;
            flush(toClient, client);
            flush(toTarget, target);
            clientKey.interestOps(interests(toTarget.hasRemaining(), toClient));
            targetKey.interestOps(interests(toClient.hasRemaining() && !hasTargetEnded, toTarget));
            return !hasTargetEnded || toClient.position() > 0;
        }

        private static void flush(ByteBuffer buffer, SocketChannel channel) throws IOException {
            channel.write(buffer.flip());
            buffer.compact();
        }

        private static int interests(boolean mayRead, ByteBuffer unsent) {
            return (mayRead ? SelectionKey.OP_READ : 0) | (unsent.position() > 0 ? SelectionKey.OP_WRITE : 0);
        }
    }
}
