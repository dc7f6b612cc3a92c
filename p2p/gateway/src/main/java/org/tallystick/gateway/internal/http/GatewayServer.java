package org.tallystick.gateway.internal.http;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.Ledger;
import org.tallystick.ballot.Relay;
import org.tallystick.gateway.ReaderStatement;
import org.tallystick.gateway.WebApplication;
import org.tallystick.gateway.internal.access.AccessScope;
import org.tallystick.gateway.internal.access.ReaderScreening;
import org.tallystick.gateway.internal.access.Readers;
import org.tallystick.gateway.internal.openapi.OpenApiRoute;
import org.tallystick.gateway.internal.reply.HttpProblem;
import org.tallystick.gateway.internal.request.GatewayRequest;
import org.tallystick.gateway.internal.request.RequestProgress;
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
import org.tallystick.gateway.internal.shares.CacheShares;
import org.tallystick.gateway.internal.shares.WorkBudgets;
import org.tallystick.model.Hash;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * The gateway of one ledger, without a socket. It puts routes, readers and workers together into a {@link GatewaySite}. Its work
 * runs on the ledger's share of the threads; while it has none, it has no thread and no timer. Thread-safe.
 */
final class GatewayServer implements ReaderScreening.HiddenLedger {
    /** How long {@link #close} lets the workers finish. */
    static final Duration WORKER_DRAIN_TIME = Duration.ofSeconds(1);

    private final Ledger ledger;
    private final PageFiles files;
    private final CacheShares caches;
    private final NodeRuntime runtime;
    private final WorkBudgets budgets;
    private final Readers readers;
    private final EventFeed feed;
    private final NodeRoutes nodeRoutes;
    private final ContractRoutes contractRoutes;
    private final RouteTable table;
    private final GatewaySite site;
    private final boolean isHidden;

    /** @param name of the ledger on a shared port; empty on a private one */
    GatewayServer(Ledger ledger, String name, GatewaySettings settings, PortCommons commons) {
        GatewayTimeouts timeouts = new GatewayTimeouts(commons.limits().timeout());
        boolean hasApplication = settings.application().isPresent();
        Optional<RelayRoutes> relay = ledger.service(Relay.class).map(found -> new RelayRoutes(ledger, found));
        this.ledger = ledger;
        this.files = commons.files();
        this.caches = commons.caches();
        this.runtime = ledger.operations().newRuntime(threadNameOf(ledger), WORKER_DRAIN_TIME);
        this.budgets = new WorkBudgets(commons.limits().workMillis(), runtime::nanoTime, caches);
        this.readers = new Readers(
                ledger, settings.readers(), settings.publicScopes(), runtime, budgets, caches, commons.verifier());
        this.feed = new EventFeed(ledger, runtime, budgets, caches);
        this.nodeRoutes = new NodeRoutes(ledger, hasApplication);
        this.contractRoutes = new ContractRoutes(ledger, timeouts.query());
        this.table = new RouteTable(routes(relay, settings.application(), timeouts), files);
        this.site = new GatewaySite(
                name,
                new CorsPolicy(
                        settings.origins(), relay.map(RelayRoutes::others).orElse(List.of())),
                new SizeLimits(() -> ledger.config().parameters().maxTransactionBytes(), hasApplication),
                budgets,
                new Dispatcher(table, readers, budgets, () -> ledger.head().height(), runtime),
                Optional.of(feed),
                Optional.empty());
        this.isHidden =
                !settings.isAnnounced() && settings.publicScopes().isEmpty() && !hasApplication && relay.isEmpty();
    }

    /** The beginning of the names of all threads of a node's gateway. */
    static String threadNameOf(Ledger ledger) {
        return "tallystick-" + ledger.nodeId().shortHex() + "-gateway";
    }

    private List<Route> routes(
            Optional<RelayRoutes> relay, Optional<WebApplication> application, GatewayTimeouts timeouts) {
        List<Route> routes = new ArrayList<>();
        routes.addAll(new SubmitRoute(ledger, budgets, readers).routes());
        routes.addAll(new DraftRoutes(ledger).routes());
        routes.addAll(nodeRoutes.routes());
        routes.addAll(new ChainRoutes(ledger).routes());
        routes.addAll(new ProofRoutes(ledger).routes());
        routes.addAll(contractRoutes.routes());
        routes.addAll(new ReleaseRoutes(ledger).routes());
        routes.add(new PackageRoute(ledger).route());
        routes.addAll(new ListRoutes(ledger).routes());
        routes.addAll(new AttachmentRoutes(ledger).routes());
        routes.add(new DepositRoute(ledger, budgets, caches).route());
        routes.addAll(new StreamRoutes(ledger, feed).routes());
        relay.ifPresent(found -> routes.addAll(found.routes()));
        routes.add(new OpenApiRoute(ledger, routes).route()); // describes the routes above
        if (application.isPresent()) {
            ApplicationRoute ofHost =
                    new ApplicationRoute(application.get(), runtime, timeouts.applicationCall(), caches);
            routes.addAll(List.of(ofHost.route(), ofHost.documentRoute()));
        }
        return routes;
    }

    Ledger ledger() {
        return ledger;
    }

    GatewaySite site() {
        return site;
    }

    PageFiles files() {
        return files;
    }

    /** Whether the host has made nothing of it public, so that a shared port shows it only to its readers. */
    boolean isHidden() {
        return isHidden;
    }

    @Override
    public Hash chainId() {
        return ledger.chainId();
    }

    /** A route with a scope judges its reader again. Without one, as for health, a revoked reader would stay unnoticed. */
    @Override
    public boolean remembers(GatewayRequest head) {
        return readers.remembers(head)
                && (readers.hasJustJudged(head) || scopeOf(head).isPresent());
    }

    @Override
    public boolean mayKnow(GatewayRequest head, ReaderStatement statement) {
        return readers.mayKnow(statement, scopeOf(head).orElse(AccessScope.CLIENT));
    }

    /** Every client needs the scope {@code client} before any other. */
    @Override
    public CompletableFuture<Boolean> knows(GatewayRequest head, RequestProgress progress) {
        return readers.knows(head, progress, scopeOf(head).orElse(AccessScope.CLIENT));
    }

    /** A public or wrong request has no scope of its own. */
    private Optional<AccessScope> scopeOf(GatewayRequest head) {
        try {
            return table.match(head).scope();
        } catch (HttpProblem | IllegalArgumentException wrong) {
            return Optional.empty();
        }
    }

    /** Frees what clients have left behind and no longer need. Does not block. */
    void trim() {
        readers.forgetEndedSessions();
        budgets.forgetFaded();
        feed.trim();
        nodeRoutes.forgetGenesis();
        contractRoutes.forgetSchemas();
    }

    /** Returns when its work has ended. Idempotent. */
    void close() {
        runtime.close();
        caches.close();
    }
}
