package org.tallystick.gateway.internal.http;

import io.netty.channel.Channel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.Ledger;
import org.tallystick.api.Metrics.Series;
import org.tallystick.ballot.Relay;
import org.tallystick.gateway.internal.access.Readers;
import org.tallystick.gateway.internal.openapi.OpenApiRoute;
import org.tallystick.gateway.internal.routes.ApplicationRoute;
import org.tallystick.gateway.internal.routes.AttachmentRoutes;
import org.tallystick.gateway.internal.routes.ChainRoutes;
import org.tallystick.gateway.internal.routes.ContractRoutes;
import org.tallystick.gateway.internal.routes.DepositRoute;
import org.tallystick.gateway.internal.routes.DraftRoutes;
import org.tallystick.gateway.internal.routes.EventFeed;
import org.tallystick.gateway.internal.routes.ListRoutes;
import org.tallystick.gateway.internal.routes.NodeRoutes;
import org.tallystick.gateway.internal.routes.PackageRoute;
import org.tallystick.gateway.internal.routes.PageFiles;
import org.tallystick.gateway.internal.routes.ProofRoutes;
import org.tallystick.gateway.internal.routes.RelayRoutes;
import org.tallystick.gateway.internal.routes.ReleaseRoutes;
import org.tallystick.gateway.internal.routes.Route;
import org.tallystick.gateway.internal.routes.RouteTable;
import org.tallystick.gateway.internal.routes.StreamRoutes;
import org.tallystick.gateway.internal.routes.SubmitRoute;
import org.tallystick.gateway.internal.shares.GatewayPlaces;
import org.tallystick.gateway.internal.shares.WorkBudgets;
import org.tallystick.internal.runtime.SystemRuntime;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.transport.TransportException;

/** A running gateway. It puts the parts together, and owns the socket and all threads. Thread-safe. */
public final class GatewayServer {
    private static final Logger LOG = LoggerFactory.getLogger(GatewayServer.class);
    /** How long {@link #close} lets the workers finish. */
    private static final Duration WORKER_DRAIN_TIME = Duration.ofSeconds(1);

    private final GatewaySettings settings;
    private final NodeRuntime runtime;
    private final GatewayAddresses addresses;
    private final GatewayPlaces places;
    private final ConnectionPipeline pipeline;
    private final ListeningSocket socket;

    private GatewayServer(Ledger ledger, GatewaySettings settings) {
        String name = threadNameOf(ledger);
        this.settings = settings;
        this.runtime = new SystemRuntime(name, (thread, thrown) -> {}, SystemRuntime.CLOCK, WORKER_DRAIN_TIME);
        this.addresses = new GatewayAddresses(settings.addresses());
        this.places = new GatewayPlaces(settings.limits(), runtime::nanoTime);
        this.pipeline = new ConnectionPipeline(connectionServices(ledger), settings.tls(), runtime);
        this.socket = new ListeningSocket(name);
    }

    /** The beginning of the names of all threads of a node's gateway. */
    public static String threadNameOf(Ledger ledger) {
        return "tallystick-" + ledger.nodeId().shortHex() + "-gateway";
    }

    /**
     * Starts a gateway for a node.
     *
     * @throws TransportException when it cannot listen; it then leaves no thread behind
     */
    public static GatewayServer start(Ledger ledger, GatewaySettings settings) {
        GatewayServer server = new GatewayServer(ledger, settings);
        server.listen();
        LOG.info("the gateway is at {}", server.uri());
        return server;
    }

    private ConnectionServices connectionServices(Ledger ledger) {
        GatewayTimeouts timeouts = new GatewayTimeouts(settings.limits().timeout());
        WorkBudgets budgets = new WorkBudgets(settings.limits().workMillis(), runtime::nanoTime);
        Readers readers = new Readers(ledger, settings.readers(), settings.publicScopes(), runtime, budgets);
        EventFeed feed = new EventFeed(ledger, runtime, budgets);

        List<Route> routes = new ArrayList<>();
        routes.add(new SubmitRoute(ledger, budgets, readers).route());
        routes.addAll(new DraftRoutes(ledger).routes());
        routes.addAll(new NodeRoutes(ledger, settings.application().isPresent()).routes());
        routes.addAll(new ChainRoutes(ledger).routes());
        routes.addAll(new ProofRoutes(ledger).routes());
        routes.addAll(new ContractRoutes(ledger, timeouts.query()).routes());
        routes.addAll(new ReleaseRoutes(ledger).routes());
        routes.add(new PackageRoute(ledger).route());
        routes.addAll(new ListRoutes(ledger).routes());
        routes.addAll(new AttachmentRoutes(ledger).routes());
        routes.add(new DepositRoute(ledger, budgets).route());
        routes.addAll(new StreamRoutes(ledger, feed).routes());
        Optional<RelayRoutes> relay = ledger.service(Relay.class).map(found -> new RelayRoutes(ledger, found));
        relay.ifPresent(found -> routes.addAll(found.routes()));
        routes.add(new OpenApiRoute(ledger, routes).route()); // describes the routes above
        if (settings.application().isPresent()) {
            ApplicationRoute application =
                    new ApplicationRoute(settings.application().get(), runtime, timeouts.applicationCall());
            routes.addAll(List.of(application.route(), application.documentRoute()));
        }
        RouteTable table = new RouteTable(routes, new PageFiles(settings.application()));

        Dispatcher dispatcher =
                new Dispatcher(table, readers, budgets, () -> ledger.head().height(), runtime);
        CorsPolicy cors = new CorsPolicy(
                settings.origins(), relay.map(RelayRoutes::others).orElse(List.of()));
        HeadReader headReader = new HeadReader(addresses, cors, settings.proxies());
        IntSupplier maxTransactionBytes = () -> ledger.config().parameters().maxTransactionBytes();
        SizeLimits sizes =
                new SizeLimits(maxTransactionBytes, settings.application().isPresent());
        return new ConnectionServices(
                headReader, cors, sizes, timeouts, places, budgets, dispatcher, feed, runtime::nanoTime);
    }

    private void listen() {
        InetSocketAddress local = settings.local();
        try {
            socket.open(
                    local, bound -> addresses.listeningOn(bound, settings.tls().isPresent()), this::accept);
        } catch (IOException | RuntimeException e) {
            close();
            String address = local.getHostString() + ":" + local.getPort();
            throw new TransportException("the gateway cannot listen on " + address + ": " + e.getMessage(), e);
        }
    }

    private HttpConnection accept(Channel channel) {
        InetSocketAddress peer = (InetSocketAddress) channel.remoteAddress();
        return pipeline.attach(channel, peer.getAddress());
    }

    /** The address to tell people. */
    public URI uri() {
        return addresses.first();
    }

    /** What the node's health says of the gateway. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>(places.warnings());
        if (socket.hasStopped()) {
            warnings.add("The gateway has stopped, and answers no client. The log says why; restart the node.");
        }
        return warnings;
    }

    public List<Series> metrics() {
        return places.metrics();
    }

    /** Closes the socket and all connections, and waits for the threads to end. */
    public void close() {
        List<Thread> ioThreads = socket.close();
        runtime.close();
        SystemRuntime.joinAll(ioThreads, SystemRuntime.DRAIN);
    }
}
