package org.tallystick.p2p;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.tallystick.internal.runtime.SystemRuntime;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.transport.Network;
import org.tallystick.spi.transport.NetworkContext;
import org.tallystick.spi.transport.NetworkListener;
import org.tallystick.spi.transport.Transport;
import org.tallystick.spi.transport.TransportException;

/**
 * A transport over TCP with TLS 1.3, on Netty. Immutable: each method that changes something gives a new one; nothing
 * happens until {@link #open}. One may be opened many times. A ledger has a port of its own with {@link #listen}, or shares a
 * {@link PeerPort} with {@link #on}.
 *
 * <p>Nodes prove their ids with their node keys; an address says only where to look. Everything that waits, and
 * everything that a peer can make this node hold, is bounded by {@link TransportLimits}.
 */
public final class NettyTransport implements Transport {
    final Settings settings;

    private NettyTransport(Settings settings) {
        this.settings = settings;
    }

    /**
     * Listens on an address.
     *
     * @param host a name or an IP address of this machine; {@code 0.0.0.0} or {@code ::} for all of them
     * @param port 0 lets the system choose one, see {@link Network#listenAddress()}
     */
    public static NettyTransport listen(String host, int port) {
        return listen(InetSocketAddress.createUnresolved(host, port));
    }

    /** Listens on an address; it is resolved when the transport is opened. */
    public static NettyTransport listen(InetSocketAddress address) {
        Objects.requireNonNull(address, "address");
        return new NettyTransport(new Settings(
                address,
                Optional.empty(),
                List.of(),
                TransportLimits.DEFAULT,
                TransportTimings.DEFAULT,
                true,
                Optional.empty()));
    }

    /**
     * Puts a ledger on a port that it shares with others. Only {@link #bootstrap} can be set on the result; all else is the
     * port's. Use one node key for all ledgers: a process at one of the addresses learns the key, also if it is no member.
     */
    public static NettyTransport on(PeerPort port) {
        Settings its = port.settings();
        return new NettyTransport(new Settings(
                its.listen(),
                its.announced(),
                List.of(),
                its.limits(),
                its.timings(),
                its.nativeAllowed(),
                Optional.of(port)));
    }

    /**
     * Opens a port with these settings, for many ledgers, with threads of its own. The caller closes it after the ledgers.
     *
     * @throws TransportException when the address is in use or does not belong to this machine
     * @throws IllegalStateException when {@link #bootstrap} was set, which belongs to each ledger
     */
    public PeerPort openPort() {
        return openPort(new SystemRuntime("tallystick-p2p-port", (thread, e) -> {})); // which logs what is thrown
    }

    /**
     * The same with handshakes and look-ups of names on a given runtime, such as one of {@code LedgerHost.newRuntime}.
     *
     * @param runtime is closed with the port, and when the port cannot be opened
     */
    public PeerPort openPort(NodeRuntime runtime) {
        try {
            requireOwnPort("openPort");
            if (!settings.bootstrap().isEmpty()) {
                throw new IllegalStateException(
                        "a shared port has no addresses to connect to: give each ledger its own, with on(port).bootstrap");
            }
            return new PeerPort(settings, InetAddress::getAllByName, "port", runtime, runtime::close);
        } catch (RuntimeException e) {
            runtime.close();
            throw e;
        }
    }

    private void requireOwnPort(String method) {
        if (settings.shared().isPresent()) {
            throw new IllegalStateException(method + " is not for a ledger on a shared port: call it on listen(..)");
        }
    }

    /** The same with the addresses to connect to, which may include this node's own; they replace those given before. */
    public NettyTransport bootstrap(List<InetSocketAddress> addresses) {
        return new NettyTransport(new Settings(
                settings.listen(),
                settings.announced(),
                List.copyOf(addresses),
                settings.limits(),
                settings.timings(),
                settings.nativeAllowed(),
                settings.shared()));
    }

    /**
     * The same with another address for peers to dial than the one that it listens on. For nodes behind a router that
     * forwards a port, or in a container. Without it peers are told the address they see, or the one given to
     * {@link #listen}, with the port at which the node listens.
     *
     * @param ip an IPv4 or IPv6 address in text. Not a name: no peer would look it up
     * @param port from 1 to 65,535
     * @throws IllegalArgumentException when it is something else, or an address that cannot be dialled
     */
    public NettyTransport announce(String ip, int port) {
        requireOwnPort("announce");
        if (!AddressBook.dialable(ip, port)) {
            throw new IllegalArgumentException(
                    "'" + ip + "' and " + port + " are not an IP address and a port that others can dial");
        }
        return new NettyTransport(new Settings(
                settings.listen(),
                Optional.of(InetSocketAddress.createUnresolved(ip, port)),
                settings.bootstrap(),
                settings.limits(),
                settings.timings(),
                settings.nativeAllowed(),
                settings.shared()));
    }

    /** The same with other limits. */
    public NettyTransport limits(TransportLimits limits) {
        requireOwnPort("limits");
        return new NettyTransport(new Settings(
                settings.listen(),
                settings.announced(),
                settings.bootstrap(),
                Objects.requireNonNull(limits, "limits"),
                settings.timings(),
                settings.nativeAllowed(),
                settings.shared()));
    }

    /** The same with other timings. */
    public NettyTransport timings(TransportTimings timings) {
        requireOwnPort("timings");
        return new NettyTransport(new Settings(
                settings.listen(),
                settings.announced(),
                settings.bootstrap(),
                settings.limits(),
                Objects.requireNonNull(timings, "timings"),
                settings.nativeAllowed(),
                settings.shared()));
    }

    /** The same without native epoll, which is used by default where it is there. */
    public NettyTransport withoutNative() {
        requireOwnPort("withoutNative");
        return new NettyTransport(new Settings(
                settings.listen(),
                settings.announced(),
                settings.bootstrap(),
                settings.limits(),
                settings.timings(),
                false,
                settings.shared()));
    }

    /**
     * Listens, and starts to connect.
     *
     * @throws TransportException when the address is in use or does not belong to this machine; on a shared port, when that
     *     is closed, is full, or has a node of the same ledger
     */
    @Override
    public Network open(NetworkContext context, NetworkListener listener) {
        return new NettyNetwork(settings, InetAddress::getAllByName, context, listener);
    }

    /** The settings of a transport; without a shared port it opens one of its own. */
    record Settings(
            InetSocketAddress listen,
            Optional<InetSocketAddress> announced,
            List<InetSocketAddress> bootstrap,
            TransportLimits limits,
            TransportTimings timings,
            boolean nativeAllowed,
            Optional<PeerPort> shared) {}
}
