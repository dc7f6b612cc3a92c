package org.tallystick.api;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The reads of one subscription, which outlast any outage, but not the subscription. Thread-safe. */
final class SubscriptionReads {
    private final LedgerClient ledger;
    private final Set<CompletableFuture<?>> pending = ConcurrentHashMap.newKeySet();
    private volatile boolean isCancelled;

    SubscriptionReads(LedgerClient ledger) {
        this.ledger = ledger;
    }

    <T> CompletableFuture<T> untilServed(Supplier<CompletableFuture<T>> read) {
        CompletableFuture<T> result = ledger.untilServed(read);
        pending.add(result);
        if (isCancelled) {
            result.cancel(false);
        }
        return result.whenComplete((value, failure) -> pending.remove(result));
    }

    /** Cancels the pending reads, and all later ones, once the subscription has ended. */
    void cancelAfter(CompletableFuture<?> ended) {
        var unused = ended.whenComplete((value, failure) -> {
            isCancelled = true;
            pending.forEach(read -> read.cancel(false));
        });
    }
}
