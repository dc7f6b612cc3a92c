package org.tallystick.gateway.internal.http;

import io.netty.handler.codec.http.HttpRequest;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.tallystick.api.Ledger;
import org.tallystick.api.Metrics.Series;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.gateway.WebApplication;
import org.tallystick.gateway.internal.routes.PortRoutes;
import org.tallystick.gateway.internal.routes.StaticFiles;
import org.tallystick.gateway.internal.shares.CacheShares;
import org.tallystick.internal.client.remote.WebOrigins;
import org.tallystick.model.LedgerException;
import org.tallystick.spi.transport.TransportException;
import org.tallystick.support.BackgroundTask;
import org.tallystick.support.Backoff;
import org.tallystick.support.RetryPolicy;
import org.tallystick.support.ThrottledLogger;

/**
 * A port that hosts the gateways of many ledgers. Thread-safe.
 *
 * <p>Every request for a ledger starts at the {@link PortSites#fallback}, and leaves that site only for a ledger that is public or
 * knows its reader. Hidden and absent ledgers therefore return identical responses, produced by the same code.
 */
public final class SharedPort implements SiteRouter {
    private static final ThrottledLogger LOG = ThrottledLogger.of(SharedPort.class);
    private static final String THREAD_NAME = "tallystick-http-port";
    private static final Duration TRIM_INTERVAL = Duration.ofMinutes(1);
    private static final Duration TOKEN_INTERVAL = Duration.ofSeconds(1);

    private final PortSettings settings;
    private final SharingSettings sharing;
    private final PortServer server;
    private final LedgerAddresses addresses;
    private final StaticFiles pageFiles = new StaticFiles(Optional.empty());
    private final CacheShares caches = CacheShares.ofSharedPort();
    private final SignatureVerifier verifier = SignatureProvider.PORTABLE.verifier();
    private final PortRoutes routes;
    private final PortSites sites;

    // Modified only while holding this object's lock.
    private final Map<String, PortTenant> byName = new ConcurrentHashMap<>();
    private final Map<String, PortTenant> byOwnHost = new ConcurrentHashMap<>();
    private final List<StaticFiles> startingFiles = new ArrayList<>(); // of gateways that are not yet registered
    private boolean isClosed;

    private boolean isTokenMissing; // confined to the token task once that has started

    /**
     * The configuration in addition to the {@link PortSettings}; see {@link org.tallystick.gateway.bootstrap.HttpPort.Builder}.
     *
     * @param domains below which each ledger has a subdomain
     */
    public record SharingSettings(
            List<URI> domains,
            Optional<Supplier<String>> operatorToken,
            BooleanSupplier isReady,
            Supplier<List<Series>> hostMetrics) {}

    private SharedPort(PortSettings settings, SharingSettings sharing) {
        this.settings = settings;
        this.sharing = sharing;
        this.server = new PortServer(THREAD_NAME, settings);
        this.addresses = new LedgerAddresses(server.addresses(), sharing.domains());
        this.routes = new PortRoutes(
                () -> !server.hasStopped(), sharing.isReady(), this::hostMetrics, this::ledgers, Optional.empty());
        this.sites = new PortSites(settings, server.runtime(), routes, pageFiles, verifier);
    }

    /**
     * Opens a port without ledgers.
     *
     * @throws TransportException if it cannot listen; no threads are leaked
     */
    public static SharedPort open(PortSettings settings, SharingSettings sharing) {
        SharedPort port = new SharedPort(settings, sharing);
        sharing.operatorToken().ifPresent(port::watchToken);
        port.server.listen(port);
        port.scheduleTrim();
        LOG.info("the port for HTTP is at {}", port.uri());
        return port;
    }

    /** Reloads the operator token now and after each interval. */
    private void watchToken(Supplier<String> source) {
        reloadToken(source);
        repeat(
                "reloads the operator token",
                TOKEN_INTERVAL,
                server.runtime().serial("token"),
                () -> reloadToken(source));
    }

    /** A failure also invalidates the previous token, which may have leaked. */
    private void reloadToken(Supplier<String> source) {
        Optional<String> token = Optional.empty();
        try {
            token = tokenOf(source, /* warns= */ !isTokenMissing);
        } finally {
            routes.replaceToken(token);
            isTokenMissing = token.isEmpty();
        }
    }

    private void repeat(String task, Duration interval, Executor executor, Runnable round) {
        BackgroundTask.builder(RetryPolicy.of(Backoff.fixed(interval), task), server.runtime(), executor)
                .reportTo(server.taskWarnings())
                .startPeriodic(interval, round);
    }

    private static Optional<String> tokenOf(Supplier<String> source, boolean warns) {
        try {
            return Optional.of(source.get());
        } catch (RuntimeException e) {
            if (warns) {
                LOG.warn("the port's metrics are unavailable until a token is configured: {}", e.getMessage());
            }
            return Optional.empty();
        }
    }

    /** One timer serves all ledgers, so that an idle one needs none. */
    private void scheduleTrim() {
        repeat("evicts idle gateway state", TRIM_INTERVAL, Runnable::run, () -> {
            sites.root().budgets().evictIdle();
            byName.values().forEach(tenant -> tenant.gateway.trim());
        });
    }

    /**
     * Starts serving a ledger.
     *
     * @param ownAddresses addresses whose host names are exclusive to this ledger
     * @throws LedgerException if the port is closed, or the name or one of the hosts is taken
     */
    public RunningGateway add(Ledger ledger, String name, List<URI> ownAddresses, GatewaySettings own) {
        PortResources resources = beginStart(name, ownAddresses, own);
        try {
            // Route providers may block, so they run without the lock.
            GatewayServer gateway = new GatewayServer(ledger, name, own, resources);
            try {
                return register(name, ownAddresses, gateway);
            } catch (RuntimeException e) {
                gateway.close();
                throw e;
            }
        } finally {
            endStart(resources);
        }
    }

