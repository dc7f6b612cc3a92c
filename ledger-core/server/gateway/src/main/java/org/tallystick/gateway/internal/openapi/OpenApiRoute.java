package org.tallystick.gateway.internal.openapi;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.tallystick.api.Ledger;
import org.tallystick.gateway.internal.request.AuthorizedRequest;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.routes.Route;
import org.tallystick.gateway.internal.routes.RouteAccess;
import org.tallystick.gateway.internal.routes.RouteWorker;
import org.tallystick.internal.client.remote.WebOrigins;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.decoder.SchemaDecoder;

/** Serves the OpenAPI document. It is generated per request, since the active contracts can change with any block. */
public final class OpenApiRoute {
    private final Ledger ledger;
    private final List<Route> otherRoutes;

    /** @param otherRoutes the routes to describe in addition to this one */
    public OpenApiRoute(Ledger ledger, List<Route> otherRoutes) {
        this.ledger = ledger;
        this.otherRoutes = List.copyOf(otherRoutes);
    }

    public Route route() {
        return Route.get("/v1/openapi.json")
                .id("getOpenApi")
                .summary("This document")
                .access(RouteAccess.CLIENT)
                .on(RouteWorker.BLOCKS)
                .respondJson(Object.class, this::document);
    }

    private Map<String, Object> document(AuthorizedRequest request) {
        List<Route> routes = new ArrayList<>(otherRoutes);
        routes.add(route());
        List<ContractSchema> contracts = ledger.state().schemas().values().stream()
                .map(SchemaDecoder::schema)
                .toList();
        URI server = request.head().gatewayAddresses().stream().findFirst().orElseThrow(HttpProblem::foreignHost);
        return OpenApi.describe(routes, contracts, ledger.genesis().network(), WebOrigins.withoutInstance(server));
    }
}
