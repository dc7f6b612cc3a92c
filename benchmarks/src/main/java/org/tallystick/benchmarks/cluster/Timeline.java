package org.tallystick.benchmarks.cluster;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Samples a counter once per second, from construction for at most two hours. */
final class Timeline {
    private static final int MAX_SECONDS = 7_200;

    private final LongSupplier counter;
    private final long atStart;
    private final List<Long> bySecond = new CopyOnWriteArrayList<>(List.of(0L));
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(body -> {
        Thread thread = new Thread(body, "timeline");
        thread.setDaemon(true);
        return thread;
    });

    Timeline(LongSupplier counter) {
        this.counter = counter;
        atStart = counter.getAsLong();
        var unused = timer.scheduleAtFixedRate(this::sample, 1, 1, TimeUnit.SECONDS);
    }

    private void sample() {
        if (bySecond.size() <= MAX_SECONDS) {
            bySecond.add(counter.getAsLong() - atStart);
        }
    }

    /** Stops sampling and returns the cumulative increase at each second, ending with the current value. */
    List<Long> stop() {
        timer.shutdownNow();
        sample();
        return List.copyOf(bySecond);
    }
}
