package org.tallystick.application.internal;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.tallystick.model.LedgerException;
import org.tallystick.support.FailureTracker;
import org.tallystick.support.WallClockDelay;

/**
 * Runs one task per key, round-robin on a single thread. A failing task has its own backoff and warning, so it neither delays
 * nor hides the others. Only {@link #warnings()} is thread-safe.
 *
 * @param <K> the key type
 */
final class KeyedTaskScheduler<K> {
    private static final int MAX_WARNINGS = 5;

    private final Function<K, ApplicationTask> taskFactory;
    private final Supplier<Instant> clock;
    private final Map<K, Retry> failing = new LinkedHashMap<>();
    private volatile List<String> warnings = List.of();

    private record Retry(FailureTracker failures, WallClockDelay delay) {}

    KeyedTaskScheduler(Function<K, ApplicationTask> taskFactory, Supplier<Instant> clock) {
        this.taskFactory = taskFactory;
        this.clock = clock;
    }

    /** Runs the task of each key whose backoff has elapsed, evicts unlisted keys, and returns whether any task has more work. */
    boolean runRound(List<K> keys) {
        failing.keySet().retainAll(new HashSet<>(keys));
        boolean hasMore = false;
        try {
            for (K key : keys) {
                Retry retry = failing.get(key);
                if (retry == null || retry.delay().hasElapsed(clock.get())) {
                    hasMore |= attempt(key);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LedgerException("interrupted", e);
        }
        warnings = describeFailures();
        return hasMore;
    }

    /** Returns, as of the last round, warnings for the five longest-failing tasks and a count of the others. */
    List<String> warnings() {
        return warnings;
    }

    private boolean attempt(K key) throws InterruptedException {
        ApplicationTask task = taskFactory.apply(key);
        FailureTracker failures =
                failing.containsKey(key) ? failing.get(key).failures() : new FailureTracker(task.retryPolicy());
        boolean hasMore = failures.attempt(task::run).orElse(false);
        if (failures.isFailing()) {
            failing.put(key, new Retry(failures, new WallClockDelay(clock.get(), failures.retryDelay())));
        } else {
            failing.remove(key);
        }
        return hasMore;
    }

    private List<String> describeFailures() {
        List<String> lines = new ArrayList<>();
        failing.values().stream()
                .limit(MAX_WARNINGS)
                .forEach(retry -> retry.failures().warning().ifPresent(lines::add));
        if (failing.size() > MAX_WARNINGS) {
            lines.add("See the log for " + (failing.size() - MAX_WARNINGS) + " more failures of this kind.");
        }
        return List.copyOf(lines);
    }
}
