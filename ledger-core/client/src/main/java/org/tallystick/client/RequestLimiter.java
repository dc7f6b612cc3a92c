package org.tallystick.client;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.tallystick.api.LedgerBusyException;

/** Bounds the requests in flight, and so the connections. Further requests wait in a bounded FIFO queue. Thread-safe. */
final class RequestLimiter {
    static final int MAX_WAITING = 20_000;

    private final int maxInFlight;
    private final Executor executor;
    private final Deque<Runnable> waiting = new ArrayDeque<>(); // guarded by this
    private int free; // guarded by this

    RequestLimiter(int maxInFlight, Executor executor) {
        this.maxInFlight = maxInFlight;
        this.free = maxInFlight;
        this.executor = executor;
    }

    /**
     * Starts a request on the executor when it is its turn.
     *
     * @param result ends the turn; fails with {@link LedgerBusyException} if the queue is full
     */
    void run(Runnable start, CompletableFuture<?> result) {
        Runnable turn = () -> {
            result.whenComplete((value, failure) -> next());
            start.run();
        };
        synchronized (this) {
            if (free > 0) {
                free--;
                executor.execute(turn);
                return;
            } else if (waiting.size() < MAX_WAITING) {
                waiting.add(turn);
                return;
            }
        }
        result.completeExceptionally(full());
    }

    synchronized int inFlight() {
        return maxInFlight - free;
    }

    static LedgerBusyException full() {
        return new LedgerBusyException(MAX_WAITING + " requests of this client are queued");
    }

    private synchronized void next() {
        if (waiting.isEmpty()) {
            free++;
        } else {
            executor.execute(waiting.remove());
        }
    }
}
