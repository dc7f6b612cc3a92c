package org.tallystick.p2p;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.tallystick.internal.common.runtime.HostLibrary;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.transport.Network;
import org.tallystick.spi.transport.NetworkContext;
import org.tallystick.spi.transport.NetworkListener;
import org.tallystick.spi.transport.Transport;
import org.tallystick.spi.transport.TransportException;
import org.tallystick.support.Experimental;
import org.tallystick.support.TaskWarnings;

/**
 * A peer-to-peer transport over TCP with TLS 1.3, built on Netty. Immutable: configuration methods return a new instance, and
 * nothing happens until {@link #open}. An instance may be opened many times. A ledger gets its own port with {@link #listen},
 * or shares a {@link PeerPort} with {@link #on}.
 *
 * <p>Nodes authenticate with their node keys; an address is only a hint. {@link TransportLimits} bounds all queues and all
 * memory that a peer can make this node use.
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
        HostLibrary.NETTY.require();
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
     * Runs a ledger on a shared port. Only {@link #bootstrap} can be set on the result; all other settings belong to the port.
     * Use one node key for all ledgers: any process at a dialled address learns the key, even a non-member.
     */
    @Experimental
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
     * Opens a port that many ledgers can share, with these settings and its own threads. Close it after closing the ledgers.
     *
     * @throws TransportException if the address is in use or does not belong to this machine
     * @throws IllegalStateException if {@link #bootstrap} was set, which is a per-ledger setting
     */
    @Experimental
    public PeerPort openPort() {
        TaskWarnings warnings = new TaskWarnings();
        return openPort(new SystemRuntime("tallystick-p2p-port", warnings), warnings);
    }

    /**
     * Opens a shared port that runs handshakes and DNS lookups on a given runtime, such as one from
     * {@code LedgerHost.newRuntime}.
     *
     * @param runtime is closed with the port, and when the port cannot be opened
     */
    @Experimental
    public PeerPort openPort(NodeRuntime runtime) {
        return openPort(runtime, new TaskWarnings());
    }

    private PeerPort openPort(NodeRuntime runtime, TaskWarnings warnings) {
        try {
            requireOwnPort("openPort");
            if (!settings.bootstrap().isEmpty()) {
                throw new IllegalStateException(
                        "a shared port has no bootstrap addresses: set them per ledger with on(port).bootstrap");
            }
            return new PeerPort(settings, InetAddress::getAllByName, "port", runtime, warnings, runtime::close);
        } catch (RuntimeException e) {
            runtime.close();
            throw e;
        }
    }

    private void requireOwnPort(String method) {
        if (settings.shared().isPresent()) {
            throw new IllegalStateException(
                    method + " does not apply to a ledger on a shared port: call it on listen(..)");
        }
    }

    /** Returns a copy with these bootstrap addresses, replacing any earlier ones. They may include this node's own. */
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
     * Returns a copy that advertises a different address from the listen address, for nodes behind NAT or in a container. By
     * default a node advertises the address that peers see, or the one given to {@link #listen}, with its listen port.
     *
     * @param ip an IPv4 or IPv6 literal; peers do not resolve names
     * @param port from 1 to 65,535
     * @throws IllegalArgumentException if it is not a literal, or cannot be dialled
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

    /** Returns a copy with other limits. */
    @Experimental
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

    /** Returns a copy with other timings. */
    @Experimental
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

    /** Returns a copy without native epoll, which is the default where it loads and survives redeployment. */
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
     * Starts listening and connecting.
     *
     * @throws TransportException if the address is in use or does not belong to this machine, or if the shared port is closed,
     *     is full, or already hosts a node of the same ledger
     */
    @Override
    public Network open(NetworkContext context, NetworkListener listener) {
        return new NettyNetwork(settings, InetAddress::getAllByName, context, listener);
    }

    /** Transport settings; without a shared port, the transport opens a dedicated one. */
    record Settings(
            InetSocketAddress listen,
            Optional<InetSocketAddress> announced,
            List<InetSocketAddress> bootstrap,
            TransportLimits limits,
            TransportTimings timings,
            boolean nativeAllowed,
            Optional<PeerPort> shared) {}
}
