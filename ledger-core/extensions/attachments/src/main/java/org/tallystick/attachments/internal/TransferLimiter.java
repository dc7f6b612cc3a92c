package org.tallystick.attachments.internal;

import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.CompletableFuture;
import org.tallystick.support.internal.RateLimit;
import org.tallystick.support.internal.RateLimiter;

/**
 * Rate limiter for attachments while the ledger is busy. Each {@link Throttle} then allows 10 attachments and 2 MB per second,
 * with a five-second burst. Thread-safe.
 */
final class TransferLimiter {

    /** The ledger is busy above this number of other transactions per second. */
    static final int BUSY_THRESHOLD_TPS = 100;

    static final Duration BURST = Duration.ofSeconds(5);
    static final Duration ITEM_COST = Duration.ofMillis(100);
    static final Duration CHUNK_COST = Duration.ofMillis(32);

    /** A token is a nanosecond of cost. */
    private static final RateLimit COST_LIMIT =
            RateLimit.of(1, Duration.ofNanos(1)).withBurst(BURST.toNanos());

    private final CustodianRuntime runtime;
    private volatile long transactionsBefore;
    private volatile boolean busy;

    TransferLimiter(CustodianRuntime runtime) {
        this.runtime = runtime;
    }

    /** Call once per second with the cumulative count of finalised transactions that did not register an attachment. */
    void observe(long otherTransactions) {
        busy = otherTransactions - transactionsBefore > BUSY_THRESHOLD_TPS;
        transactionsBefore = otherTransactions;
    }

    Throttle newThrottle() {
        return new Throttle();
    }

    /** Token bucket of one peer or organisation. Each method charges for work and completes when the payer may proceed. */
    final class Throttle {

        private final RateLimiter rateLimiter = new RateLimiter(COST_LIMIT); // guarded by this

        /** Throttles a small attachment or a denied request. */
        CompletableFuture<Void> item() {
            return charge(ITEM_COST);
        }

        /** Charges chunk by chunk, so that other work on this throttle can interleave. */
        CompletableFuture<Void> chunks(long count) {
            return IoFutures.inSequence(Collections.nCopies(Math.toIntExact(count), CHUNK_COST), this::charge);
        }

        /** Throttles a complete attachment of the given size in bytes. */
        CompletableFuture<Void> file(long size) {
            return chunks(size / Chunk.SIZE).thenCompose(paid -> item());
        }

        private synchronized CompletableFuture<Void> charge(Duration cost) {
            if (!busy) {
                return IoFutures.done();
            }
            return runtime.delay(Duration.ofNanos(rateLimiter.acquire(cost.toNanos(), runtime.nanoTime())));
        }
    }
}
