package org.tallystick.examples.municipality.demo.story;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Records latencies and computes percentiles. Thread-safe. */
final class Timings {
    private final List<Long> nanos = new ArrayList<>();

    <T> T of(Supplier<T> work) {
        long startTime = System.nanoTime();
        T result = work.get();
        add(Duration.ofNanos(System.nanoTime() - startTime));
        return result;
    }

    synchronized void add(Duration taken) {
        nanos.add(taken.toNanos());
    }

    /** Returns the nearest-rank percentile in milliseconds, to two decimal places. */
    synchronized double percentile(int percent) {
        List<Long> sorted = nanos.stream().sorted().toList();
        int rank = (sorted.size() * percent + 99) / 100;
        return Math.round(sorted.get(rank - 1) / 1e4) / 100.0;
    }

    /** Returns the standard percentiles and the maximum, in whole milliseconds. */
    Map<String, Long> summary() {
        Map<String, Long> millis = new LinkedHashMap<>();
        for (int percent : List.of(50, 95, 99)) {
            millis.put("p" + percent, Math.round(percentile(percent)));
        }
        millis.put("max", Math.round(percentile(100)));
        return millis;
    }
}
