package org.tallystick.benchmarks.cluster;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Notes once a second how far a counter has risen, from its construction on and for at most two hours. */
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
        var unused = timer.scheduleAtFixedRate(this::note, 1, 1, TimeUnit.SECONDS);
    }

    private void note() {
        if (bySecond.size() <= MAX_SECONDS) {
            bySecond.add(counter.getAsLong() - atStart);
        }
    }

    /** Stops, and returns the rise after 0, 1, 2 and more seconds. The last value is that of this moment. */
    List<Long> end() {
        timer.shutdownNow();
        note();
        return List.copyOf(bySecond);
    }
}
