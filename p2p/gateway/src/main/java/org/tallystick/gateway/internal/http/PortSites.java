package org.tallystick.gateway.internal.http;

import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.gateway.internal.access.ReaderScreening;
import org.tallystick.gateway.internal.reply.HttpProblem;
import org.tallystick.gateway.internal.routes.ForwardedRoutes;
import org.tallystick.gateway.internal.routes.PageFiles;
import org.tallystick.gateway.internal.routes.PortRoutes;
import org.tallystick.gateway.internal.routes.RouteTable;
import org.tallystick.gateway.internal.shares.WorkBudgets;
import org.tallystick.spi.runtime.NodeRuntime;

/** The sites of a shared port that belong to no ledger. Their clients pay by address, whichever name they ask for. Thread-safe. */
final class PortSites {
    /** These sites have no blocks, so none of them is behind. */
    private static final LongSupplier NEVER_BEHIND = () -> Long.MAX_VALUE;

    private final ReaderScreening screening;
    private final GatewaySite front;
    private final GatewaySite standIn;
    private final GatewaySite forwarding;

    PortSites(
            PortSettings settings,
            NodeRuntime runtime,
            PortRoutes routes,
            PageFiles pageFiles,
            SignatureVerifier verifier) {
        WorkBudgets budgets = new WorkBudgets(settings.limits().workMillis(), runtime::nanoTime);
        this.screening = new ReaderScreening(
                runtime, budgets, verifier, settings.timeouts().query());

        RouteTable own = new RouteTable(routes.routes(), PageFiles.none(), head -> noSuchPath());
        this.front = GatewaySite.ofPort(
                new CorsPolicy(Set.of(), List.of()),
                budgets,
                new Dispatcher(own, routes, budgets, NEVER_BEHIND, runtime));

        RouteTable onlyFiles = new RouteTable(List.of(), pageFiles, screening::refusalOf);
        this.standIn = GatewaySite.ofPort(
                CorsPolicy.ALL_SITES, budgets, new Dispatcher(onlyFiles, routes, budgets, NEVER_BEHIND, runtime));

        RouteTable everyPath = new RouteTable(ForwardedRoutes.all(), PageFiles.none());
        this.forwarding = GatewaySite.ofPort(
                CorsPolicy.ALL_SITES, budgets, new Dispatcher(everyPath, routes, budgets, NEVER_BEHIND, runtime));
    }

    private static HttpProblem noSuchPath() {
        return HttpProblem.notFound("such path; a ledger is at " + LedgerAddresses.PREFIX + "NAME/");
    }

    ReaderScreening screening() {
        return screening;
    }

    /** The port's own health and metrics. */
    GatewaySite front() {
        return front;
    }

    /**
     * Answers for a ledger that is absent or hidden: with the files of the page, and otherwise with status 401. It allows every
     * preflight, which has no statement; the ledger checks the origin of the request that follows.
     */
    GatewaySite standIn() {
        return standIn;
    }

    /** Collects a request for another process; see {@link GatewaySite#via}. */
    GatewaySite forwarding() {
        return forwarding;
    }
}
