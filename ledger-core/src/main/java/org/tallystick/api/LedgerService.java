package org.tallystick.api;

import java.util.List;
import org.tallystick.support.Experimental;

/**
 * A component that shares a node's lifecycle, such as the HTTP gateway. An instance serves one node, and cannot be restarted.
 *
 * @see org.tallystick.api.bootstrap.LedgerBuilder#service
 */
public interface LedgerService extends AutoCloseable {
    /**
     * Starts the service on the thread that opens the node, which may have no peers yet. May block briefly. An exception closes
     * the node and the services that have started, and reaches the caller of {@link org.tallystick.api.bootstrap.LedgerBuilder#open()}.
     *
     * <p>{@link Ledger#attachments()} is available only once all services have started. Until then a node with attachments is not
     * {@link Health.State#RUNNING}, so do not wait for that here.
     */
    void start(Ledger ledger);

    /**
     * Returns current warnings in English, each with its remedy, for {@link Health.Cause#NOTICE} findings. Called frequently from any
     * thread, even before {@link #start}. Must not block or query the node's health. An exception is
     * reported as a warning in place of the result.
     */
    default List<String> warnings() {
        return List.of();
    }

    /**
     * Returns the remedy that the node reports for a finding. A host overrides this to name its own commands in place of those of
     * the CLI. Called frequently from any thread. Must not block, throw, or query the node's health.
     */
    @Experimental
    default String remedy(Health.Finding finding) {
        return finding.remedy();
    }

    /**
     * Returns the service's metrics for {@link Metrics#series()}, grouped by family. Called from any thread, even before
     * {@link #start}. Must not block, throw, or query the node's metrics.
     */
    default List<Metrics.Series> metrics() {
        return List.of();
    }

    /**
     * Returns whether the service calls {@link LedgerState#changes}. A node buffers and stores recent changes only if one of its
     * services does. Called once, before {@link #start}.
     */
    @Experimental
    default boolean readsStateChanges() {
        return false;
    }

    /** Stops the service before the node closes, and returns once its threads and ports are released. Idempotent. */
    @Override
    void close();
}
