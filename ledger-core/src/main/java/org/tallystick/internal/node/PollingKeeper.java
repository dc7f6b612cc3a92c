package org.tallystick.internal.node;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.tallystick.api.CallOutcome;
import org.tallystick.contract.Call;
import org.tallystick.internal.common.runtime.Completion;
import org.tallystick.model.SafeText;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.BackgroundTask;
import org.tallystick.support.Backoff;
import org.tallystick.support.RetryPolicy;
import org.tallystick.support.TaskWarnings;

/**
 * Periodically queries the due calls and submits them. One round runs at a time, on the callback threads. A call that stays due
 * is retried with exponential backoff of up to one hour.
 */
public final class PollingKeeper implements AutoCloseable {
    /** A round fails while the node restarts, so this many consecutive failures are not reported. */
    private static final int TOLERATED_FAILURES = 2;

    private final Function<Call<?>, CompletableFuture<? extends CallOutcome<?>>> send;
    private final int maxConcurrent;
    private final long intervalMillis;
    private final Supplier<CompletableFuture<List<Call<?>>>> due;
    private final Consumer<CallOutcome<?>> report;
    private final RandomGenerator random;
    private final BackgroundTask task;
    private final Map<Call<?>, Long> roundsDue = new ConcurrentHashMap<>();
    private volatile boolean closed;

    /** The timers and callback threads of a node, and the collector of its health findings. */
    public record Environment(NodeRuntime runtime, Executor callbacks, TaskWarnings warnings) {}

    private PollingKeeper(
            Function<Call<?>, CompletableFuture<? extends CallOutcome<?>>> send,
            int maxConcurrent,
            Duration every,
            Supplier<CompletableFuture<List<Call<?>>>> due,
            Consumer<CallOutcome<?>> report,
            Environment environment) {
        if (every.toMillis() < 10) {
            throw new IllegalArgumentException("the keeper interval must be at least 10 ms, not " + every);
        }
        this.send = send;
        this.maxConcurrent = maxConcurrent;
        this.intervalMillis = every.toMillis();
        this.due = due;
        this.report = Objects.requireNonNull(report, "report");
        this.random = environment.runtime().random();
        RetryPolicy policy = RetryPolicy.of(Backoff.fixed(every), "submits a keeper's due calls")
                .withTolerance(failure -> TOLERATED_FAILURES)
                .withSanitizer(SafeText::thrown);
        this.task = BackgroundTask.builder(
                        policy,
                        environment.runtime()::scheduleRoutine,
                        Completion.forBackgroundTasks(environment.callbacks()))
                .reportTo(environment.warnings())
                .buildAsync(this::round);
    }

    /** Starts a keeper, which runs until it or the ledger is closed. */
    public static PollingKeeper start(
            Function<Call<?>, CompletableFuture<? extends CallOutcome<?>>> send,
            int maxConcurrent,
            Duration every,
            Supplier<CompletableFuture<List<Call<?>>>> due,
            Consumer<CallOutcome<?>> report,
            Environment environment) {
        PollingKeeper keeper = new PollingKeeper(send, maxConcurrent, every, due, report, environment);
        keeper.task.start(keeper.nextDelay());
        return keeper;
    }

    /** The interval is jittered, so that the keepers of several nodes rarely submit the same call. */
    private Duration nextDelay() {
        return Duration.ofMillis(intervalMillis / 2 + random.nextLong(intervalMillis));
    }

    private CompletableFuture<Duration> round() {
        return due.get().thenCompose(this::submitAll).thenApply(submitted -> nextDelay());
    }

    private CompletableFuture<Void> submitAll(List<Call<?>> calls) {
        Set<Call<?>> distinct = new LinkedHashSet<>(calls);
        roundsDue.keySet().retainAll(distinct);
        CompletableFuture<Void> reported = CompletableFuture.completedFuture(null);
        int made = 0;
        for (Call<?> call : distinct) {
            if (made < maxConcurrent && !closed && shouldAttempt(roundsDue.merge(call, 1L, Long::sum))) {
                made++;
                reported = reported.thenAcceptBoth(send.apply(call), (before, result) -> report.accept(result));
            }
        }
        return reported;
    }

    private boolean shouldAttempt(long round) {
        return Long.bitCount(round) == 1 || round % Math.max(1, 3_600_000 / intervalMillis) == 0;
    }

    @Override
    public void close() {
        closed = true;
        task.close();
    }
}
