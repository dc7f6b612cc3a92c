package org.tallystick.internal.common.runtime;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.tallystick.model.LedgerException;

/** Blocking waits, with timeouts, on a node's futures from service threads. */
public final class ServiceFutures {
    /** Longer than a call's validity period. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private ServiceFutures() {}

    /** Waits for the result. Throws {@link LedgerException} on failure or timeout. */
    public static <T> T await(CompletableFuture<T> future) throws InterruptedException {
        try {
            return future.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new LedgerException(e.getCause().getMessage(), e.getCause());
        } catch (TimeoutException e) {
            throw new LedgerException("the node has not responded in " + TIMEOUT.toSeconds() + " s", e);
        }
    }

    /**
     * Like {@code future.orTimeout(limit).join()}, but avoids the JDK's shared timer, whose thread never terminates and retains
     * its first caller's class loader. An interrupt ends the wait, and the flag stays set.
     */
    public static <T> T join(CompletableFuture<T> future, Duration limit) {
        try {
            return future.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw new CompletionException(e.getCause());
        } catch (TimeoutException e) {
            throw new CompletionException(new TimeoutException("no response in " + limit.toMillis() + " ms"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CompletionException(e);
        }
    }
}
