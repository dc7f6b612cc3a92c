package org.tallystick.internal.attachment;

import static java.util.concurrent.CompletableFuture.failedFuture;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.model.AccountId;

/**
 * Deposits that wait, in one queue for each responsible organisation. A deposit waits for that organisation's holders, so each queue
 * has its own limit of deposits under way. Within a queue the senders take turns. Thread-safe.
 */
final class DepositQueues {

    static final int MAX_UNDER_WAY = 4;

    private static final int MAX_WAITING = 20_000;

    private static final class Lane {
        final RoundRobinQueue<AccountId, Steps.FirstStep<?>> waiting = new RoundRobinQueue<>(MAX_WAITING);
        int underWay;
    }

    private final Executor threads;
    private final Map<String, Lane> lanes = new HashMap<>(); // those with deposits under way; guarded by this

    DepositQueues(Executor threads) {
        this.threads = threads;
    }

    /** Queues a deposit. The future has its outcome, or fails with {@link LedgerBusyException} if the sender has no room. */
    synchronized <T> CompletableFuture<T> add(String organisation, AccountId sender, Steps.FirstStep<T> deposit) {
        CompletableFuture<T> outcome = new CompletableFuture<>();
        Steps.FirstStep<T> reported =
                () -> Steps.start(deposit).whenComplete((value, failure) -> Steps.settle(outcome, value, failure));
        Lane lane = lanes.computeIfAbsent(organisation, unused -> new Lane());
        if (!lane.waiting.offer(sender, reported)) {
            return failedFuture(new LedgerBusyException("too many attachments of this account wait"));
        }
        if (lane.underWay < MAX_UNDER_WAY) {
            lane.underWay++;
            beginNext(organisation, lane);
        }
        return outcome;
    }

    /** Gives a place that has become free to the next deposit, if one waits. */
    private synchronized void beginNext(String organisation, Lane lane) {
        Optional<Steps.FirstStep<?>> next = lane.waiting.poll();
        if (next.isPresent()) {
            threads.execute(
                    () -> Steps.start(next.get()).whenComplete((value, failure) -> beginNext(organisation, lane)));
            return;
        }
        lane.underWay--;
        if (lane.underWay == 0) {
            lanes.remove(organisation);
        }
    }
}
