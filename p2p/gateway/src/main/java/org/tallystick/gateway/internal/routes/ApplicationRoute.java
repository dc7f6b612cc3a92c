package org.tallystick.gateway.internal.routes;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.tallystick.gateway.WebApplication;
import org.tallystick.gateway.WebApplication.SignedInCaller;
import org.tallystick.gateway.internal.reply.HttpAnswer;
import org.tallystick.gateway.internal.reply.HttpProblem;
import org.tallystick.gateway.internal.reply.MediaTypes;
import org.tallystick.gateway.internal.request.AuthorizedRequest;
import org.tallystick.gateway.internal.routes.RouteDescription.AnswerFormat;
import org.tallystick.gateway.internal.shares.CacheShares;
import org.tallystick.gateway.internal.shares.GatewayPayer;
import org.tallystick.gateway.internal.shares.GatewayPayer.Tier;
import org.tallystick.gateway.internal.shares.PayerTree;
import org.tallystick.model.Bytes;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * The operations and public documents of a {@link WebApplication}. Thread-safe.
 *
 * <p>The application keeps a call, with its body, even after the client has hung up, and the gateway cannot take it back. So
 * room must be left in advance: what a payer has, added to what its groups and its tier have, stays within a bound. Each
 * group that takes all it can thus leaves as much to the others.
 */
public final class ApplicationRoute {
    /** The beginning of the paths of an application's operations and files. */
    public static final String PREFIX = "/app/";

    /** The beginning of the paths of its public documents. */
    public static final String DOCUMENTS = PREFIX + "public/";

    /** The bound on the sum over a payer, its groups and its tier: 16 MiB for an account alone, 12 MiB for an address. */
    private static final long MAX_SUM_BYTES = 48 << 20;

    private static final int MIN_BYTES_PER_CALL = 32 << 10;

    private final WebApplication application;
    private final NodeRuntime runtime;
    private final Duration longestCall;
    private final Map<Tier, CacheShares.CacheShare> ofPort;
    /** A token for each call that the application has not answered, with its bytes. Guarded by this. */
    private final PayerTree<Object> underWay = new PayerTree<>();

    /** @param longestCall after which a call counts as lost, so that a fault in the application cannot use up the room */
    public ApplicationRoute(WebApplication application, NodeRuntime runtime, Duration longestCall, CacheShares caches) {
        this.ofPort = caches.newSharesByTier(CacheShares.CacheKind.BODIES);
        this.application = application;
        this.runtime = runtime;
        this.longestCall = longestCall;
    }

    public Route route() {
        return Route.post(PREFIX + "{operation}")
                .id("callApplication")
                .access(RouteAccess.SIGNED_IN_CLIENT)
                .on(RouteWorker.INLINE)
                .answerLater(AnswerFormat.json(Object.class), this::call);
    }

    /** Not {@link RouteAccess#PUBLIC}, since a document costs work, which the client's budget must bound. */
    public Route documentRoute() {
        return Route.get(DOCUMENTS + "{path...}")
                .id("getApplicationDocument")
                .access(RouteAccess.CLIENT)
                .on(RouteWorker.INLINE)
                .answerLater(AnswerFormat.BINARY, this::document);
    }

    private CompletableFuture<HttpAnswer> call(AuthorizedRequest request) {
        return withRoom(request, this::handOver).thenApply(json -> HttpAnswer.ok(MediaTypes.JSON, json));
    }

    private CompletableFuture<HttpAnswer> document(AuthorizedRequest request) {
        return withRoom(
                        request,
                        asked -> application.document(asked.parameters().get("path")))
                .thenApply(found -> found.orElseThrow(() -> HttpProblem.notFound("such document")))
                .thenApply(document -> HttpAnswer.ok(document.mediaType(), document.content()));
    }

    private <T> CompletableFuture<T> withRoom(
            AuthorizedRequest request, Function<AuthorizedRequest, CompletableFuture<T>> work) {
        int bytes = Math.max(MIN_BYTES_PER_CALL, request.progress().bodySize());
        Object token = reserve(request.payer(), bytes);
        NodeRuntime.Scheduled giveUp = runtime.schedule(longestCall, () -> release(token));
        return CompletableFuture.completedFuture(request)
                .thenCompose(work) // inside the future, so that an exception releases the room too
                .whenComplete((answer, fault) -> {
                    giveUp.cancel();
                    release(token);
                });
    }

    private CompletableFuture<Bytes> handOver(AuthorizedRequest request) {
        String operation = request.parameters().get("operation");
        SignedInCaller caller = new SignedInCaller(
                request.reader().orElseThrow(), request.payer().path());
        return application.call(operation, caller, Bytes.wrap(request.takeBody()));
    }

    private synchronized Object reserve(GatewayPayer payer, long bytes) {
        long sumWithThisCall = 0;
        for (long total : underWay.totalsOf(payer)) {
            sumWithThisCall += total + bytes;
        }
        if (sumWithThisCall > MAX_SUM_BYTES) {
            throw HttpProblem.busy("the application still works on this client's share of calls");
        } else if (!ofPort.get(payer.tier()).tryToResize(underWay.total(payer.tier()) + bytes)) {
            throw HttpProblem.busy("this ledger has its share of the port's memory for calls");
        }
        Object token = new Object();
        underWay.put(token, payer, bytes);
        return token;
    }

    private synchronized void release(Object token) {
        underWay.remove(token);
        ofPort.forEach((tier, share) -> share.tryToResize(underWay.total(tier)));
    }
}
