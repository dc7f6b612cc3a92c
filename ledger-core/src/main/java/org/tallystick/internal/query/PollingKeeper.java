package org.tallystick.internal.query;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.CallResult;
import org.tallystick.api.Keeper;
import org.tallystick.contract.Call;
import org.tallystick.model.SafeText;

/** Periodically queries the due calls and submits them. One round runs at a time, on the callback threads. */
public final class PollingKeeper implements Keeper {
    private static final Logger LOG = LoggerFactory.getLogger(PollingKeeper.class);

    private final Function<Call<?>, CompletableFuture<? extends CallResult<?>>> send;
    private final int maxConcurrent;
    private final long intervalMillis;
    private final Supplier<CompletableFuture<List<Call<?>>>> due;
    private final Consumer<CallResult<?>> report;
    private final RetryDelays retryDelays;
    private final Map<Call<?>, Long> roundsDue = new ConcurrentHashMap<>();
    private volatile boolean closed;

    public PollingKeeper(
            Function<Call<?>, CompletableFuture<? extends CallResult<?>>> send,
            int maxConcurrent,
            Duration every,
            Supplier<CompletableFuture<List<Call<?>>>> due,
            Consumer<CallResult<?>> report,
            RetryDelays retryDelays) {
        if (every.toMillis() < 10) {
            throw new IllegalArgumentException("the keeper interval must be at least 10 ms, not " + every);
        }
        this.send = send;
        this.maxConcurrent = maxConcurrent;
        this.intervalMillis = every.toMillis();
        this.due = due;
        this.report = Objects.requireNonNull(report, "report");
        this.retryDelays = retryDelays;
    }

    public Keeper start() {
        scheduleNextRound();
        return this;
    }

    /** The interval is jittered, so that the keepers of several nodes rarely submit the same call. */
    private void scheduleNextRound() {
        retryDelays
                .afterRoutine(Duration.ofMillis(
                        intervalMillis / 2 + retryDelays.runtime().random().nextLong(intervalMillis)))
                .thenCompose(open -> {
                    if (!open) {
                        close();
                    }
                    return closed
                            ? CompletableFuture.completedFuture(null)
                            : due.get().thenCompose(this::submitAll);
                })
                .whenComplete((done, error) -> {
                    if (error != null) {
                        LOG.warn("a keeper round failed; continuing", SafeText.thrown(error));
                    }
                    if (!closed) {
                        scheduleNextRound();
                    }
                });
    }

    private CompletableFuture<Void> submitAll(List<Call<?>> calls) {
        Set<Call<?>> distinct = new LinkedHashSet<>(calls);
        roundsDue.keySet().retainAll(distinct);
        CompletableFuture<Void> reported = CompletableFuture.completedFuture(null);
        int made = 0;
        for (Call<?> call : distinct) {
            if (made < maxConcurrent && !closed && shouldAttempt(roundsDue.merge(call, 1L, Long::sum))) {
                made++;
                reported = reported.thenAcceptBoth(send.apply(call), (before, result) -> notifyListener(result));
            }
        }
        return reported;
    }

    private boolean shouldAttempt(long round) {
        return Long.bitCount(round) == 1 || round % Math.max(1, 3_600_000 / intervalMillis) == 0;
    }

    private void notifyListener(CallResult<?> result) {
        try {
            report.accept(result);
        } catch (RuntimeException | Error e) { // an application's listener must not fail the node
            LOG.error("the listener of a keeper threw an exception", SafeText.thrown(e));
        }
    }

    @Override
    public void close() {
        closed = true;
    }
}
