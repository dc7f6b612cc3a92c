package org.tallystick.internal.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.support.Backoff;
import org.tallystick.support.ThrottledLogger;
import org.tallystick.support.internal.Throwables;

/** A read that is repeated through an outage; see {@link org.tallystick.api.LedgerClient#untilServed}. One attempt runs at a time. */
public final class RetriedRead<T> {
    private static final ThrottledLogger LOG = ThrottledLogger.of(RetriedRead.class);
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(50), Duration.ofSeconds(5));

    private final CompletableFuture<T> result = new CompletableFuture<>();
    private final Supplier<CompletableFuture<T>> read;
    private final Predicate<Throwable> isOutage;
    private final RetryDelays delays;

    private RetriedRead(Supplier<CompletableFuture<T>> read, Predicate<Throwable> isOutage, RetryDelays delays) {
        this.read = read;
        this.isOutage = isOutage;
        this.delays = delays;
    }

    /** Starts the first attempt. Cancelling the result prevents further ones. */
    public static <T> CompletableFuture<T> start(
            Supplier<CompletableFuture<T>> read, Predicate<Throwable> isOutage, RetryDelays delays) {
        RetriedRead<T> retried = new RetriedRead<>(read, isOutage, delays);
        retried.attempt(1);
        return retried.result;
    }

    private void attempt(int number) {
        if (!result.isDone()) {
            CompletableFuture.completedFuture(read)
                    .thenCompose(Supplier::get)
                    .thenApply(result::complete)
                    .exceptionally(failure -> onFailure(Throwables.unwrap(failure), number));
        }
    }

    private boolean onFailure(Throwable cause, int number) {
        if (!isOutage.test(cause)) {
            return result.completeExceptionally(cause);
        } else if (number == 1) {
            LOG.warn("a read has failed, and is repeated until it is served: {}", cause.getMessage());
        }
        delays.after(BACKOFF.jitteredDelay(number, delays.runtime().random()))
                .thenAccept(isOpen -> {
                    if (!isOpen) {
                        throw new LedgerClosedException();
                    }
                    attempt(number + 1);
                })
                .exceptionally(failure -> {
                    result.completeExceptionally(Throwables.unwrap(failure));
                    return null;
                });
        return false;
    }
}
