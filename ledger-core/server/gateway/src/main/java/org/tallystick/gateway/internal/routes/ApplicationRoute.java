package org.tallystick.gateway.internal.routes;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.tallystick.gateway.WebApplication;
import org.tallystick.gateway.WebApplication.SignedInCaller;
import org.tallystick.gateway.internal.request.AuthorizedRequest;
import org.tallystick.gateway.internal.response.GatewayResponse;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.response.MediaTypes;
import org.tallystick.gateway.internal.routes.RouteDescription.ResponseFormat;
import org.tallystick.gateway.internal.shares.CacheShares;
import org.tallystick.gateway.internal.shares.GatewayPayer;
import org.tallystick.gateway.internal.shares.GatewayPayer.Tier;
import org.tallystick.gateway.internal.shares.PayerTree;
import org.tallystick.model.Bytes;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.Scheduler;

/**
 * Routes for the operations and public documents of a {@link WebApplication}. Thread-safe.
 *
 * <p>The application retains a call and its body even after the client disconnects, and the gateway cannot preempt it. Headroom
 * is therefore left in advance: the sum of the usage of a payer, its groups and its tier is limited. A group that takes all it
 * can thus leaves as much for the others.
 */
public final class ApplicationRoute {
    /** The path prefix of an application's operations and files. */
    public static final String PREFIX = "/app/";

    /** The path prefix of its public documents. */
    public static final String DOCUMENTS = PREFIX + "public/";

    /** The limit on the sum across a payer, its groups and its tier: 16 MiB for a standalone account, 12 MiB for an address. */
    private static final long MAX_SUM_BYTES = 48 << 20;

    private static final int MIN_BYTES_PER_CALL = 32 << 10;

    private final WebApplication application;
    private final NodeRuntime runtime;
    private final Duration callTimeout;
    private final Map<Tier, CacheShares.CacheShare> portShares;
    /** A token for each in-flight call, weighted by its bytes. Guarded by this. */
    private final PayerTree<Object> inFlight = new PayerTree<>();

    /** @param callTimeout the timeout after which a call counts as lost, so that an application bug cannot exhaust the capacity */
    public ApplicationRoute(WebApplication application, NodeRuntime runtime, Duration callTimeout, CacheShares caches) {
        this.portShares = caches.newSharesByTier(CacheShares.CacheKind.BODIES);
        this.application = application;
        this.runtime = runtime;
        this.callTimeout = callTimeout;
    }

    public Route route() {
        return Route.post(PREFIX + "{operation}")
                .id("callApplication")
                .access(RouteAccess.SIGNED_IN_CLIENT)
                .on(RouteWorker.INLINE)
                .respondAsync(ResponseFormat.json(Object.class), this::call);
    }

    /** Not {@link RouteAccess#PUBLIC}, since the work of serving a document must be limited by the client's budget. */
    public Route documentRoute() {
        return Route.get(DOCUMENTS + "{path...}")
                .id("getApplicationDocument")
                .access(RouteAccess.CLIENT)
                .on(RouteWorker.INLINE)
                .respondAsync(ResponseFormat.BINARY, this::document);
    }

    private CompletableFuture<GatewayResponse> call(AuthorizedRequest request) {
        return withCapacity(request, this::invoke).thenApply(json -> GatewayResponse.ok(MediaTypes.JSON, json));
    }

    private CompletableFuture<GatewayResponse> document(AuthorizedRequest request) {
        return withCapacity(
                        request,
                        requested -> application.document(requested.parameters().get("path")))
                .thenApply(found -> found.orElseThrow(() -> HttpProblem.notFound("such document")))
                .thenApply(document -> GatewayResponse.ok(document.mediaType(), document.content()));
    }

    private <T> CompletableFuture<T> withCapacity(
            AuthorizedRequest request, Function<AuthorizedRequest, CompletableFuture<T>> work) {
        int bytes = Math.max(MIN_BYTES_PER_CALL, request.progress().bodySize());
        Object token = reserve(request.payer(), bytes);
        Scheduler.Scheduled giveUp = runtime.schedule(callTimeout, () -> release(token));
        return CompletableFuture.completedFuture(request)
                .thenCompose(work) // inside the future, so that an exception also releases the capacity
                .whenComplete((response, fault) -> {
                    giveUp.cancel();
                    release(token);
                });
    }

    private CompletableFuture<Bytes> invoke(AuthorizedRequest request) {
        String operation = request.parameters().get("operation");
        SignedInCaller caller = new SignedInCaller(
                request.reader().orElseThrow(), request.payer().path());
        return application.call(operation, caller, Bytes.wrap(request.takeBody()));
    }

    private synchronized Object reserve(GatewayPayer payer, long bytes) {
        long sumWithThisCall = 0;
        for (long total : inFlight.totalsOf(payer)) {
            sumWithThisCall += total + bytes;
        }
        if (sumWithThisCall > MAX_SUM_BYTES) {
            throw HttpProblem.busy("this client has exhausted its share of calls in flight");
        } else if (!portShares.get(payer.tier()).tryResize(inFlight.total(payer.tier()) + bytes)) {
            throw HttpProblem.busy("this ledger has exhausted its share of the port's memory for calls");
        }
        Object token = new Object();
        inFlight.put(token, payer, bytes);
        return token;
    }

    private synchronized void release(Object token) {
        inFlight.remove(token);
        portShares.forEach((tier, share) -> share.tryResize(inFlight.total(tier)));
    }
}
