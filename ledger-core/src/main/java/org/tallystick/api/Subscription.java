package org.tallystick.api;

import java.util.concurrent.CompletableFuture;

/** A running subscription. */
public interface Subscription extends AutoCloseable {
    /**
     * Completes when the subscription has ended. That is normally after {@link #close()}, else exceptionally with what the
     * listener threw, {@link BlocksNotKeptException}, {@link HistoryMismatchException},
     * {@link LedgerClosedException}, or the fault of the store.
     */
    CompletableFuture<Void> ended();

    /** Ends it; a call that is under way is not interrupted. Idempotent. */
    @Override
    void close();
}
