package org.tallystick.attachments.internal;

import static java.util.concurrent.CompletableFuture.failedFuture;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.model.AccountId;
import org.tallystick.support.internal.FairQueue;

/**
 * Bulkhead for deposits, with a queue and a concurrency limit per responsible organisation, because a deposit waits for that
 * organisation's custodians. Senders are served round-robin within a queue. Thread-safe.
 */
final class DepositQueues {

    static final int MAX_IN_FLIGHT = 4;

    /** Per organisation. A sender gets no more slots than remain free. */
    private static final int MAX_QUEUED = 20_000;

    private static final class Partition {
        final FairQueue<AccountId, IoFutures.AsyncOperation<?>> waiting = new FairQueue<>();
        int inFlight;
    }

    private final Executor threads;
    private final Map<String, Partition> partitions =
            new HashMap<>(); // only those with deposits in flight; guarded by this

    DepositQueues(Executor threads) {
        this.threads = threads;
    }

    /** Queues a deposit. The future fails with {@link LedgerBusyException} if the sender has no queue capacity. */
    synchronized <T> CompletableFuture<T> add(
            String organisation, AccountId sender, IoFutures.AsyncOperation<T> deposit) {
        CompletableFuture<T> outcome = new CompletableFuture<>();
        IoFutures.AsyncOperation<T> reported = () ->
                IoFutures.start(deposit).whenComplete((value, failure) -> IoFutures.settle(outcome, value, failure));
        Partition partition = partitions.computeIfAbsent(organisation, unused -> new Partition());
        if (partition.waiting.size(sender) >= MAX_QUEUED - partition.waiting.size()) {
            return failedFuture(new LedgerBusyException("too many queued attachments for this account"));
        }
        partition.waiting.add(sender, reported);
        if (partition.inFlight < MAX_IN_FLIGHT) {
            partition.inFlight++;
            startNext(organisation, partition);
        }
        return outcome;
    }

    /** Assigns a freed slot to the next queued deposit, if any. */
    private synchronized void startNext(String organisation, Partition partition) {
        IoFutures.AsyncOperation<?> next = partition.waiting.poll();
        if (next != null) {
            threads.execute(
                    () -> IoFutures.start(next).whenComplete((value, failure) -> startNext(organisation, partition)));
            return;
        }
        partition.inFlight--;
        if (partition.inFlight == 0) {
            partitions.remove(organisation);
        }
    }
}
