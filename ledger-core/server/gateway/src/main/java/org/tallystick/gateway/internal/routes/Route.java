package org.tallystick.gateway.internal.routes;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.tallystick.gateway.internal.request.AuthorizedRequest;
import org.tallystick.gateway.internal.response.GatewayReply;
import org.tallystick.gateway.internal.response.GatewayResponse;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.response.HttpStatus;
import org.tallystick.gateway.internal.response.MediaTypes;
import org.tallystick.gateway.internal.routes.RouteDescription.ContractMember;
import org.tallystick.gateway.internal.routes.RouteDescription.ResponseFormat;
import org.tallystick.model.Bytes;

/**
 * An endpoint of the gateway. Dispatch, authorization and the OpenAPI document are derived from it. Declare one like this:
 *
 * <pre>{@code
 * Route.get("/v1/blocks/{block}")
 *         .id("getBlock")
 *         .query("index", "limit")
 *         .access(RouteAccess.ALL)
 *         .on(RouteWorker.BLOCKS)
 *         .respondJson(BlockDocument.class, this::block)
 * }</pre>
 *
 * @param id its name in generated clients
 * @param method GET or POST
 * @param query the names of its optional parameters; a request with others is rejected
 * @param providerPrefix present if a route provider has declared it
 * @param maxUrgentBytes if present, a body up to this size reaches the handler even without budget. The handler must then
 *     reject it unless it is urgent
 */
public record Route(
        String id,
        String method,
        PathTemplate path,
        List<String> query,
        RouteAccess access,
        RouteWorker worker,
        Optional<String> providerPrefix,
        OptionalInt maxUrgentBytes,
        RouteDescription description,
        RouteHandler<CompletableFuture<? extends GatewayReply>> handler) {

    /**
     * Handles a request on the route's worker.
     *
     * @param <T> the result type
     */
    public interface RouteHandler<T> {
        /** Exceptions are mapped to error responses by {@link HttpProblem#of}. */
        T handle(AuthorizedRequest request) throws Exception;
    }

    public static RouteBuilder get(String path) {
        return new RouteBuilder("GET", path);
    }

    public static RouteBuilder post(String path) {
        return new RouteBuilder("POST", path);
    }

    public boolean isPublic() {
        return access == RouteAccess.PUBLIC;
    }

    /** Whether it serves clients that are unauthenticated and have no budget. */
    public boolean servesAll() {
        return isPublic() || access == RouteAccess.OPEN;
    }

    /** Builds a route. Id, access and worker are required; a {@code respond…} method completes the route. */
    public static final class RouteBuilder {
        private final String method;
        private final PathTemplate path;
        private final Map<HttpStatus, String> otherResponses = new EnumMap<>(HttpStatus.class);
        private final Map<String, String> parameterHelp = new HashMap<>();
        private String id;
        private RouteAccess access;
        private RouteWorker worker;
        private Optional<String> providerPrefix = Optional.empty();
        private List<String> query = List.of();
        private OptionalInt maxUrgentBytes = OptionalInt.empty();
        private String summary = "";
        private Optional<Class<?>> requestBody = Optional.empty();
        private Optional<ContractMember> expansion = Optional.empty();

        private RouteBuilder(String method, String path) {
            this.method = method;
            this.path = new PathTemplate(path);
        }

        public RouteBuilder id(String id) {
            this.id = id;
            return this;
        }

        public RouteBuilder summary(String summary) {
            this.summary = summary;
            return this;
        }

        public RouteBuilder query(String... names) {
            this.query = List.of(names);
            return this;
        }

        public RouteBuilder access(RouteAccess access) {
            this.access = access;
            return this;
        }

        public RouteBuilder on(RouteWorker worker) {
            this.worker = worker;
            return this;
        }

        /** Sets {@link Route#providerPrefix}. */
        public RouteBuilder providedUnder(String prefix) {
            this.providerPrefix = Optional.of(prefix);
            return this;
        }

        /** Adds to {@link RouteDescription#parameterHelp}. */
        RouteBuilder describeParameter(String name, String help) {
            parameterHelp.put(name, help);
            return this;
        }

        /** Sets {@link Route#maxUrgentBytes}. */
        public RouteBuilder mayBeUrgentUpTo(int bytes) {
            this.maxUrgentBytes = OptionalInt.of(bytes);
            return this;
        }

        /** Sets {@link RouteDescription#requestBody}. */
        RouteBuilder accepts(Class<?> document) {
            this.requestBody = Optional.of(document);
            return this;
        }

        /** Adds to {@link RouteDescription#otherResponses}. */
        RouteBuilder mayRespond(HttpStatus status, String meaning) {
            otherResponses.put(status, meaning);
            return this;
        }

        /** Sets {@link RouteDescription#expansion}. */
        public RouteBuilder describedForEach(ContractMember member) {
            this.expansion = Optional.of(member);
            return this;
        }

        /** The handler returns a document, which is sent with the status 200. */
        public <T> Route respondJson(Class<T> document, RouteHandler<T> handler) {
            return respond(
                    ResponseFormat.json(document),
                    request -> GatewayResponse.json(HttpStatus.OK, handler.handle(request)));
        }

        /** The handler returns bytes, which are sent with the status 200. */
        Route respondBytes(RouteHandler<Bytes> handler) {
            return respond(
                    ResponseFormat.BINARY, request -> GatewayResponse.ok(MediaTypes.BINARY, handler.handle(request)));
        }

        /** The handler chooses the status and the media type. */
        Route respond(ResponseFormat format, RouteHandler<GatewayResponse> handler) {
            return respondAsync(format, request -> CompletableFuture.completedFuture(handler.handle(request)));
        }

        /** The handler is asynchronous, which frees its worker. */
        public Route respondAsync(
                ResponseFormat format, RouteHandler<CompletableFuture<? extends GatewayReply>> handler) {
            return new Route(
                    Objects.requireNonNull(id, "id"),
                    method,
                    path,
                    query,
                    Objects.requireNonNull(access, "access"),
                    Objects.requireNonNull(worker, "worker"),
                    providerPrefix,
                    maxUrgentBytes,
                    new RouteDescription(
                            summary,
                            Map.copyOf(parameterHelp),
                            requestBody,
                            format,
                            new EnumMap<>(otherResponses),
                            expansion),
                    handler);
        }
    }
}
