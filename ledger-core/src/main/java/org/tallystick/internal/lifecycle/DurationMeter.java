package org.tallystick.internal.lifecycle;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.tallystick.api.Metrics;

/** Counts how long a kind of work takes. Safe for use by several threads. */
public final class DurationMeter {
    private final LongSupplier nanoTime;
    private final AtomicLongArray buckets = new AtomicLongArray(Metrics.Durations.BOUNDS.size() + 1);
    private final AtomicLong nanos = new AtomicLong();

    public DurationMeter(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Does the work, and counts it unless it throws. */
    public <T> T time(Supplier<T> work) {
        Runnable end = begin();
        T result = work.get();
        end.run();
        return result;
    }

    /** Begins a measurement, which counts when the result is run. */
    public Runnable begin() {
        long began = nanoTime.getAsLong();
        return () -> {
            long took = nanoTime.getAsLong() - began;
            int found = Collections.binarySearch(Metrics.Durations.BOUNDS, took / 1e9);
            buckets.incrementAndGet(found < 0 ? -found - 1 : found);
            nanos.addAndGet(took);
        };
    }

    /** The histogram so far. */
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
