package org.tallystick.gateway.internal.routes;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.tallystick.gateway.internal.response.ForwardedBody;
import org.tallystick.gateway.internal.routes.RouteDescription.ResponseFormat;

/** Catch-all routes for a ledger in another process. They perform no checks, since that process does. */
public final class ForwardedRoutes {
    private ForwardedRoutes() {}

    public static List<Route> all() {
        return Stream.of("/", "/{path...}")
                .flatMap(path -> Stream.of(Route.get(path), Route.post(path)))
                .map(route -> route.id("forward")
                        .access(RouteAccess.PUBLIC)
                        .on(RouteWorker.INLINE)
                        .respondAsync(
                                ResponseFormat.BINARY,
                                request -> CompletableFuture.completedFuture(new ForwardedBody(request.takeBytes()))))
                .toList();
    }
}
