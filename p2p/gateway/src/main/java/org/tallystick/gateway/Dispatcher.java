package org.tallystick.gateway;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.tallystick.api.Ledger;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.runtime.NodeRuntime;

/** Takes a request through route, access, budget and worker to its answer. Thread-safe. */
final class Dispatcher {
    private static final int MAX_WAITING = 256;

    private final List<Route> routes = new ArrayList<>();
    private final Map<Route.Worker, Executor> workers = new EnumMap<>(Route.Worker.class);
    private final Ledger ledger;
    private final PageFiles files;
    private final WorkBudgets budgets;
    private final Readers readers;

    Dispatcher(
            Ledger ledger,
            HttpGateway.GatewaySettings settings,
            NodeRuntime runtime,
            WorkBudgets budgets,
            EventFeed feed) {
        this.ledger = ledger;
        this.files = new PageFiles(settings.application());
        for (Route.Worker worker : Route.Worker.values()) {
            workers.put(
                    worker,
                    worker == Route.Worker.NONE
                            ? Runnable::run
                            : bounded(runtime.serial(worker.name().toLowerCase(Locale.ROOT))));
        }
        this.budgets = budgets;
        this.readers = new Readers(ledger, settings, runtime::nanoTime, budgets, workers.get(Route.Worker.READERS));
        routes.addAll(new TransactionRoutes(ledger, budgets).routes());
        routes.addAll(new NodeRoutes(ledger).routes());
        routes.addAll(new ChainRoutes(ledger).routes());
        routes.addAll(new ContractRoutes(ledger, settings.limits().timeout().dividedBy(2)).routes());
        routes.addAll(new AttachmentRoutes(ledger).routes());
        routes.addAll(feed.routes());
        settings.application().map(Dispatcher::routeOf).ifPresent(routes::add);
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

    private static Route routeOf(WebApplication application) {
        return Route.of(
                "callApplication POST /app/{operation}", Route.CLIENT, Route.Worker.NONE, Object.class, "", request -> {
                    if (request.reader.hash().equals(Hash.ZERO)) {
                        throw new HttpProblem(
                                401, "NO_STATEMENT", "sign in: send a signed statement as Authorization: Bearer");
                    }
                    return application
                            .call(request.get("operation"), request.reader, Bytes.wrap(request.takeBody()))
                            .thenApply(json -> new HttpAnswer(200, "application/json", json, false));
                });
    }

    private static Executor bounded(Executor thread) {
        Semaphore room = new Semaphore(MAX_WAITING);
        return task -> {
            if (!room.tryAcquire()) {
                throw HttpProblem.busy(MAX_WAITING + " requests of this kind wait");
            }
            thread.execute(() -> {
                room.release();
                task.run();
            });
        };
    }

    void dispatch(GatewayRequest request) {
        CompletableFuture.completedFuture(request)
                .thenApply(this::route)
                .thenCompose(route -> authorize(request).thenCompose(allowed -> work(route, request)))
                .thenApply(answer -> answer instanceof HttpAnswer || answer instanceof EventFeed.Wanted
                        ? answer
                        : HttpAnswer.json(200, answer))
                .whenComplete((answer, fault) -> finish(request, answer, fault));
    }

    /** A transaction that becomes final costs no budget: the mempool limits its sender. */
    private void finish(GatewayRequest request, Object answer, Throwable fault) {
        try {
            if (fault != null) {
                HttpProblem problem = HttpProblem.of(fault);
                if (problem.status != 429) {
                    if (problem.status < 422) {
                        budgets.require(request.payer); // it may have failed before its budget was looked at
                    }
                    budgets.charge(request.payer, 1 + request.size / 16_000.0);
                }
                throw problem;
            } else if (request.transaction.isEmpty()) {
                budgets.charge(
                        request.payer,
                        1 + (answer instanceof HttpAnswer whole ? whole.body().size() / 64_000.0 : 0));
            }
            request.answer.complete(answer);
        } catch (HttpProblem e) {
            request.answer.completeExceptionally(e);
        }
    }

    private Route route(GatewayRequest request) {
        if (request.method.equals("OPTIONS") || files.has(request.path)) {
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
                .orElseThrow(() -> found.isEmpty()
                        ? HttpProblem.notFound("such path; /v1/openapi.json lists all")
                        : new HttpProblem(
                                405, "MALFORMED", "use " + found.get(0).method()));
        route.bind(request, parts);
        if (route.scope().equals(Route.PUBLIC)) { // other requests from this address must not make a probe fail
            request.payer = List.of(request.address, route.id());
        }
        return route;
    }

    CompletableFuture<Void> authorize(GatewayRequest request) {
        return request.scope.equals(Route.PUBLIC)
                ? CompletableFuture.completedFuture(null)
                : readers.authorize(request);
    }

    private CompletableFuture<Object> work(Route route, GatewayRequest request) {
        budgets.require(request.payer);
        return CompletableFuture.supplyAsync(() -> handle(route, request), workers.get(route.worker()))
                .thenCompose(answer -> answer instanceof CompletableFuture<?> later
                        ? later.thenApply(Object.class::cast)
                        : CompletableFuture.completedFuture(answer));
    }

    private Object handle(Route route, GatewayRequest request) {
        try {
            if (request.answer.isDone()) {
                throw HttpProblem.busy("the client has gone");
            }
            budgets.require(request.payer); // again: its earlier requests have been charged by now
            ChainPosition.requireMinHeight(ledger, request);
            return route.worker() == Route.Worker.NONE
                    ? route.handler().handle(request)
                    : budgets.spend(request.payer, () -> route.handler().handle(request));
        } catch (Exception e) {
            throw HttpProblem.of(e);
        }
    }
}
