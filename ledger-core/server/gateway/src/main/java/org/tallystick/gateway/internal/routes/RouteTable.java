package org.tallystick.gateway.internal.routes;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.tallystick.gateway.internal.access.AccessScope;
import org.tallystick.gateway.internal.request.GatewayRequest;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.routes.RouteDescription.ResponseFormat;

/** Finds the route of a request. Thread-safe. */
public final class RouteTable {
    private final List<Route> routes;
    private final StaticFiles files;
    private final Function<GatewayRequest, HttpProblem> noSuchPath;
    /** The route for all static files. {@link #match} selects it, so its path is unused. */
    private final Route fileRoute;
    /** The route for OPTIONS on any path. The connection adds the CORS headers, which are all that a preflight needs. */
    private final Route optionsRoute;

    /**
     * A request with its matched route.
     *
     * @param head the request head, now including the path parameters
     * @param scope the required read scope; empty on a public route
     */
    public record RouteMatch(Route route, GatewayRequest head, Optional<AccessScope> scope) {}

    public RouteTable(List<Route> routes, StaticFiles files) {
        this(routes, files, head -> HttpProblem.notFound("such path; /v1/openapi.json lists all"));
    }

    /** @param noSuchPath creates the error for a path that is neither a route nor a file */
    public RouteTable(List<Route> routes, StaticFiles files, Function<GatewayRequest, HttpProblem> noSuchPath) {
        this.noSuchPath = noSuchPath;
        this.routes = List.copyOf(routes);
        this.files = files;
        this.fileRoute = publicRoute("getFile").respond(ResponseFormat.BINARY, request -> files.serve(request.head()));
        this.optionsRoute = publicRoute("getOptions").respondJson(Object.class, request -> Map.of());
    }

    private static Route.RouteBuilder publicRoute(String id) {
        return Route.get("/").id(id).access(RouteAccess.PUBLIC).on(RouteWorker.INLINE);
    }

    /** Returns the prefixes of the providers that need a {@link RouteWorker#PROVIDER} worker. */
    public List<String> providerPrefixes() {
        return routes.stream()
                .filter(route -> route.worker() == RouteWorker.PROVIDER)
                .flatMap(route -> route.providerPrefix().stream())
                .distinct()
                .toList();
    }

    /**
     * The route of a request.
     *
     * @throws HttpProblem when no route has its path and method
     * @throws IllegalArgumentException when its parameters do not fit the route
     */
    public RouteMatch match(GatewayRequest head) {
        if (head.method().equals("OPTIONS")) {
            return new RouteMatch(optionsRoute, head, Optional.empty());
        } else if (head.method().equals("GET") && files.has(head.path())) {
            return new RouteMatch(fileRoute, head, Optional.empty());
        }
        List<String> path = PathTemplate.segmentsOf(head.path());
        List<Route> onPath =
                routes.stream().filter(route -> route.path().matches(path)).toList();
        Route route = onPath.stream()
                .filter(candidate -> candidate.method().equals(head.method()))
                .findFirst()
                .orElseThrow(() -> noRoute(head, onPath));
        requireKnownParameters(route, head);
        GatewayRequest bound = head.withPathParameters(route.path().parametersIn(path));
        return new RouteMatch(route, bound, route.access().scopeOf(bound.parameters()));
    }

    /** A public route accepts any parameter, since monitors add some for cache busting. */
    private static void requireKnownParameters(Route route, GatewayRequest head) {
        if (!route.isPublic() && !route.query().containsAll(head.parameters().names())) {
            throw new IllegalArgumentException("the parameters of " + route.id() + " are " + route.query());
        }
    }

    private HttpProblem noRoute(GatewayRequest head, List<Route> onPath) {
        Set<String> methods = new LinkedHashSet<>();
        if (files.has(head.path())) {
            methods.add("GET");
        }
        onPath.forEach(route -> methods.add(route.method()));
        return methods.isEmpty() ? noSuchPath.apply(head) : HttpProblem.wrongMethod(List.copyOf(methods));
    }
}
