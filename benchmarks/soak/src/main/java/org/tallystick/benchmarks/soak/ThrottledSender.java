package org.tallystick.benchmarks.soak;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.tallystick.api.Ledger;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitResult;
import org.tallystick.model.SignedTransaction;

/**
 * Submits transactions to one node with a limit on the number in flight. Transient rejections are retried with the same
 * sequence number. A permanent failure aborts the sender, because it would block its lane. Not thread-safe.
 */
final class ThrottledSender implements AutoCloseable {
    private static final long RETRY_DELAY_MILLIS = 10;

    private final Ledger ledger;
    private final int maxInFlight;
    private final Semaphore inFlightPermits;
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
    private final AtomicLong failed = new AtomicLong();
    private final AtomicLong retries = new AtomicLong();
    private volatile String abortReason;

    ThrottledSender(Ledger ledger, int maxInFlight) {
        this.ledger = ledger;
        this.maxInFlight = maxInFlight;
        inFlightPermits = new Semaphore(maxInFlight);
    }

    /** Waits for a permit, then submits. */
    void send(SignedTransaction signed) throws InterruptedException {
        acquire(1);
        submit(signed);
    }

    /** Waits until no transactions are in flight. */
    void await() throws InterruptedException {
        acquire(maxInFlight);
        inFlightPermits.release(maxInFlight);
    }

    /** Returns the number of reverted transactions. */
    long failed() {
        return failed.get();
    }

    /** Returns the number of retries. */
    long retries() {
        return retries.get();
    }

    private void acquire(int permits) throws InterruptedException {
        boolean acquired;
        do {
            acquired = inFlightPermits.tryAcquire(permits, 100, TimeUnit.MILLISECONDS);
            if (abortReason != null) {
                throw new IllegalStateException(abortReason);
            }
        } while (!acquired);
    }

    private void submit(SignedTransaction signed) {
        ledger.submitForOutcome(signed).whenComplete((result, error) -> {
            if (result != null
                    && result.refusal().filter(ThrottledSender::isRetryable).isPresent()) {
                retries.incrementAndGet();
                scheduler.schedule(() -> submit(signed), RETRY_DELAY_MILLIS, TimeUnit.MILLISECONDS);
                return;
            }
            if (!(result instanceof SubmitResult.Final ended)) {
                abortReason = "not final: " + (error == null ? result : error);
            } else if (!ended.receipt().succeeded()) {
                failed.incrementAndGet();
            }
            inFlightPermits.release();
        });
    }

    /** Does not retry against a stopped node. */
    private static boolean isRetryable(Rejection rejection) {
        return rejection.isTransient() && rejection.reason() != Rejection.Reason.NOT_RUNNING;
    }

    @Override
    public void close() {
        scheduler.shutdownNow();
    }
}
