package org.tallystick.internal.node;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.StoreDamage;

/** Notifies the application's listeners of store corruption, one change at a time. Thread-safe. */
final class CorruptionListeners implements Consumer<StoreDamage> {
    private static final Logger LOG = LoggerFactory.getLogger(CorruptionListeners.class);

    private final List<Consumer<StoreDamage>> listeners;
    private final Executor callbacks;
    private CompletableFuture<Void> lastNotification = CompletableFuture.completedFuture(null); // guarded by this

    CorruptionListeners(List<Consumer<StoreDamage>> listeners, Executor callbacks) {
        this.listeners = listeners;
        this.callbacks = callbacks;
    }

    @Override
    public synchronized void accept(StoreDamage damage) {
        lastNotification = lastNotification.thenRunAsync(() -> notifyListeners(damage), callbacks);
    }

    private void notifyListeners(StoreDamage damage) {
        for (Consumer<StoreDamage> listener : listeners) {
            try {
                listener.accept(damage);
            } catch (RuntimeException | Error e) { // an application's listener must not fail the node
                LOG.error("the store corruption listener threw an exception", e);
            }
        }
    }
}
