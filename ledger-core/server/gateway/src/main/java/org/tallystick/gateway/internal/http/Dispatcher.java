package org.tallystick.gateway.internal.http;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.tallystick.gateway.internal.access.ReaderAuthorizer;
import org.tallystick.gateway.internal.access.RequestAuthorizer;
import org.tallystick.gateway.internal.request.AuthorizedRequest;
import org.tallystick.gateway.internal.request.GatewayRequest;
import org.tallystick.gateway.internal.request.RequestProgress;
import org.tallystick.gateway.internal.response.Download;
import org.tallystick.gateway.internal.response.GatewayReply;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.response.RequestParts;
import org.tallystick.gateway.internal.routes.Route;
import org.tallystick.gateway.internal.routes.RouteAccess;
import org.tallystick.gateway.internal.routes.RouteTable;
import org.tallystick.gateway.internal.routes.RouteTable.RouteMatch;
import org.tallystick.gateway.internal.routes.RouteWorker;
import org.tallystick.gateway.internal.shares.FairWorker;
import org.tallystick.gateway.internal.shares.GatewayCapacity;
import org.tallystick.gateway.internal.shares.GroupWorkers;
import org.tallystick.gateway.internal.shares.JobQueue;
import org.tallystick.gateway.internal.shares.WorkBudgets;
import org.tallystick.internal.client.remote.WireCodec;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.model.Bytes;
import org.tallystick.model.SafeText;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.ThrottledLogger;

/**
 * Dispatches a request in two steps. {@link #admit} performs admission control on the head alone: routing, authorization and
 * rate limiting. {@link #work} runs the handler once the body has arrived. Both put their outcome into
 * {@link RequestProgress#reply}. Thread-safe and non-blocking.
 */
final class Dispatcher {
    /** The header with which a client requires a minimum block height, to avoid stale responses. */
    private static final String MIN_HEIGHT_HEADER = "ledger-min-height";

    private final RouteTable routes;
    private final RequestAuthorizer authorizer;
    private final NodeRuntime runtime;
    private final WorkBudgets budgets;
    private final RequestCharges charges;
    private final ThrottledLogger errorLog;
    private final FreshnessCheck freshnessCheck;
    private final Map<RouteWorker, JobQueue> workers = new EnumMap<>(RouteWorker.class);
    private final Map<String, JobQueue> workersByProvider = new HashMap<>();
    /** For the inline reads of a member that has exceeded its share. */
    private final FairWorker deferredReads;

    /** A request that has passed admission, so its body can be read and its handler run. */
    record AdmittedRequest(RouteMatch match, AuthorizedRequest request) {
        Route route() {
            return match.route();
        }

        RequestProgress progress() {
            return request.progress();
        }
    }

    Dispatcher(
            RouteTable routes,
            RequestAuthorizer authorizer,
            WorkBudgets budgets,
            FreshnessCheck freshnessCheck,
            NodeRuntime runtime) {
        this.routes = routes;
        this.authorizer = authorizer;
        this.runtime = runtime;
        this.budgets = budgets;
        this.charges = new RequestCharges(budgets);
        this.errorLog = ThrottledLogger.of(Dispatcher.class).in(SystemRuntime.logScopeOf(runtime));
        this.freshnessCheck = freshnessCheck;
        this.deferredReads = FairWorker.forReads("deferred", runtime, budgets);
        workers.put(RouteWorker.INLINE, new FairWorker("bodies", runtime, budgets)); // only for large bodies
        workers.put(RouteWorker.BLOCKS, FairWorker.forReads("blocks", runtime, budgets));
        workers.put(RouteWorker.QUERIES, FairWorker.forReads("queries", runtime, budgets));
        workers.put(RouteWorker.LISTS, FairWorker.forReads("lists", runtime, budgets));
        workers.put(RouteWorker.DOWNLOADS, FairWorker.forReads("downloads", runtime, budgets));
        workers.put(RouteWorker.PACKAGING, FairWorker.forReads("packaging", runtime, budgets));
        workers.put(RouteWorker.ATTACHMENTS, new GroupWorkers("attachments", runtime, budgets));
        for (String prefix : routes.providerPrefixes()) {
            workersByProvider.put(prefix, FairWorker.forReads("routes" + prefix.replace('/', '-'), runtime, budgets));
        }
    }

