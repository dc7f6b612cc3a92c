package org.tallystick.gateway.internal.http;

import java.util.List;
import java.util.Set;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.gateway.internal.access.HiddenLedgerFilter;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.routes.PortRoutes;
import org.tallystick.gateway.internal.routes.RouteTable;
import org.tallystick.gateway.internal.routes.StaticFiles;
import org.tallystick.gateway.internal.shares.WorkBudgets;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * The sites of a shared port that belong to no ledger. Their clients are charged by address, whichever ledger they request.
 * Thread-safe.
 */
final class PortSites {
    private final HiddenLedgerFilter hiddenLedgerFilter;
    private final GatewaySite root;
    private final GatewaySite fallback;

    PortSites(
            PortSettings settings,
            NodeRuntime runtime,
            PortRoutes routes,
            StaticFiles pageFiles,
            SignatureVerifier verifier) {
        WorkBudgets budgets = new WorkBudgets(settings.limits().workMillis(), runtime::nanoTime);
        this.hiddenLedgerFilter = new HiddenLedgerFilter(
                runtime, budgets, verifier, settings.timeouts().query());

        RouteTable own = new RouteTable(routes.routes(), StaticFiles.none(), head -> noSuchPath());
        this.root = GatewaySite.ofPort(
                new CorsPolicy(Set.of(), List.of()),
                budgets,
                new Dispatcher(own, routes, budgets, FreshnessCheck.NONE, runtime));

        RouteTable onlyFiles = new RouteTable(List.of(), pageFiles, hiddenLedgerFilter::rejectionOf);
        this.fallback = GatewaySite.ofPort(
                CorsPolicy.ALL_SITES,
                budgets,
                new Dispatcher(onlyFiles, routes, budgets, FreshnessCheck.NONE, runtime));
    }

    private static HttpProblem noSuchPath() {
        return HttpProblem.notFound("such path; a ledger is at " + LedgerAddresses.PREFIX + "NAME/");
    }

    HiddenLedgerFilter hiddenLedgerFilter() {
        return hiddenLedgerFilter;
    }

    /** The port's own health and metrics. */
    GatewaySite root() {
        return root;
    }

    /**
     * Returns the site that responds for absent and hidden ledgers: with the block explorer's static files, and otherwise with
     * status 401. It allows all preflight requests, which carry no token; the ledger checks the origin of the actual request.
     */
    GatewaySite fallback() {
        return fallback;
    }
}
