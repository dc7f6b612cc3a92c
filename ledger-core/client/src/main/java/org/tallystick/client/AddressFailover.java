package org.tallystick.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.tallystick.internal.client.remote.WebOrigins;
import org.tallystick.support.ThrottledLogger;

/**
 * Reaches a host whose first IP address is down. The JDK's HTTP client tries no other address, and takes the {@code Host} header
 * and the TLS name from the one that it is given. So the first address that accepts a connection is presented to it as a proxy:
 * directly for {@code http}, and through a {@link LoopbackTunnel} for {@code https}. The JVM's own proxy settings take
 * precedence. Thread-safe.
 */
final class AddressFailover extends ProxySelector implements AutoCloseable {
    private static final ThrottledLogger LOG = ThrottledLogger.of(AddressFailover.class);
    private static final List<Proxy> DIRECT = List.of(Proxy.NO_PROXY);

    /** How long a detour is used before the name is resolved again; as long as the JVM caches a name. */
    private static final long DETOUR_NANOS = Duration.ofSeconds(30).toNanos();

    private final Executor executor;
    private final LongSupplier nanoTime;
    private final int probeMillis;
    private final LoopbackTunnel tunnel;
    private final Map<String, HostRoute> routes = new ConcurrentHashMap<>(); // by authority; one for each gateway

    /** @param executor runs tasks that block */
    AddressFailover(Executor executor, LongSupplier nanoTime, Duration probeTimeout) {
        this.executor = executor;
        this.nanoTime = nanoTime;
        this.probeMillis = (int) Math.max(1, probeTimeout.toMillis());
        this.tunnel = new LoopbackTunnel(
                authority -> Optional.ofNullable(routes.get(authority)).flatMap(route -> route.detour), executor);
    }

    @Override
    public List<Proxy> select(URI uri) {
        List<Proxy> configured = configuredFor(uri);
        HostRoute route = routes.get(authorityOf(uri));
        Optional<InetSocketAddress> detour = route == null ? Optional.empty() : route.detour;
        if (detour.isEmpty() || !configured.equals(DIRECT)) {
            return configured;
        }
        route.refreshIfOld();
        Optional<InetSocketAddress> proxy = uri.getScheme().equals("https") ? tunnel.address() : detour;
        return proxy.map(address -> List.of(new Proxy(Proxy.Type.HTTP, address)))
                .orElse(DIRECT);
    }

    private static List<Proxy> configuredFor(URI uri) {
        ProxySelector ofJvm = ProxySelector.getDefault();
        return ofJvm == null ? DIRECT : ofJvm.select(uri);
    }

    /** The JDK's HTTP client never calls this. */
    @Override
    public void connectFailed(URI uri, SocketAddress address, IOException failure) {}

    /** Whether requests to a host go to another address than its first. */
    boolean hasDetour(URI uri) {
        HostRoute route = routes.get(authorityOf(uri));
        return route != null && route.detour.isPresent();
    }

    /** Chooses the address for the next requests, unless that has happened since the failed one began. Blocks. */
    void onFailure(URI uri, long startedAtNanos) {
        if (configuredFor(uri).equals(DIRECT)) {
            routes.computeIfAbsent(authorityOf(uri), authority -> new HostRoute(uri, startedAtNanos))
                    .probe(startedAtNanos);
        }
    }

    private static String authorityOf(URI uri) {
        return uri.getHost() + ":" + portOf(uri);
    }

    private static int portOf(URI uri) {
        return uri.getPort() < 0 ? WebOrigins.defaultPort(uri) : uri.getPort();
    }

    @Override
    public void close() {
        tunnel.close();
    }

    /** The way to one host and port. */
    private final class HostRoute {
        private final URI uri;
        private long probedAtNanos; // guarded by this
        private volatile long refreshAtNanos;
        private volatile Optional<InetSocketAddress> detour = Optional.empty();

        HostRoute(URI uri, long probedAtNanos) {
            this.uri = uri;
            this.probedAtNanos = probedAtNanos;
        }

        void refreshIfOld() {
            long now = nanoTime.getAsLong();
            if (now - refreshAtNanos >= 0) {
                refreshAtNanos = now + DETOUR_NANOS;
                executor.execute(() -> probe(now));
            }
        }

        synchronized void probe(long neededAtNanos) {
            if (neededAtNanos - probedAtNanos < 0) {
                return;
            }
            Optional<InetSocketAddress> found = findDetour();
            if (found.isPresent() && !found.equals(detour)) {
                LOG.info(
                        "the first address of {} is down; using {}",
                        uri.getHost(),
                        found.get().getAddress().getHostAddress());
            }
            probedAtNanos = nanoTime.getAsLong();
            refreshAtNanos = probedAtNanos + DETOUR_NANOS;
            detour = found;
        }

        /** Empty if the first address accepts connections, or none does. */
        private Optional<InetSocketAddress> findDetour() {
            try {
                InetAddress[] addresses = InetAddress.getAllByName(uri.getHost());
                for (int index = 0; addresses.length > 1 && index < addresses.length; index++) {
                    InetSocketAddress address = new InetSocketAddress(addresses[index], portOf(uri));
                    if (accepts(address)) {
                        return index == 0 ? Optional.empty() : Optional.of(address);
                    }
                }
                return Optional.empty();
            } catch (UnknownHostException e) {
                return detour;
            }
        }

        private boolean accepts(InetSocketAddress address) {
            try (Socket socket = new Socket(Proxy.NO_PROXY)) {
                socket.connect(address, probeMillis);
                return true;
            } catch (IOException e) {
                return false;
            }
        }
    }
}