    /**
     * Decides whether a request may proceed. A rejection fails the result and becomes the request's reply. The payer is charged
     * regardless of the outcome.
     */
    CompletableFuture<AdmittedRequest> admit(GatewayRequest head, RequestProgress progress) {
        chargeAtEnd(progress);
        return CompletableFuture.completedFuture(head)
                .thenApply(routes::match)
                .thenCompose(match -> authorize(match, progress))
                .thenApply(admitted -> {
                    requireBudget(admitted);
                    return admitted;
                })
                .whenComplete((admitted, failure) -> {
                    if (failure != null) {
                        progress.reply().completeExceptionally(failure);
                    }
                });
    }

    private void chargeAtEnd(RequestProgress progress) {
        progress.reply().whenComplete((reply, failure) -> charges.chargeRequest(progress, reply, failure));
    }

    /** Turns the parts of a shared request into requests of the same reader. {@link #work} checks the budget for each. */
    List<AdmittedRequest> split(AdmittedRequest shared, RequestParts parts) {
        AuthorizedRequest whole = shared.request();
        RouteMatch match = routes.match(whole.head().withPath(parts.path()));
        List<AdmittedRequest> requests = new ArrayList<>();
        for (Bytes body : parts.bodies()) {
            RequestProgress progress = new RequestProgress(whole.payer());
            progress.setBodySize(body.size());
            progress.setBody(body.toArray());
            progress.setHadBudget(whole.progress().hadBudget());
            chargeAtEnd(progress);
            requests.add(new AdmittedRequest(
                    match, new AuthorizedRequest(match.head(), whole.reader(), whole.payer(), progress)));
        }
        return requests;
    }

    /** Maps an exception to an error response. Unexpected exceptions are logged. */
    HttpProblem problemOf(Throwable failure) {
        return HttpProblem.of(failure, unexpected -> errorLog.warn("a request failed", SafeText.thrown(unexpected)));
    }

    /** Completes if the client of an open stream may still read it, and otherwise fails with an {@link HttpProblem}. */
    CompletableFuture<?> authorizeAgain(AdmittedRequest admitted) {
        return authorize(admitted.match(), admitted.progress());
    }

    private CompletableFuture<AdmittedRequest> authorize(RouteMatch match, RequestProgress progress) {
        CompletableFuture<AuthorizedRequest> authorized = match.scope()
                .map(scope -> authorizer.authorize(match.head(), progress, scope))
                .orElseGet(
                        () -> CompletableFuture.completedFuture(AuthorizedRequest.anonymous(match.head(), progress)));
        return authorized.thenApply(request -> {
            if (match.route().access() == RouteAccess.SIGNED_IN_CLIENT
                    && request.reader().isEmpty()) {
                throw ReaderAuthorizer.missingToken();
            }
            return new AdmittedRequest(match, request);
        });
    }

    /** Routes that serve all clients are never rate-limited here. Nor is a potentially urgent request: its handler decides. */
    private void requireBudget(AdmittedRequest admitted) {
        boolean hasBudget = budgets.allows(admitted.request().payer());
        admitted.progress().setHadBudget(hasBudget);
        if (!hasBudget && !admitted.route().servesAll() && !mayBeUrgent(admitted)) {
            throw budgets.exhausted(admitted.request().payer());
        }
    }

    private static boolean mayBeUrgent(AdmittedRequest admitted) {
        OptionalInt maxBytes = admitted.route().maxUrgentBytes();
        long announcedBytes = numberInHeader(admitted, "content-length");
        long arrivedBytes = admitted.progress().bodySize();
        return maxBytes.isPresent() && Math.max(announcedBytes, arrivedBytes) <= maxBytes.getAsInt();
    }

