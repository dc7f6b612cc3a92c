package org.tallystick.internal.node;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.StoreDamage;

/** Tells the application's listeners of damage in the store, one change after another. Safe for use by several threads. */
final class DamageListeners implements Consumer<StoreDamage> {
    private static final Logger LOG = LoggerFactory.getLogger(DamageListeners.class);

    private final List<Consumer<StoreDamage>> listeners;
    private final Executor callbacks;
    private CompletableFuture<Void> told = CompletableFuture.completedFuture(null); // guarded by this

    DamageListeners(List<Consumer<StoreDamage>> listeners, Executor callbacks) {
        this.listeners = listeners;
        this.callbacks = callbacks;
    }

    @Override
    public synchronized void accept(StoreDamage damage) {
        told = told.thenRunAsync(() -> tell(damage), callbacks);
    }

    private void tell(StoreDamage damage) {
        for (Consumer<StoreDamage> listener : listeners) {
            try {
                listener.accept(damage);
            } catch (RuntimeException | Error e) { // what an application's listener throws is no fault of the node
                LOG.error("the store damage listener threw an exception", e);
            }
        }
    }
}
