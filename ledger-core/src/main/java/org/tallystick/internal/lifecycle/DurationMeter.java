package org.tallystick.internal.lifecycle;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.tallystick.api.Metrics;

/** Latency histogram for one kind of operation. Thread-safe. */
public final class DurationMeter {
    private final LongSupplier nanoTime;
    private final AtomicLongArray buckets = new AtomicLongArray(Metrics.Durations.BOUNDS.size() + 1);
    private final AtomicLong nanos = new AtomicLong();

    public DurationMeter(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Runs the work, and records its duration unless it throws. */
    public <T> T time(Supplier<T> work) {
        Runnable end = start();
        T result = work.get();
        end.run();
        return result;
    }

    /** Starts a measurement. Running the returned callback records it. */
    public Runnable start() {
        long startedAt = nanoTime.getAsLong();
        return () -> {
            long took = nanoTime.getAsLong() - startedAt;
            int found = Collections.binarySearch(Metrics.Durations.BOUNDS, took / 1e9);
            buckets.incrementAndGet(found < 0 ? -found - 1 : found);
            nanos.addAndGet(took);
        };
    }

    /** Returns a snapshot of the histogram. */
    public Metrics.Durations read() {
        List<Long> counts = new ArrayList<>();
        long sum = 0;
        for (int i = 0; i < buckets.length(); i++) {
            sum += buckets.get(i);
            counts.add(sum);
        }
        return new Metrics.Durations(List.copyOf(counts), nanos.get() / 1e9);
    }
}
