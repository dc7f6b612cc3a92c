package org.tallystick.internal.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.tallystick.spi.runtime.NodeRuntime;

/** Retry delays that are cancelled when the ledger is closed. */
public record RetryDelays(NodeRuntime runtime, CallbackDispatcher dispatcher) {
    /** Completes with true after the delay, or with false if the ledger is closed first. */
    public CompletableFuture<Boolean> after(Duration delay) {
        CompletableFuture<Boolean> pause = new CompletableFuture<>();
        runtime.schedule(delay, () -> pause.complete(true));
        return untilClosed(pause);
    }

    /** Like {@link #after}, for the interval of a periodic task, which is extended while the ledger is idle. */
    public CompletableFuture<Boolean> afterRoutine(Duration delay) {
        CompletableFuture<Boolean> pause = new CompletableFuture<>();
        runtime.scheduleRoutine(delay, () -> pause.complete(true));
        return untilClosed(pause);
    }

    private CompletableFuture<Boolean> untilClosed(CompletableFuture<Boolean> pause) {
        return dispatcher.wrap(pause, (result, reason) -> result.complete(false));
    }
}
