package org.tallystick.gateway.internal;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.tallystick.gateway.WebApplication;
import org.tallystick.model.Bytes;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * The operations of a {@link WebApplication}. Thread-safe.
 *
 * <p>The application keeps a call, with its body, also after the client has hung up, and the gateway cannot take it back. So
 * room must be left in advance: what a payer has, added to what its groups and its tier have, stays within a bound. Each
 * group that takes all it can thus leaves as much to the others.
 */
final class ApplicationRoute {
    private static final long MAX_SUM = 48 << 20;
    private static final int MIN_BYTES_A_CALL = 32 << 10;

    private final WebApplication application;
    private final NodeRuntime runtime;
    private final Duration longestCall;
    private final PayerTree<Object> underWay = new PayerTree<>(); // guarded by this

    /** @param longestCall after which a call counts as lost, so that a fault in the application cannot use up the room */
    ApplicationRoute(WebApplication application, NodeRuntime runtime, Duration longestCall) {
        this.application = application;
        this.runtime = runtime;
        this.longestCall = longestCall;
    }

    Route route() {
        return Route.of(
                "callApplication POST /app/{operation}", Route.CLIENT, Route.Worker.NONE, Object.class, "", this::call);
    }

    private CompletableFuture<HttpAnswer> call(GatewayRequest request) {
        Object place = take(request.payer, Math.max(MIN_BYTES_A_CALL, request.size));
        NodeRuntime.Scheduled lost = runtime.schedule(longestCall, () -> release(place));
        return CompletableFuture.completedFuture(request.get("operation"))
                .thenCompose(operation -> application.call(operation, request.reader, Bytes.wrap(request.takeBody())))
                .whenComplete((json, fault) -> {
                    lost.cancel();
                    release(place);
                })
                .thenApply(json -> new HttpAnswer(200, "application/json", json, false));
    }

    private synchronized Object take(GatewayPayer payer, long bytes) {
        long sum = underWay.totalsOf(payer).stream()
                .mapToLong(total -> total + bytes)
                .sum();
        if (sum > MAX_SUM) {
            throw HttpProblem.busy("the application still works on this client's share of calls");
        }
        Object place = new Object();
        underWay.put(place, payer, bytes);
        return place;
    }

    private synchronized void release(Object place) {
        underWay.remove(place);
    }
}
