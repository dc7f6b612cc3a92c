package org.tallystick.internal.node.mempool;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.tallystick.api.SubmitResult;

/**
 * Estimates the latency from submission to finality of a transaction that meets no queue, as the median of the latest samples.
 *
 * <ul>
 *   <li>One transaction is measured at a time, so a stall yields a single sample. No single sample decides the median.
 *   <li>A sample that starts under load counts only if it is below the estimate. Otherwise the estimate would grow with the queue
 *       that it limits. So a slower network is noticed once the load is light.
 * </ul>
 *
 * <p>Thread-safe.
 */
final class BaseLatency {
    private static final int SAMPLES = 9;

    private final LongSupplier nanoTime;
    private final AtomicBoolean isMeasuring = new AtomicBoolean();
    private final Deque<Long> samples = new ArrayDeque<>(); // guarded by this; oldest first
    private volatile long medianNanos;

    BaseLatency(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Returns the estimate; 0 before the first sample. */
    long nanos() {
        return medianNanos;
    }

    /** Measures the time until a transaction is final, unless another one is being measured. */
    void sample(CompletableFuture<SubmitResult> outcome, BooleanSupplier isUnderLoad) {
        if (!isMeasuring.compareAndSet(false, true)) {
            return;
        }
        boolean mayHaveQueued = isUnderLoad.getAsBoolean();
        long start = nanoTime.getAsLong();
        var unused = outcome.whenComplete((result, failure) -> {
            if (result instanceof SubmitResult.Final) {
                add(nanoTime.getAsLong() - start, mayHaveQueued);
            }
            isMeasuring.set(false);
        });
    }

    private synchronized void add(long nanos, boolean mayHaveQueued) {
        if (mayHaveQueued && !samples.isEmpty() && nanos >= medianNanos) {
            return;
        }
        if (samples.size() == SAMPLES) {
            samples.removeFirst();
        }
        samples.addLast(nanos);
        medianNanos = samples.stream().sorted().toList().get((samples.size() - 1) / 2);
    }
}
