package org.tallystick.gateway.internal.shares;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Runs work on another thread, in turns among the payers, and charges them for its time. Implementations are thread-safe. */
public interface JobQueue {
    /** Queues work, which may block. It never refuses any. Cancelling the result takes the work out of the queue. */
    <T> CompletableFuture<T> submit(GatewayPayer payer, Supplier<T> work);
}
