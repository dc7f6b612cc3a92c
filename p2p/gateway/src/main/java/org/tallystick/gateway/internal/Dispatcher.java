package org.tallystick.gateway.internal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.tallystick.api.Ledger;
import org.tallystick.spi.runtime.NodeRuntime;

/** Takes a request through route, access, budget and worker to its answer. Thread-safe. */
final class Dispatcher {
    /** What a transaction costs that has not become final: the node has checked its signatures for nothing. */
    private static final double FUTILE_TRANSACTION_MILLIS = 5;

    /** What a query costs, beside its time, that has read all that it may and then has no answer. */
    private static final double FUTILE_QUERY_MILLIS = 500;

    private static final double BYTES_A_MILLI = 64_000;

    private final List<Route> routes = new ArrayList<>();
    private final Map<Route.Worker, FairWorker> workers = new EnumMap<>(Route.Worker.class);
    private final GroupWorkers attachments;
    private final Ledger ledger;
    private final PageFiles files;
    private final WorkBudgets budgets;
    private final Readers readers;

    Dispatcher(Ledger ledger, GatewaySettings settings, NodeRuntime runtime, WorkBudgets budgets, EventFeed feed) {
        this.ledger = ledger;
        this.files = new PageFiles(settings.application());
        for (Route.Worker worker : Route.Worker.values()) {
            if (worker != Route.Worker.NONE && worker != Route.Worker.ATTACHMENTS) {
                workers.put(worker, new FairWorker(worker.name().toLowerCase(Locale.ROOT), runtime, budgets));
            }
        }
        this.attachments = new GroupWorkers("attachments", runtime, budgets);
        this.budgets = budgets;
        this.readers = new Readers(ledger, settings, runtime, budgets);
        routes.addAll(new TransactionRoutes(ledger, budgets, readers).routes());
        routes.addAll(new NodeRoutes(ledger).routes());
        routes.addAll(new ChainRoutes(ledger).routes());
        routes.addAll(new ContractRoutes(ledger, settings.limits().timeout().dividedBy(2)).routes());
        routes.addAll(new AttachmentRoutes(ledger).routes());
        routes.addAll(feed.routes());
        Duration longestCall = settings.limits().timeout().multipliedBy(6);
        settings.application()
                .ifPresent(application -> routes.add(new ApplicationRoute(application, runtime, longestCall).route()));
        routes.add(Route.of(
                "getOpenApi GET /v1/openapi.json",
                Route.CLIENT,
                Route.Worker.BLOCKS,
                Object.class,
                "This document",
                request -> new OpenApi()
                        .describe(
                                routes.stream()
                                        .filter(one -> !one.path().contains("app"))
                                        .toList(),
                                ledger,
                                request.addresses.get(0))));
    }

    /**
     * Decides on the head of a request whether it may go on. A refusal becomes the request's answer. However the request ends,
     * its payer is charged for it.
     */
    CompletableFuture<Route> admit(GatewayRequest request) {
        request.answer.whenComplete((answer, fault) -> charge(request, answer));
        return CompletableFuture.completedFuture(request)
                .thenApply(this::route)
                .thenCompose(route -> authorize(request).thenApply(allowed -> requireBudget(route, request)))
                .whenComplete((route, fault) -> {
                    if (fault != null) {
                        request.answer.completeExceptionally(fault);
                    }
                });
    }

    private Route requireBudget(Route route, GatewayRequest request) {
        request.hadBudget = budgets.allows(request.payer);
        if (!request.hadBudget && !isNeverRefused(route, request)) {
            throw budgets.exhausted();
        }
        return route;
    }

    /** Health and files; and a transaction that may be urgent, whose handler then looks at the budget. */
    private static boolean isNeverRefused(Route route, GatewayRequest request) {
        return route.scope().equals(Route.PUBLIC) || TransactionRoutes.mayBeUrgent(route, request);
    }

