package org.tallystick.internal.runtime;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.tallystick.model.LedgerException;

/** Lets the thread of a service wait for its node. */
public final class ServiceAnswers {
    /** Longer than a call is valid. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private ServiceAnswers() {}

    /** The answer. Throws {@link LedgerException} if it is a failure, or does not come. */
    public static <T> T await(CompletableFuture<T> answer) throws InterruptedException {
        try {
            return answer.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new LedgerException(e.getCause().getMessage(), e.getCause());
        } catch (TimeoutException e) {
            throw new LedgerException("the node has not answered in " + PATIENCE.toSeconds() + " s", e);
        }
    }

    /**
     * As {@code answer.orTimeout(limit).join()}, but without the JDK's shared timer. Its thread never ends, and keeps the class loader
     * of its first caller. An interrupt ends the wait, and stays set.
     */
    public static <T> T join(CompletableFuture<T> answer, Duration limit) {
        try {
            return answer.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw new CompletionException(e.getCause());
        } catch (TimeoutException e) {
            throw new CompletionException(new TimeoutException("no answer in " + limit.toMillis() + " ms"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CompletionException(e);
        }
    }
}
