package org.tallystick.internal.attachment;

import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.CompletableFuture;

/**
 * Slows attachments down while the ledger has other work: each {@link Pace} then allows 10 attachments and 2 MB a second, after a
 * burst of five seconds' worth. Thread-safe.
 */
final class TransferLimiter {

    /** The ledger is busy above this number of other transactions a second. */
    static final int BUSY_ABOVE = 100;

    static final Duration BURST = Duration.ofSeconds(5);
    static final Duration ITEM_COST = Duration.ofMillis(100);
    static final Duration CHUNK_COST = Duration.ofMillis(32);

    private final HolderRuntime runtime;
    private volatile long transactionsBefore;
    private volatile boolean busy;

    TransferLimiter(HolderRuntime runtime) {
        this.runtime = runtime;
    }

    /** To be called each second, with the number of all final transactions so far that registered no attachment. */
    void observe(long otherTransactions) {
        busy = otherTransactions - transactionsBefore > BUSY_ABOVE;
        transactionsBefore = otherTransactions;
    }

    Pace newPace() {
        return new Pace();
    }

    /** The allowance of one peer or organisation. Each method charges for work, and completes when the payer may go on. */
    final class Pace {

        private long paidUntil = runtime.nanoTime() - BURST.toNanos();

        /** A small attachment, or a request that was denied. */
        CompletableFuture<Void> item() {
            return charge(ITEM_COST);
        }

        /** Charges for one chunk after another, so that other work at this pace gets its turns in between. */
        CompletableFuture<Void> chunks(long count) {
            return Steps.inSequence(Collections.nCopies(Math.toIntExact(count), CHUNK_COST), this::charge);
        }

        /** A whole attachment of a size in bytes. */
        CompletableFuture<Void> file(long size) {
            return chunks(size / Chunk.SIZE).thenCompose(paid -> item());
        }

        private synchronized CompletableFuture<Void> charge(Duration cost) {
            if (!busy) {
                return Steps.done();
            }
            long now = runtime.nanoTime();
            paidUntil = Math.max(paidUntil, now - BURST.toNanos()) + cost.toNanos();
            return runtime.delay(Duration.ofNanos(paidUntil - now));
        }
    }
}
