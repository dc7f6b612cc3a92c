package org.tallystick.gateway.internal.shares;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Runs jobs on another thread, round-robin among payers, and charges them for the time. Implementations are thread-safe. */
public interface JobQueue {
    /** Queues a job, which may block. Never rejects. Cancelling the result dequeues the job. */
    <T> CompletableFuture<T> submit(GatewayPayer payer, Supplier<T> work);
}
