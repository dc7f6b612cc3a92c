package org.tallystick.application.internal;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.model.AccountId;
import org.tallystick.support.CapacityPool;

/**
 * Bulkhead for the accounts that the organisation has admitted. Each account gets at most half of the worker slots not used by
 * others. When all are in use, accounts without a slot wait in a FIFO queue, with one request each and without occupying a
 * worker. An account cannot create more accounts, so its address is ignored. Thread-safe.
 */
final class AdmittedBulkhead {

    static final int MAX_WAITING = 256;

    private final CapacityPool<AccountId> slots; // guarded by this
    private final Executor workers;

    // Guarded by this. Empty while a slot is free, so new requests cannot jump the queue.
    private final Map<AccountId, CompletableFuture<Void>> queue = new LinkedHashMap<>();

    AdmittedBulkhead(int slots, Executor workers) {
        this.slots = CapacityPool.shared(slots);
        this.workers = workers;
    }

    /**
     * Runs an account's work on this thread, or on a worker after queueing. The slot is released when the work returns.
     *
     * @throws LedgerBusyException if the account has used its share or is already queued, or the queue is full
     */
    <T> CompletableFuture<T> serve(AccountId account, Supplier<CompletableFuture<T>> work) {
        Supplier<CompletableFuture<T>> seated = () -> {
            try {
                return work.get();
            } finally {
                release(account).ifPresent(this::resume);
            }
        };
        return acquire(account)
                .map(waiter -> waiter.thenCompose(unused -> seated.get()))
                .orElseGet(seated);
    }

    /** Returns empty if a slot was acquired immediately; otherwise a future that completes when one is granted. */
    private synchronized Optional<CompletableFuture<Void>> acquire(AccountId account) {
        if (slots.tryAcquire(account)) {
            return Optional.empty();
        }
        if (slots.heldBy(account) > 0 || queue.containsKey(account) || queue.size() == MAX_WAITING) {
            throw new LedgerBusyException("too many concurrent requests from admitted accounts");
        }
        CompletableFuture<Void> waiter = new CompletableFuture<>();
        queue.put(account, waiter);
        return Optional.of(waiter);
    }

    /** Releases a slot, and returns the future of the queued account that receives it, if any. */
    private synchronized Optional<CompletableFuture<Void>> release(AccountId account) {
        slots.release(account, 1);
        return queue.keySet().stream().findFirst().filter(slots::tryAcquire).map(queue::remove);
    }

    /** The slot is already acquired, so the work must run even if the executor rejects it. */
    private void resume(CompletableFuture<Void> waiter) {
        try {
            workers.execute(() -> waiter.complete(null));
        } catch (RejectedExecutionException full) {
            waiter.complete(null);
        }
    }
}