    private synchronized PortResources beginStart(String name, List<URI> ownAddresses, GatewaySettings own) {
        requireAvailable(name, ownAddresses);
        StaticFiles files = own.application().map(this::filesOf).orElse(pageFiles);
        PortResources resources = new PortResources(settings.limits(), files, caches.forAnotherGateway(), verifier);
        startingFiles.add(files);
        return resources;
    }

    private synchronized void endStart(PortResources resources) {
        startingFiles.remove(resources.files());
    }

    private void requireAvailable(String name, List<URI> ownAddresses) {
        if (isClosed) {
            throw new LedgerException("the HTTP port is closed");
        } else if (byName.containsKey(name)) {
            throw new LedgerException("the HTTP port has a ledger named " + name + " already");
        }
        for (URI address : ownAddresses) {
            if (byOwnHost.containsKey(address.getHost()) || addresses.has(address.getHost())) {
                throw new LedgerException("the ledger " + name + " cannot have the address " + address
                        + ": the port or another ledger has that host");
            }
        }
    }

    private synchronized PortTenant register(String name, List<URI> ownAddresses, GatewayServer gateway) {
        requireAvailable(name, ownAddresses);
        PortTenant tenant = new PortTenant(name, gateway, new GatewayAddresses(ownAddresses));
        if (!ownAddresses.isEmpty()) {
            server.addresses().markPublic();
        }
        byName.put(name, tenant);
        ownAddresses.forEach(address -> byOwnHost.put(address.getHost(), tenant));
        return tenant;
    }

    /** Ledgers with the same application share its files in memory. */
    private StaticFiles filesOf(WebApplication application) {
        StaticFiles wanted = pageFiles.with(application);
        return Stream.concat(byName.values().stream().map(tenant -> tenant.gateway.files()), startingFiles.stream())
                .distinct()
                .filter(wanted::hasSameSourcesAs)
                .findAny()
                .orElse(wanted);
    }

    private synchronized void remove(PortTenant tenant) {
        byName.remove(tenant.name, tenant);
        byOwnHost.values().removeIf(tenant::equals);
    }

    /** The gateway of one ledger on this port. */
    private final class PortTenant implements RunningGateway {
        final String name;
        final GatewayServer gateway;
        final GatewayAddresses ownAddresses;

        PortTenant(String name, GatewayServer gateway, GatewayAddresses ownAddresses) {
            this.name = name;
            this.gateway = gateway;
            this.ownAddresses = ownAddresses;
        }

        @Override
        public URI audience() {
            return WebOrigins.withInstance(uri(), server.addresses().instanceId());
        }

        @Override
        public URI uri() {
            return ownAddresses.first().orElseGet(() -> addresses.firstOf(name));
        }

        @Override
        public List<String> warnings() {
            return server.hasStopped() ? List.of("The HTTP port has stopped and serves no clients.") : List.of();
        }

        @Override
        public List<Series> metrics() {
            return List.of();
        }

        @Override
        public void close() {
            remove(this);
            server.abortRequestsAt(gateway.site());
            gateway.close();
        }
    }

    @Override
    public GatewaySite front() {
        return sites.root();
    }

    @Override
    public SiteChoice route(HttpRequest head) {
        String hostName = GatewayAddresses.withoutPort(GatewayAddresses.hostOf(head));
        PortTenant owner = byOwnHost.get(hostName);
        if (owner != null) {
            return choose(Optional.of(owner), owner.ownAddresses.resolve(head));
        }
        LedgerAddresses.NamedTarget target = addresses.resolve(head, hostName);
        if (target.ledger().isEmpty()) {
            return SiteChoice.of(sites.root(), target.addresses());
        }
        return choose(Optional.ofNullable(byName.get(target.ledger().get())), target.addresses());
    }

    private SiteChoice choose(Optional<PortTenant> tenant, List<URI> usedAddresses) {
        Optional<GatewayServer> gateway = tenant.map(present -> present.gateway);
        if (gateway.isPresent() && !gateway.get().isHidden()) {
            return SiteChoice.of(gateway.get().site(), usedAddresses);
        }
        HiddenSiteSearch search = (request, progress) -> sites.hiddenLedgerFilter()
                .authenticate(request, progress, gateway)
                .thenApply(isKnown -> gateway.filter(hidden -> isKnown).map(GatewayServer::site));
        return new SiteChoice(sites.fallback(), usedAddresses, Optional.of(search));
    }

    public URI uri() {
        return addresses.first();
    }

    public InetSocketAddress listenAddress() {
        return server.listenAddress();
    }

    public List<String> warnings() {
        return server.warnings();
    }

    public List<Series> metrics() {
        List<Series> all = new ArrayList<>(server.metrics());
        all.addAll(server.usageByLedger());
        all.add(Series.of("tallystick_gateway_ledgers", "Ledgers on a shared port", byName.size()));
        return all;
    }

    private List<Series> hostMetrics() {
        List<Series> all = new ArrayList<>(metrics());
        all.addAll(sharing.hostMetrics().get());
        return all;
    }

    private Map<String, Supplier<List<Series>>> ledgers() {
        Map<String, Supplier<List<Series>>> metricsByLedger = new TreeMap<>();
        byName.forEach((name, tenant) -> metricsByLedger.put(
                name, () -> tenant.gateway.ledger().operations().metrics().series()));
        return metricsByLedger;
    }

    /** Closes the socket and all connections, and waits for the port's threads to end. Idempotent. */
    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        server.close();
    }
}
