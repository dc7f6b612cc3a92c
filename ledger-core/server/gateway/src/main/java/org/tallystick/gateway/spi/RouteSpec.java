package org.tallystick.gateway.spi;

import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.tallystick.api.Health;
import org.tallystick.api.ProofRequest;
import org.tallystick.model.Bytes;

/**
 * Builder for one route. Set its options, and complete it with exactly one {@code respond} method. Not thread-safe.
 *
 * <p>By default, a handler runs on a worker thread that belongs to its provider and serves clients in round-robin order. It may
 * block, which delays only that provider's requests. Its running time is charged to the client.
 *
 * <p>JSON responses are written from records, whose components are scalars, records, lists and optionals. Scalars have the same
 * format as in contract values, so a {@code long} is a string. A named module must open the records' package to
 * {@code org.tallystick.gateway}.
 */
public interface RouteSpec {
    /** Sets which clients may use the route. Default: {@link AccessRule#READER}. */
    RouteSpec access(AccessRule rule);

    /** Declares an optional query parameter. A request with an undeclared one gets status 400. */
    RouteSpec query(String name, String description);

    /** Runs the handler on the worker of the gateway's own reads of blocks and state. It must do nothing slower than those. */
    RouteSpec onStoreWorker();

    /**
     * Runs the handler on the connection's I/O thread, so that no queue delays it. It must not block. With
     * {@link AccessRule#ANYONE}, undeclared query parameters are then ignored.
     */
    RouteSpec onIoThread();

    /** Responds with the JSON of the record that the handler returns. */
    <T extends Record> void respondJson(Class<T> type, RequestHandler<T> handler);

    /** Like {@link #respondJson}, but frees the worker while the result is pending, such as that of a transaction. */
    <T extends Record> void respondJsonAsync(Class<T> type, RequestHandler<CompletableFuture<T>> handler);

    /** Responds with the JSON of a record that never changes. It is serialised once. */
    void respondConstant(Record document);

    /** Responds with {@code application/octet-stream}. */
    void respondBytes(RequestHandler<Bytes> handler);

    /** Streams a file that need not fit in memory. The handler always runs on the gateway's worker for downloads. */
    void respondFile(String mediaType, RequestHandler<StreamedFile> handler);

    /**
     * Responds with a proof file, like the routes under {@code /v1/proofs} and with their parameters {@code since} and
     * {@code link}. The handler always runs {@linkplain #onStoreWorker() on the store worker}.
     */
    void respondProof(RequestHandler<ProofRequest> handler);

    /**
     * Responds like {@code /health/ready}, with status 503 unless the predicate accepts the node's health. The route is always
     * for {@link AccessRule#ANYONE}, and runs {@linkplain #onIoThread() on the I/O thread}.
     */
    void respondHealth(Predicate<Health> isHealthy);
}
