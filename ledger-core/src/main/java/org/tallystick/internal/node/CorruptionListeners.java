package org.tallystick.internal.node;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.tallystick.api.StoreCorruption;
import org.tallystick.internal.common.runtime.Completion;
import org.tallystick.support.ThrottledLogger;

/** Notifies the application's listeners of store corruption, one change at a time. Thread-safe. */
final class CorruptionListeners implements Consumer<StoreCorruption> {
    private static final ThrottledLogger LOG = ThrottledLogger.of(CorruptionListeners.class);

    private final List<Consumer<StoreCorruption>> listeners;
    private final Executor callbacks;
    private CompletableFuture<Void> lastNotification = CompletableFuture.completedFuture(null); // guarded by this

    CorruptionListeners(List<Consumer<StoreCorruption>> listeners, Executor callbacks) {
        this.listeners = listeners;
        this.callbacks = Completion.forBackgroundTasks(callbacks);
    }

    @Override
    public synchronized void accept(StoreCorruption corruption) {
        lastNotification = lastNotification.thenRunAsync(() -> notifyListeners(corruption), callbacks);
    }

    private void notifyListeners(StoreCorruption corruption) {
        for (Consumer<StoreCorruption> listener : listeners) {
            try {
                listener.accept(corruption);
            } catch (RuntimeException | Error e) { // an application's listener must not fail the node
                LOG.error("the store corruption listener threw an exception", e);
            }
        }
    }
}
