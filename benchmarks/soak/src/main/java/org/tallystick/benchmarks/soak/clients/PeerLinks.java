package org.tallystick.benchmarks.soak.clients;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Collectors;

/**
 * A TCP proxy for each ordered pair of nodes, which can partition them. Nodes announce a port on which nothing listens, so that
 * peer discovery finds no way around the proxies. Thread-safe.
 */
final class PeerLinks implements AutoCloseable {
    private static final int BUFFER_BYTES = 16 << 10;

    private final int deadPort;
    private final List<PeerLink> links = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    // Guarded by this.
    private Set<Integer> side = Set.of();
    private boolean resets;
    private boolean isClosed;

    private record PeerLink(int from, int to, ServerSocket server, Set<Socket> sockets) {}

    /**
     * @param nodes the addresses on which the nodes listen
     * @param deadPort a port that stays unused
     */
    PeerLinks(List<InetSocketAddress> nodes, int deadPort) throws IOException {
        this.deadPort = deadPort;
        for (int from = 0; from < nodes.size(); from++) {
            for (int to = 0; to < nodes.size(); to++) {
                if (from != to) {
                    ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                    links.add(new PeerLink(from, to, server, ConcurrentHashMap.newKeySet()));
                }
            }
        }
        links.forEach(link -> threads.execute(() -> accept(link, nodes.get(link.to()))));
    }

    /** Returns the port that a node announces and then those that it dials, separated by commas. */
    String portsOf(int node) {
        return links.stream()
                .filter(link -> link.from() == node)
                .map(link -> Integer.toString(link.server().getLocalPort()))
                .collect(Collectors.joining(",", deadPort + ",", ""));
    }

    /**
     * Separates some nodes from the others.
     *
     * @param resetsConnections whether connections are closed; otherwise they stall, as when packets are dropped
     */
    synchronized void partition(Set<Integer> nodes, boolean resetsConnections) {
        side = Set.copyOf(nodes);
        resets = resetsConnections;
        links.stream()
                .filter(link -> resets && isCut(link))
                .forEach(link -> link.sockets().forEach(PeerLinks::closeQuietly));
        notifyAll();
    }

    void heal() {
        partition(Set.of(), false);
    }

    private synchronized boolean isCut(PeerLink link) {
        return side.contains(link.from()) != side.contains(link.to());
    }

    private synchronized void awaitPassage(PeerLink link) throws IOException, InterruptedException {
        while (isCut(link) && !resets && !isClosed) {
            wait();
        }
        if (isCut(link) || isClosed) {
            throw new IOException("the link is cut");
        }
    }

    private void accept(PeerLink link, InetSocketAddress target) {
        try {
            while (true) {
                Socket dialer = link.server().accept();
                threads.execute(() -> connect(link, dialer, target));
            }
        } catch (IOException | RejectedExecutionException expected) {
            // The proxy is closed.
        }
    }

    private void connect(PeerLink link, Socket dialer, InetSocketAddress target) {
        try {
            Socket listener = new Socket(target.getAddress(), target.getPort());
            threads.execute(() -> copy(link, listener, dialer));
            copy(link, dialer, listener);
        } catch (IOException | RejectedExecutionException targetIsDown) {
            closeQuietly(dialer);
        }
    }

    private void copy(PeerLink link, Socket from, Socket to) {
        link.sockets().add(from);
        byte[] buffer = new byte[BUFFER_BYTES];
        try (from;
                to) {
            to.setTcpNoDelay(true);
            int size;
            do {
                size = from.getInputStream().read(buffer);
                awaitPassage(link); // also holds back the end of the stream
                to.getOutputStream().write(buffer, 0, Math.max(0, size));
            } while (size >= 0);
        } catch (IOException expected) {
            // The link is cut, or the other direction has ended.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            link.sockets().remove(from);
        }
    }

    private static void closeQuietly(Closeable socket) {
        try {
            socket.close();
        } catch (IOException expected) {
            // It is of no use either way.
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        notifyAll();
        threads.shutdown();
        for (PeerLink link : links) {
            closeQuietly(link.server());
            link.sockets().forEach(PeerLinks::closeQuietly);
        }
    }
}
