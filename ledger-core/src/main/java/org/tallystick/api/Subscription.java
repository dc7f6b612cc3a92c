package org.tallystick.api;

import java.util.concurrent.CompletableFuture;

/** A running subscription. */
public interface Subscription extends AutoCloseable {
    /**
     * Returns a future that completes when the subscription terminates: normally after {@link #close()}, otherwise
     * exceptionally with the listener's exception, {@link BlocksPrunedException}, {@link HistoryMismatchException},
     * {@link LedgerClosedException}, or a storage error. A listener's exception and a history mismatch are also a
     * {@link Health.Cause#NOTICE} until the subscription is closed.
     */
    CompletableFuture<Void> ended();

    /** Cancels the subscription without interrupting a listener call in progress. Idempotent. */
    @Override
    void close();
}
