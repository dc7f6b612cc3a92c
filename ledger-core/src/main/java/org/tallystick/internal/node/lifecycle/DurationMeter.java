package org.tallystick.internal.node.lifecycle;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.tallystick.api.Metrics;

/** Latency histogram for one kind of operation. Thread-safe. */
public final class DurationMeter {
    private record Histogram(List<Long> counts, double seconds) implements Metrics.Durations {}

    private static final int SMOOTHING = 8;
    private static final double[] BOUND_SECONDS =
            Metrics.Durations.BOUNDS.stream().mapToDouble(Double::doubleValue).toArray();

    private final LongSupplier nanoTime;
    private final AtomicLong recentNanos = new AtomicLong();
    private final AtomicLongArray buckets = new AtomicLongArray(Metrics.Durations.BOUNDS.size() + 1);
    private final AtomicLong nanos = new AtomicLong();

    public DurationMeter(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Runs the work, and records its duration unless it throws. */
    public <T> T time(Supplier<T> work) {
        long startedAt = nanoTime.getAsLong();
        T result = work.get();
        record(startedAt);
        return result;
    }

    /** Starts a measurement. Running the returned callback records it. */
    public Runnable start() {
        long startedAt = nanoTime.getAsLong();
        return () -> record(startedAt);
    }

    private void record(long startedAt) {
        long took = nanoTime.getAsLong() - startedAt;
        int bucket = 0;
        while (bucket < BOUND_SECONDS.length && BOUND_SECONDS[bucket] < took / 1e9) {
            bucket++;
        }
        buckets.incrementAndGet(bucket);
        nanos.addAndGet(took);
        long recent = recentNanos.get();
        recentNanos.lazySet(recent + (took - recent) / SMOOTHING); // a concurrent sample may be lost
    }

    /** Returns an exponential moving average of about the last eight durations. */
    public long recentNanos() {
        return recentNanos.get();
    }

    /** Returns a snapshot of the histogram. */
    public Metrics.Durations read() {
        List<Long> counts = new ArrayList<>();
        long sum = 0;
        for (int i = 0; i < buckets.length(); i++) {
            sum += buckets.get(i);
            counts.add(sum);
        }
        return new Histogram(List.copyOf(counts), nanos.get() / 1e9);
    }
}
