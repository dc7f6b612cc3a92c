package org.tallystick.internal.node;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.Health;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.internal.query.RetryDelays;
import org.tallystick.model.LedgerException;
import org.tallystick.model.SafeText;
import org.tallystick.spi.runtime.NodeRuntime;

/** Watches the health of a node for the application, until the runtime is closed. */
record HealthWatch(NodeRuntime runtime, Executor callbacks, RetryDelays pauses, Supplier<Health> health) {
    private static final Logger LOG = LoggerFactory.getLogger(HealthWatch.class);
    private static final Duration PACE = Duration.ofMillis(250);

    /** Notifies a listener of changes, one after another. It may block. */
    void tell(Consumer<Health> listener) {
        callbacks.execute(() -> look(listener, null));
    }

    private void look(Consumer<Health> listener, Health told) {
        Health now = told;
        try {
            now = health.get();
            if (!now.equals(told)) {
                listener.accept(now);
            }
        } catch (RuntimeException | Error e) { // what an application's listener throws is no fault of the node
            LOG.error("the health listener threw an exception", SafeText.thrown(e));
        }
        Health seen = now;
        runtime.scheduleRoutine(PACE, () -> callbacks.execute(() -> look(listener, seen)));
    }

    /** See {@code Ledger.ready}; each caller gets a future of its own. */
    CompletableFuture<Void> ready() {
        CompletableFuture<Void> ready = new CompletableFuture<>();
        settle(ready);
        return ready;
    }

    private void settle(CompletableFuture<Void> ready) {
        Health now = health.get();
        if (now.isRunning()) {
            ready.complete(null);
        } else if (now instanceof Health.Failed failed) {
            ready.completeExceptionally(new LedgerException(failed.failure().suggestion()));
        } else if (now instanceof Health.Closed) {
            ready.completeExceptionally(new LedgerClosedException());
        } else if (!ready.isDone()) { // else the caller has cancelled it
            pauses.afterRoutine(PACE).thenRun(() -> settle(ready));
        }
    }
}
