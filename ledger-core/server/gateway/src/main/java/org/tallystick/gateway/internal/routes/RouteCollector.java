package org.tallystick.gateway.internal.routes;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.gateway.AddressBook;
import org.tallystick.gateway.internal.request.AuthorizedRequest;
import org.tallystick.gateway.internal.response.Download;
import org.tallystick.gateway.internal.response.GatewayResponse;
import org.tallystick.gateway.internal.response.HttpStatus;
import org.tallystick.gateway.internal.routes.RouteDescription.ResponseFormat;
import org.tallystick.gateway.spi.AccessRule;
import org.tallystick.gateway.spi.RequestHandler;
import org.tallystick.gateway.spi.RouteRegistry;
import org.tallystick.gateway.spi.RouteRequest;
import org.tallystick.gateway.spi.RouteSpec;
import org.tallystick.gateway.spi.StreamedFile;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;

/** Adapter from the declarations of a route provider to the gateway's own {@link Route}s. Not thread-safe. */
final class RouteCollector implements RouteRegistry {
    private static final Pattern PATH = Pattern.compile("(/([\\w~-][\\w.~-]*|\\{\\w+}))*");

    private final String prefix;
    private final Ledger ledger;
    private final List<DeclaredRoute> declared = new ArrayList<>();

    RouteCollector(String prefix, Ledger ledger) {
        this.prefix = prefix;
        this.ledger = ledger;
    }

    @Override
    public RouteSpec get(String path, String id, String summary) {
        return declare(Route.get(absolute(path)), id, summary);
    }

    @Override
    public RouteSpec post(String path, String id, String summary) {
        return declare(Route.post(absolute(path)).accepts(byte[].class), id, summary);
    }

    private String absolute(String path) {
        if (!PATH.matcher(path).matches()) {
            throw new IllegalArgumentException("a path is empty or like /{name}/history, not " + path);
        }
        return prefix + path;
    }

    private RouteSpec declare(Route.RouteBuilder builder, String id, String summary) {
        DeclaredRoute route =
                new DeclaredRoute(id, builder.id(id).summary(summary).providedUnder(prefix));
        declared.add(route);
        return route;
    }

    /** @throws IllegalArgumentException if a route was not completed */
    List<Route> routes() {
        return declared.stream().map(DeclaredRoute::route).toList();
    }

    private final class DeclaredRoute implements RouteSpec {
        private final String id;
        private final Route.RouteBuilder builder;
        private final List<String> query = new ArrayList<>();
        private AccessRule rule = AccessRule.READER;
        private RouteWorker worker = RouteWorker.PROVIDER;
        private Optional<Route> completed = Optional.empty();

        DeclaredRoute(String id, Route.RouteBuilder builder) {
            this.id = id;
            this.builder = builder;
        }

        Route route() {
            return completed.orElseThrow(
                    () -> new IllegalArgumentException("complete its route " + id + " with a respond method"));
        }

        /** An access rule that is set too late must not be ignored. */
        private void requireIncomplete() {
            if (completed.isPresent()) {
                throw new IllegalArgumentException("its route " + id + " is changed after a respond method");
            }
        }

        @Override
        public RouteSpec access(AccessRule value) {
            requireIncomplete();
            rule = Objects.requireNonNull(value, "rule");
            return this;
        }

        @Override
        public RouteSpec query(String name, String description) {
            requireIncomplete();
            query.add(name);
            builder.describeParameter(name, description);
            return this;
        }

        @Override
        public RouteSpec onStoreWorker() {
            return on(RouteWorker.BLOCKS);
        }

        @Override
        public RouteSpec onIoThread() {
            return on(RouteWorker.INLINE);
        }

        private RouteSpec on(RouteWorker value) {
            requireIncomplete();
            worker = value;
            return this;
        }

        private Route.RouteBuilder configured() {
            requireIncomplete();
            RouteAccess access = switch (rule) {
                case ANYONE -> worker == RouteWorker.INLINE ? RouteAccess.PUBLIC : RouteAccess.OPEN;
                case CLIENT -> RouteAccess.CLIENT;
                case SIGNED_IN -> RouteAccess.SIGNED_IN_CLIENT;
                case READER -> RouteAccess.ALL;
            };
            return builder.access(access).on(worker).query(query.toArray(String[]::new));
        }

        private void complete(Route route) {
            completed = Optional.of(route);
        }

        @Override
        public <T extends Record> void respondJson(Class<T> type, RequestHandler<T> handler) {
            complete(configured().respondJson(type, request -> handler.handle(new RequestView(request))));
        }

        @Override
        public <T extends Record> void respondJsonAsync(Class<T> type, RequestHandler<CompletableFuture<T>> handler) {
            complete(configured()
                    .respondAsync(
                            ResponseFormat.json(type),
                            request -> handler.handle(new RequestView(request))
                                    .thenApply(document -> GatewayResponse.json(HttpStatus.OK, document))));
        }

        @Override
        public void respondConstant(Record document) {
            GatewayResponse response = GatewayResponse.json(HttpStatus.OK, document);
            complete(configured().respond(ResponseFormat.json(document.getClass()), request -> response));
        }

        @Override
        public void respondBytes(RequestHandler<Bytes> handler) {
            complete(configured().respondBytes(request -> handler.handle(new RequestView(request))));
        }

        @Override
        public void respondFile(String mediaType, RequestHandler<StreamedFile> handler) {
            on(RouteWorker.DOWNLOADS);
            complete(configured().respondAsync(new ResponseFormat(mediaType, byte[].class), request -> {
                StreamedFile file = handler.handle(new RequestView(request));
                return CompletableFuture.completedFuture(
                        new Download(file.name(), mediaType, file.content(), file.heapBytes()));
            }));
        }

        @Override
        public void respondProof(RequestHandler<ProofRequest> handler) {
            on(RouteWorker.BLOCKS);
            query.addAll(List.of("since", "link"));
            ProofRoutes proofs = new ProofRoutes(ledger);
            complete(configured()
                    .respondBytes(
                            request -> proofs.prove(handler.handle(new RequestView(request)), request.parameters())));
        }

        @Override
        public void respondHealth(Predicate<Health> isHealthy) {
            complete(new NodeRoutes(ledger, /* hasApplication= */ false, AddressBook.EMPTY)
                    .probe(configured(), isHealthy));
        }
    }

    private record RequestView(AuthorizedRequest request) implements RouteRequest {
        @Override
        public String pathParameter(String name) {
            return request.parameters().decodedPathParameter(name);
        }

        @Override
        public Optional<String> queryParameter(String name) {
            return request.parameters().find(name);
        }

        @Override
        public Optional<Long> number(String name, long min, long max) {
            return request.parameters().number(name, min, max);
        }

        @Override
        public Bytes body() {
            return request.takeBytes();
        }

        @Override
        public Optional<AccountId> caller() {
            return request.reader();
        }
    }
}
