package org.tallystick.spring;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;

/** Reports blocked listeners as node health findings. Thread-safe. */
final class ListenerWarnings implements LedgerService {
    /** Longer than a pool's connection timeout, which produces a more specific error. */
    private static final Duration SLOW_STEP_THRESHOLD = Duration.ofMinutes(1);

    private final Map<String, String> problems = new ConcurrentHashMap<>();
    private final Map<String, Long> stepStartNanos = new ConcurrentHashMap<>();
    private final LongSupplier nanoTime;

    ListenerWarnings() {
        this(System::nanoTime);
    }

    ListenerWarnings(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Runs a step that depends on application code or its database, and times it to detect hangs. */
    <T> T watch(String listener, Supplier<T> step) {
        long startNanos = nanoTime.getAsLong();
        stepStartNanos.put(listener, startNanos);
        try {
            return step.get();
        } finally {
            stepStartNanos.remove(listener, startNanos);
        }
    }

    void report(String listener, String problem) {
        problems.put(listener, problem);
    }

    void clear(String listener) {
        problems.remove(listener);
    }

    /** Returns the problems, keyed by listener name. */
    Map<String, String> byListener() {
        Map<String, String> all = new TreeMap<>(problems);
        long now = nanoTime.getAsLong();
        stepStartNanos.forEach((listener, startNanos) -> {
            if (now - startNanos > SLOW_STEP_THRESHOLD.toNanos()) {
                all.put(listener, "blocked in its method, its database or a database lock for over a minute");
            }
        });
        return all;
    }

    @Override
    public List<String> warnings() {
        return byListener().entrySet().stream()
                .map(problem -> "The listener " + problem.getKey() + " waits: " + problem.getValue() + ".")
                .toList();
    }

    @Override
    public void start(Ledger ledger) {}

    @Override
    public void close() {}
}
