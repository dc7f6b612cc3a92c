package org.tallystick.p2p;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.internal.common.crypto.JdkProvider;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.transport.NetworkContext;
import org.tallystick.spi.transport.NetworkListener;
import org.tallystick.spi.transport.TransportException;
import org.tallystick.support.Experimental;
import org.tallystick.support.TaskWarnings;
import org.tallystick.support.ThrottledLogger;

/**
 * One port for the peers of many ledgers, with one I/O thread and one memory budget. Thread-safe.
 *
 * <pre>{@code
 * try (PeerPort port = NettyTransport.listen("0.0.0.0", 30303).openPort()) {
 *     Transport first = NettyTransport.on(port).bootstrap(membersOfFirst);
 *     Transport second = NettyTransport.on(port).bootstrap(membersOfSecond);
 * }
 * }</pre>
 *
 * <p>Two ports share one TLS connection, with a channel for each ledger that both host. Ledgers may open and close while it
 * is up. A peer cannot detect a ledger that does not admit it; if the ledger dials such a peer,
 * the peer learns only its node key. A violation, a ban or a full queue closes a channel of one ledger only.
 */
@Experimental
public final class PeerPort implements AutoCloseable {
    /** The maximum number of ledgers on one port. */
    public static final int MAX_LEDGERS = 1_024;

    private static final ThrottledLogger LOG = ThrottledLogger.of(PeerPort.class);

    private final NettyTransport.Settings settings;
    private final PublicKey key;
    private final IoThread io;
    private final Runnable afterClose;
    // by tag; insertions synchronize on the map
    private final Map<Hash, LedgerPeers> ledgers = new ConcurrentHashMap<>();
    private final Map<PublicKey, PeerLink> links = new HashMap<>(); // established links; I/O thread only
    private final RecentRejections rejections;
    private final PortContext parts;
    private final PortSockets sockets;
    private boolean closed; // guarded by the lock of ledgers

    /** Starts listening. Every ledger on the port reports the {@code warnings}. {@code afterClose} runs after the port has closed. */
    PeerPort(
            NettyTransport.Settings settings,
            Dialer.Resolver resolver,
            String name,
            NodeRuntime runtime,
            TaskWarnings warnings,
            Runnable afterClose) {
        PrivateKey portKey = PrivateKey.generate(JdkProvider.random());
        NodeTls tls = new NodeTls(portKey, runtime.parallel());
        this.settings = settings;
        this.afterClose = afterClose;
        key = portKey.publicKey();
        io = new IoThread("tallystick-p2p-" + name, runtime, settings.nativeAllowed(), warnings);
        KnownHosts knownHosts = new KnownHosts(() -> ledgers.values().stream().flatMap(LedgerPeers::knownHosts));
        rejections = new RecentRejections("peer port", knownHosts, runtime::wallClockMillis, io.logScope());
        sockets = new PortSockets(io, settings, tls);
        TransportLimits limits =
                settings.limits().withinHeap(Runtime.getRuntime().maxMemory());
        parts = new PortContext(
                io,
                limits,
                settings.timings(),
                PortBudgets.of(limits),
                knownHosts,
                new KnownHosts(() -> ledgers.values().stream().flatMap(LedgerPeers::memberHosts)),
                links.values(),
                new Dialer(io, runtime, settings.timings(), resolver, links, sockets::connect),
                new ChannelHandshake(io, key, ledgers, rejections));
        sockets.open(new LinkManager(parts, key, links, rejections), parts.handshake());
        io.backgroundTask("maintains the peer connections", settings.timings().refusedRetry())
                .build(this::maintain)
                .wake();
        LOG.info("listening for peers on {} ({})", listenAddress(), io.isEpoll() ? "epoll" : "nio");
    }

    /** Returns the listen address, such as {@code 127.0.0.1:30303}. */
    public String listenAddress() {
        return sockets.listenAddress();
    }

    NettyTransport.Settings settings() {
        return settings;
    }

    /** Recent link rejections, which are not specific to a ledger. */
    RecentRejections rejections() {
        return rejections;
    }

    /** Attaches a ledger, which starts connecting. */
    LedgerPeers attach(List<InetSocketAddress> bootstrap, NetworkContext context, NetworkListener listener) {
        Objects.requireNonNull(listener, "listener");
        Hash tag = LinkProofs.tag(context.chainId(), key);
        synchronized (ledgers) {
            if (closed) {
                throw attachFailure(context, "it is closed");
            } else if (io.loop().isShuttingDown()) {
                throw attachFailure(context, "its thread has ended with an error");
            } else if (ledgers.containsKey(tag)) {
                throw attachFailure(context, "a node of this ledger is on it already");
            } else if (ledgers.size() >= MAX_LEDGERS) {
                throw attachFailure(context, "it has " + MAX_LEDGERS + " ledgers already");
            }
            LedgerPeers ledger = new LedgerPeers(parts, bootstrap, context, listener);
            ledgers.put(tag, ledger);
            ledger.io().execute(() -> {
                parts.knownHosts().changed();
                List.copyOf(links.values()).forEach(link -> parts.handshake().onLedgerAdded(link, tag, ledger));
                ledger.maintain();
            });
            return ledger;
        }
    }

    private TransportException attachFailure(NetworkContext context, String reason) {
        return new TransportException(
                "cannot put ledger " + context.chainId().shortHex() + " on the port " + listenAddress() + ": " + reason,
                null);
    }

    /** Removes a ledger, and returns after its listener's last callback. Idempotent. */
    void detach(LedgerPeers ledger) {
        io.await(() -> {
            if (ledgers.remove(LinkProofs.tag(ledger.context().chainId(), key), ledger)) {
                ledger.close();
            }
        });
    }

    /** Periodic maintenance, which is the only cost of idle ledgers. Returns the delay before the next round. */
    private Duration maintain() {
        parts.dialer().maintain();
        ledgers.values().forEach(ledger -> ledger.io().run(ledger::maintain));
        return settings.timings().refusedRetry();
    }

    /**
     * Disconnects any remaining ledgers, and returns once the port's threads have terminated and its address is released.
     * Idempotent.
     *
     * @throws IllegalStateException if called by a listener on the port's thread, which cannot wait for its own termination
     */
    @Override
    public void close() {
        io.requireOtherThread();
        synchronized (ledgers) {
            closed = true;
        }
        sockets.close(parts.dialer()::stop, () -> {
            ledgers.values().forEach(LedgerPeers::close);
            ledgers.clear();
        });
        afterClose.run();
    }
}