    /** A small transaction that becomes final costs no budget: the ledger limits its sender. */
    private void charge(GatewayRequest request, Object answer) {
        if (request.madeFinal && request.size <= GatewayPlaces.FREE_BYTES) {
            return;
        }
        long bytes = (long) request.size
                + (answer instanceof HttpAnswer whole ? whole.body().size() : 0);
        double millis = (request.transaction.isPresent() ? FUTILE_TRANSACTION_MILLIS : 1) + bytes / BYTES_A_MILLI;
        if (request.hadBudget) {
            budgets.charge(request.payer, millis);
        } else {
            budgets.chargeWithinBudget(request.payer, millis);
        }
    }

    private Route route(GatewayRequest request) {
        if (request.method.equals("OPTIONS") || (request.method.equals("GET") && files.has(request.path))) {
            request.scope = Route.PUBLIC;
            return Route.of(
                    "getFile GET /",
                    Route.PUBLIC,
                    Route.Worker.NONE,
                    "",
                    "",
                    request.method.equals("OPTIONS") ? any -> Map.of() : files::serve);
        }
        String[] parts = request.path.split("/");
        List<Route> found =
                routes.stream().filter(route -> route.matches(parts)).toList();
        Route route = found.stream()
                .filter(one -> one.method().equals(request.method))
                .findFirst()
                .orElseThrow(() -> noRoute(request, found));
        route.bind(request, parts);
        return route;
    }

    private HttpProblem noRoute(GatewayRequest request, List<Route> ofItsPath) {
        Stream<String> ofFile = files.has(request.path) ? Stream.of("GET") : Stream.empty();
        List<String> methods = Stream.concat(ofFile, ofItsPath.stream().map(Route::method))
                .distinct()
                .toList();
        return methods.isEmpty()
                ? HttpProblem.notFound("such path; /v1/openapi.json lists all")
                : HttpProblem.wrongMethod(methods);
    }

    CompletableFuture<Void> authorize(GatewayRequest request) {
        return request.scope.equals(Route.PUBLIC)
                ? CompletableFuture.completedFuture(null)
                : readers.authorize(request);
    }

    /** Answers a request that was admitted and has arrived whole. Only on the connection's thread. */
    void work(Route route, GatewayRequest request) {
        Supplier<Object> step = () -> handle(route, request);
        boolean isLarge = request.size > GatewayPlaces.FREE_BYTES;
        Route.Worker worker = route.worker() == Route.Worker.NONE && isLarge ? Route.Worker.BODIES : route.worker();
        CompletableFuture<Object> handled = switch (worker) {
            case NONE -> CompletableFuture.supplyAsync(step, Runnable::run);
            case ATTACHMENTS -> attachments.queue(request, step);
            default -> request.queue(workers.get(worker), request.payer, step);
        };
        // What waits for the node must not keep the request in memory after its client has gone.
        AtomicReference<CompletableFuture<Object>> waiting = new AtomicReference<>(request.answer);
        request.answer.whenComplete((answer, fault) -> waiting.set(null));
        handled.thenCompose(answer -> answer instanceof CompletableFuture<?> later
                        ? later.thenApply(Object.class::cast)
                        : CompletableFuture.completedFuture(answer))
                .thenApply(answer -> answer instanceof HttpAnswer || answer instanceof EventFeed.Wanted
                        ? answer
                        : HttpAnswer.json(200, answer))
                .whenComplete((answer, fault) -> complete(waiting.get(), answer, fault));
    }

    private static void complete(CompletableFuture<Object> waiting, Object answer, Throwable fault) {
        if (waiting != null && fault == null) {
            waiting.complete(answer);
        } else if (waiting != null) {
            waiting.completeExceptionally(fault);
        }
    }

    private Object handle(Route route, GatewayRequest request) {
        try {
            requireBudget(route, request); // again: its earlier requests have been charged by now
            ChainPosition.requireMinHeight(ledger, request);
            return route.handler().handle(request);
        } catch (Exception e) {
            HttpProblem problem = HttpProblem.of(e);
            if (problem.reason.equals("out-of-resources")) { // charged here, as the client may have hung up
                budgets.charge(request.payer, FUTILE_QUERY_MILLIS);
            }
            throw problem;
        }
    }
}
