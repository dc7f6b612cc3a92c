package org.tallystick.internal.query;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.tallystick.spi.runtime.NodeRuntime;

/** Delays for retries, which end when the ledger is closed. */
public record RetryDelays(NodeRuntime runtime, CallbackDispatcher answers) {
    /** Completes with true after a while, or with false when the ledger is closed before. */
    public CompletableFuture<Boolean> after(Duration delay) {
        CompletableFuture<Boolean> pause = new CompletableFuture<>();
        runtime.schedule(delay, () -> pause.complete(true));
        return untilClosed(pause);
    }

    /** The same between two rounds of a periodic task, which takes longer while the ledger is idle. */
    public CompletableFuture<Boolean> afterRoutine(Duration delay) {
        CompletableFuture<Boolean> pause = new CompletableFuture<>();
        runtime.scheduleRoutine(delay, () -> pause.complete(true));
        return untilClosed(pause);
    }

    private CompletableFuture<Boolean> untilClosed(CompletableFuture<Boolean> pause) {
        return answers.give(pause, (answer, reason) -> answer.complete(false));
    }
}
