package org.tallystick.node.internal.tenant;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.node.internal.tenant.HostConnection.Request;
import org.tallystick.node.internal.tenant.HostConnection.Response;
import org.tallystick.spi.transport.TransportException;
import org.tallystick.support.BackgroundTask;
import org.tallystick.support.Backoff;
import org.tallystick.support.RetryPolicy;

/** Transport between an organisation's hosts: outbound connections and the listening port. Thread-safe. */
public final class HostLink implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HostLink.class);
    private static final int CONNECT_TIMEOUT_MS = 5_000;
    private static final RetryPolicy ACCEPT_POLICY = RetryPolicy.of(
                    Backoff.fixed(Duration.ofSeconds(1)), "accepts connections from other hosts")
            .withTolerance(failure -> 1); // a client may reset its connection before it is accepted

    /** Above this limit, a new inbound connection evicts an unauthenticated one. */
    static final int MAX_INBOUND = 32;

    /** The prefixes /16, /24 and /32. */
    private static final List<Integer> IPV4_PREFIX_BYTES = List.of(2, 3, 4);

    /** A provider (/32), a site (/48) and a link (/64). */
    private static final List<Integer> IPV6_PREFIX_BYTES = List.of(4, 6, 8);

    /** Handles requests from other hosts. */
    public interface Handler {
        /** Called on the connection's thread; may block. */
        Response handle(Request request, HostConnection connection) throws IOException;
    }

    private final HostTls tls;
    private final String ownId;
    private final Queue<HostConnection> inbound = new ConcurrentLinkedQueue<>();
    private final Queue<HostConnection> outbound = new ConcurrentLinkedQueue<>();
    private volatile Optional<ServerSocket> server = Optional.empty();
    private volatile boolean closed;

    /** Creates the link without listening or connecting. */
    public HostLink(HostTls tls, String ownId) {
        this.tls = tls;
        this.ownId = ownId;
    }

    /**
     * Accepts connections until closed.
     *
     * @throws TransportException when the address is in use
     */
    public void listen(InetSocketAddress address, HostExecutors owner, Handler handler) throws IOException {
        Executor threads = owner.pool("link", MAX_INBOUND);
        ServerSocket socket = new ServerSocket();
        server = Optional.of(socket);
        try {
            socket.setReuseAddress(true);
            socket.bind(resolved(address));
        } catch (IOException e) {
            throw new TransportException("cannot listen for other hosts on " + address + ": " + e.getMessage(), e);
        }
        owner.newTask("link-accept", ACCEPT_POLICY, () -> accept(socket, threads, handler))
                .wake();
    }

    /** Returns the listen address as HOST:PORT, if listening. */
    public Optional<String> listenAddress() {
        return server.map(socket -> socket.getInetAddress().getHostAddress() + ":" + socket.getLocalPort());
    }

    @SuppressWarnings("AddressSelection") // the name identifies a single host
    private static InetSocketAddress resolved(InetSocketAddress address) {
        return new InetSocketAddress(address.getHostString(), address.getPort());
    }

    /** Accepts one connection, and returns the delay before the next. */
    private Duration accept(ServerSocket socket, Executor threads, Handler handler) throws IOException {
        try {
            HostConnection connection = new HostConnection(socket.accept());
            inbound.add(connection);
            if (inbound.size() > MAX_INBOUND) {
                evictUnauthenticated();
            }
            if (closed) {
                connection.close();
            }
            threads.execute(() -> serve(connection, handler));
        } catch (IOException e) {
            if (!closed) {
                throw e;
            }
        }
        return closed ? BackgroundTask.UNTIL_WOKEN : Duration.ZERO;
    }

    /** Evicts the oldest unauthenticated connection of the busiest subnet, so that a flood displaces only itself. */
    private void evictUnauthenticated() {
        List<HostConnection> unauthenticated =
                inbound.stream().filter(open -> !open.isAuthenticated()).toList();
        for (int level = 0; level < IPV4_PREFIX_BYTES.size(); level++) {
            unauthenticated = ofLargestNetwork(unauthenticated, level);
        }
        unauthenticated.stream().findFirst().ifPresent(candidate -> {
            candidate.close();
            inbound.remove(candidate);
        });
    }

    /** Preserves order. Ties go to the subnet with the oldest connection. */
    private static List<HostConnection> ofLargestNetwork(List<HostConnection> connections, int level) {
        Map<ByteBuffer, List<HostConnection>> byNetwork = connections.stream()
                .collect(Collectors.groupingBy(
                        open -> prefixOf(open.remote(), level), LinkedHashMap::new, Collectors.toList()));
        return byNetwork.values().stream()
                .max(Comparator.comparingInt(List::size))
                .orElse(List.of());
    }

    private static ByteBuffer prefixOf(InetAddress address, int level) {
        List<Integer> lengths = address instanceof Inet6Address ? IPV6_PREFIX_BYTES : IPV4_PREFIX_BYTES;
        return ByteBuffer.wrap(address.getAddress(), 0, lengths.get(level));
    }

    private void serve(HostConnection connection, Handler handler) {
        try (connection) {
            connection.handshake(tls, false, ownId);
            connection.respond(handler.handle(connection.readRequest(), connection));
            connection.awaitEnd();
        } catch (IOException e) {
            LOG.debug("a connection from another host was closed", e); // that host reports it and retries
        } finally {
            inbound.remove(connection);
        }
    }

    /** Connects to another host of the organisation. Blocks until mutual authentication completes. */
    public HostConnection connect(InetSocketAddress address) throws IOException {
        Socket socket = new Socket();
        HostConnection connection = new HostConnection(socket);
        outbound.add(connection);
        try {
            if (closed) {
                throw new IOException("this host is closed");
            }
            socket.connect(resolved(address), CONNECT_TIMEOUT_MS);
            connection.handshake(tls, true, ownId);
            return connection;
        } catch (IOException e) {
            connection.close();
            throw new IOException(
                    "no host of this organisation responds at " + address.getHostString() + ":" + address.getPort()
                            + ": " + e.getMessage(),
                    e);
        }
    }

    /** Closes connections that have been idle too long, freeing their threads. Call every few seconds. */
    public void closeTimedOut(long nowNanos) {
        outbound.removeIf(HostConnection::isClosed);
        for (Queue<HostConnection> connections : List.of(inbound, outbound)) {
            connections.stream().filter(open -> open.isTimedOut(nowNanos)).forEach(HostConnection::close);
        }
    }

    @Override
    public void close() throws IOException {
        closed = true;
        inbound.forEach(HostConnection::close);
        outbound.forEach(HostConnection::close);
        if (server.isPresent()) {
            server.get().close();
        }
    }
}
