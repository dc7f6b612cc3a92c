package org.tallystick.api;

import java.util.List;

/**
 * A part that runs beside a node and ends with it, such as the HTTP gateway. An instance serves one node, once.
 *
 * @see LedgerBuilder#service
 */
public interface LedgerService extends AutoCloseable {
    /**
     * Starts the service on the thread that opens the node, which may have no peers yet. May block briefly. An exception closes
     * the node and the services that have started, and reaches the caller of {@link LedgerBuilder#open()}.
     *
     * <p>{@link Ledger#attachments()} is there only once all services have started. Until then a node with attachments is not
     * {@link Health.Running}, so do not wait for that here.
     */
    void start(Ledger ledger);

    /**
     * What needs an operator's attention now, each in English sentences with its remedy; part of {@link Health.Running}. Called
     * often and on any thread, also before {@link #start}: it must not block, throw, or ask for the node's health.
     */
    default List<String> warnings() {
        return List.of();
    }

    /**
     * The service's own figures, which become part of {@link Metrics#series()}; those of a family stand together. Called on any
     * thread, also before {@link #start}: it must not block, throw, or ask for the node's metrics.
     */
    default List<Metrics.Series> metrics() {
        return List.of();
    }

    /** Stops the service while the node still answers; returns when its threads and ports are released. Idempotent. */
    @Override
    void close();
}
