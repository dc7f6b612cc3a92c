package org.tallystick.application.internal;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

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

    private record Retry(ApplicationTask task, Instant failedAt) {
        /** Also true if the clock has been set back. */
        boolean isDueAt(Instant now) {
            return Duration.between(failedAt, now).abs().compareTo(task.nextDelay()) >= 0;
        }
    }

    KeyedTaskScheduler(Function<K, ApplicationTask> taskFactory, Supplier<Instant> clock) {
        this.taskFactory = taskFactory;
        this.clock = clock;
    }

    /** Runs the task of each key whose backoff has elapsed, evicts unlisted keys, and returns whether any task has more work. */
    boolean runRound(List<K> keys) {
        failing.keySet().retainAll(new HashSet<>(keys));
        boolean hasMore = false;
        for (K key : keys) {
            Retry retry = failing.get(key);
            if (retry == null) {
                hasMore |= attempt(key, taskFactory.apply(key));
            } else if (retry.isDueAt(clock.get())) {
                hasMore |= attempt(key, retry.task());
            }
        }
        warnings = describeFailures();
        return hasMore;
    }

    /** Returns, as of the last round, warnings for the five longest-failing tasks and a count of the others. */
    List<String> warnings() {
        return warnings;
    }

    private boolean attempt(K key, ApplicationTask task) {
        boolean hasMore = task.attempt();
        if (task.warning().isPresent()) {
            failing.put(key, new Retry(task, clock.get()));
        } else {
            failing.remove(key);
        }
        return hasMore;
    }

    private List<String> describeFailures() {
        List<String> lines = new ArrayList<>();
        failing.values().stream()
                .limit(MAX_WARNINGS)
                .forEach(retry -> retry.task().warning().ifPresent(lines::add));
        if (failing.size() > MAX_WARNINGS) {
            lines.add("See the log for " + (failing.size() - MAX_WARNINGS) + " more failures of this kind.");
        }
        return List.copyOf(lines);
    }
}