    /** Runs the handler of an admitted request that has been fully received. */
    void work(AdmittedRequest admitted) {
        Supplier<CompletableFuture<? extends GatewayReply>> step = () -> handle(admitted);
        CompletableFuture<CompletableFuture<? extends GatewayReply>> handled =
                mayRunInline(admitted) ? runInline(step) : admitted.request().queue(workerOf(admitted.route()), step);
        forward(handled.thenCompose(reply -> reply), admitted.progress().reply());
    }

    private JobQueue workerOf(Route route) {
        if (isInlineRead(route)) {
            return deferredReads;
        }
        return route.worker() == RouteWorker.PROVIDER
                ? workersByProvider.get(route.providerPrefix().orElseThrow())
                : workers.get(route.worker());
    }

    /** A ledger that has used its CPU share queues for its own threads, and leaves the I/O threads to other ledgers. */
    private boolean mayRunInline(AdmittedRequest admitted) {
        return admitted.route().worker() == RouteWorker.INLINE
                && admitted.progress().bodySize() <= GatewayCapacity.FREE_BYTES
                && (admitted.route().isPublic() || runtime.throttleDelayNanos() <= 0)
                && (!isInlineRead(admitted.route())
                        || deferredReads.tryBypass(admitted.request().payer()));
    }

    private static boolean isInlineRead(Route route) {
        return route.worker() == RouteWorker.INLINE && route.method().equals("GET") && !route.isPublic();
    }

    private <T> CompletableFuture<T> runInline(Supplier<T> step) {
        long startedAtNanos = runtime.nanoTime();
        CompletableFuture<T> result = CompletableFuture.supplyAsync(step, Runnable::run);
        runtime.charge(runtime.nanoTime() - startedAtNanos);
        return result;
    }

    /** Reads the next chunk of a download, charged to its payer. An empty chunk marks the end. */
    CompletableFuture<Bytes> nextChunk(AdmittedRequest admitted, Download download) {
        return admitted.request().queue(workers.get(RouteWorker.DOWNLOADS), download::nextChunk);
    }

    /**
     * Completes the target with the source's outcome. The node can retain the source for a long time, and through it the entire
     * request. The source therefore drops its reference once the target completes, for example when the client disconnects.
     */
    private static void forward(
            CompletableFuture<? extends GatewayReply> source, CompletableFuture<GatewayReply> target) {
        AtomicReference<CompletableFuture<GatewayReply>> targetUntilComplete = new AtomicReference<>(target);
        target.whenComplete((reply, failure) -> targetUntilComplete.set(null));
        source.whenComplete((reply, failure) -> {
            CompletableFuture<GatewayReply> waiting = targetUntilComplete.get();
            if (waiting == null) {
                return;
            }
            if (failure == null) {
                waiting.complete(reply);
            } else {
                waiting.completeExceptionally(failure);
            }
        });
    }

    private CompletableFuture<? extends GatewayReply> handle(AdmittedRequest admitted) {
        boolean isQuery = admitted.route().worker() == RouteWorker.QUERIES;
        long startedAtNanos = runtime.nanoTime();
        try {
            requireBudget(admitted); // check again: the payer's earlier requests have been charged by now
            freshnessCheck.require(numberInHeader(admitted, MIN_HEIGHT_HEADER), requiresSync(admitted));
            return admitted.route().handler().handle(admitted.request());
        } catch (Exception e) {
            HttpProblem problem = problemOf(e);
            if (isQuery) { // charged here, as the client may have disconnected
                charges.chargeFailedQuery(admitted.request(), problem);
            }
            throw problem;
        } finally {
            if (isQuery && admitted.progress().isWasted()) {
                budgets.chargeMemberBesideConsensus(admitted.request().payer(), runtime.nanoTime() - startedAtNanos);
            }
        }
    }

    private static boolean requiresSync(AdmittedRequest admitted) {
        String value = admitted.request()
                .head()
                .headers()
                .find(WireCodec.REQUIRE_SYNC_HEADER)
                .orElse("false");
        return !value.equalsIgnoreCase("false");
    }

    /** Zero if the header is absent. */
    private static long numberInHeader(AdmittedRequest admitted, String name) {
        return admitted.request()
                .head()
                .headers()
                .find(name)
                .map(Long::parseLong)
                .orElse(0L);
    }
}
