package org.tallystick.gateway.internal.http;

import io.netty.channel.Channel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.api.Metrics.Series;
import org.tallystick.gateway.internal.shares.GatewayCapacity;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.transport.TransportException;
import org.tallystick.support.TaskWarnings;
import org.tallystick.support.Threads;

/** A port's socket, I/O threads, capacity accounting and certificate. Independent of any ledger. Thread-safe. */
final class PortServer {
    private final String threadName;
    private final PortSettings settings;
    private final TaskWarnings taskWarnings = new TaskWarnings();
    private final NodeRuntime runtime;
    private final GatewayAddresses addresses;
    private final GatewayCapacity capacity;
    private final ListeningSocket socket;
    private volatile InetSocketAddress bound;

    /** @param threadName the thread name prefix; no thread is started yet */
    PortServer(String threadName, PortSettings settings) {
        this.threadName = threadName;
        this.settings = settings;
        this.runtime =
                new SystemRuntime(threadName, taskWarnings, SystemRuntime.CLOCK, GatewayServer.WORKER_DRAIN_TIMEOUT);
        this.addresses = new GatewayAddresses(settings.addresses());
        if (!settings.proxies().ranges().isEmpty()) {
            addresses.markPublic();
        }
        this.capacity = new GatewayCapacity(settings.limits(), runtime::nanoTime);
        this.socket = new ListeningSocket(threadName, SystemRuntime.logScopeOf(runtime));
        this.bound = settings.local();
    }

    /**
     * Binds the socket and starts accepting connections.
     *
     * @throws TransportException if binding fails, in which case the server is closed
     */
    void listen(SiteRouter router) {
        ConnectionServices services = new ConnectionServices(
                router,
                new HeadReader(settings.proxies()),
                settings.timeouts(),
                capacity,
                runtime::nanoTime,
                addresses::instanceId);
        ConnectionPipeline pipeline = new ConnectionPipeline(services, settings.tls(), runtime);
        InetSocketAddress local = settings.local();
        try {
            socket.open(local, this::onBound, channel -> pipeline.attach(channel, peerOf(channel)));
        } catch (IOException | RuntimeException e) {
            close();
            String address = local.getHostString() + ":" + local.getPort();
            throw new TransportException("the gateway cannot listen on " + address + ": " + e.getMessage(), e);
        }
        settings.certificate().ifPresent(fromFile -> fromFile.watch(threadName, taskWarnings));
    }

    private void onBound(InetSocketAddress address) {
        bound = address;
        addresses.listeningOn(address, settings.tls().isPresent());
    }

    private static InetAddress peerOf(Channel channel) {
        return ((InetSocketAddress) channel.remoteAddress()).getAddress();
    }

    InetSocketAddress listenAddress() {
        return bound;
    }

    GatewayAddresses addresses() {
        return addresses;
    }

    /** The runtime for work that is not specific to a ledger. */
    NodeRuntime runtime() {
        return runtime;
    }

    /** The collector for the background tasks on {@link #runtime()}. */
    TaskWarnings taskWarnings() {
        return taskWarnings;
    }

    /** Returns the capacity used by each ledger's readers. */
    List<Series> usageByLedger() {
        return capacity.metricsByLedger();
    }

    boolean hasStopped() {
        return socket.hasStopped();
    }

    /** Closes the connections whose current request is routed to a site, and waits until they are closed. */
    void abortRequestsAt(GatewaySite site) {
        socket.abortRequestsAt(site);
    }

    List<String> warnings() {
        List<String> warnings = new ArrayList<>(capacity.warnings());
        if (socket.hasStopped()) {
            warnings.add("The gateway has stopped and serves no clients. See the log, and restart the node.");
        }
        settings.certificate().ifPresent(fromFile -> warnings.addAll(fromFile.warnings()));
        warnings.addAll(socket.warnings());
        warnings.addAll(taskWarnings.list());
        return warnings;
    }

    List<Series> metrics() {
        List<Series> all = new ArrayList<>(capacity.metrics());
        settings.certificate().ifPresent(fromFile -> all.addAll(fromFile.metrics()));
        return all;
    }

    /** Closes the socket and all connections, and waits for the threads to end. Idempotent. */
    void close() {
        settings.certificate().ifPresent(GatewayCertificate::close);
        List<Thread> ioThreads = socket.close();
        runtime.close();
        Threads.joinAll(ioThreads, SystemRuntime.DRAIN_TIMEOUT);
    }
}
