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

/** Asks what is due, makes these calls, and pauses. One round runs at a time, on the threads for the application's code. */
public final class PollingKeeper implements Keeper {
    private static final Logger LOG = LoggerFactory.getLogger(PollingKeeper.class);

    private final Function<Call<?>, CompletableFuture<? extends CallResult<?>>> send;
    private final int maxAtOnce;
    private final long everyMillis;
    private final Supplier<CompletableFuture<List<Call<?>>>> due;
    private final Consumer<CallResult<?>> report;
    private final RetryDelays pauses;
    private final Map<Call<?>, Long> roundsDue = new ConcurrentHashMap<>();
    private volatile boolean closed;

    public PollingKeeper(
            Function<Call<?>, CompletableFuture<? extends CallResult<?>>> send,
            int maxAtOnce,
            Duration every,
            Supplier<CompletableFuture<List<Call<?>>>> due,
            Consumer<CallResult<?>> report,
            RetryDelays pauses) {
        if (every.toMillis() < 10) {
            throw new IllegalArgumentException("a keeper pauses for at least 10 ms, not " + every);
        }
        this.send = send;
        this.maxAtOnce = maxAtOnce;
        this.everyMillis = every.toMillis();
        this.due = due;
        this.report = Objects.requireNonNull(report, "report");
        this.pauses = pauses;
    }

    public Keeper start() {
        pause();
        return this;
    }

    /** Of random length, so that the keepers of several nodes seldom make the same call. */
    private void pause() {
        pauses.afterRoutine(Duration.ofMillis(
                        everyMillis / 2 + pauses.runtime().random().nextLong(everyMillis)))
                .thenCompose(open -> {
                    if (!open) {
                        close();
                    }
                    return closed
                            ? CompletableFuture.completedFuture(null)
                            : due.get().thenCompose(this::make);
                })
                .whenComplete((done, fault) -> {
                    if (fault != null) {
                        LOG.warn("a round of a keeper failed; it goes on", SafeText.thrown(fault));
                    }
                    if (!closed) {
                        pause();
                    }
                });
    }

    private CompletableFuture<Void> make(List<Call<?>> calls) {
        Set<Call<?>> distinct = new LinkedHashSet<>(calls);
        roundsDue.keySet().retainAll(distinct);
        CompletableFuture<Void> reported = CompletableFuture.completedFuture(null);
        int made = 0;
        for (Call<?> call : distinct) {
            if (made < maxAtOnce && !closed && hasTurn(roundsDue.merge(call, 1L, Long::sum))) {
                made++;
                reported = reported.thenAcceptBoth(send.apply(call), (before, result) -> tell(result));
            }
        }
        return reported;
    }

    private boolean hasTurn(long round) {
        return Long.bitCount(round) == 1 || round % Math.max(1, 3_600_000 / everyMillis) == 0;
    }

    private void tell(CallResult<?> result) {
        try {
            report.accept(result);
        } catch (RuntimeException | Error e) { // what an application's listener throws is no fault of the node
            LOG.error("the listener of a keeper threw an exception", SafeText.thrown(e));
        }
    }

    @Override
    public void close() {
        closed = true;
    }
}
