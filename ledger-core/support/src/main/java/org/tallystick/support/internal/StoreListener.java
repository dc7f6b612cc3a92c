package org.tallystick.support.internal;

import java.util.function.Consumer;

/**
 * A listener that ignores all events but those of one log or store. A node, or the gateway of a remote client, omits the others. That is
 * only an optimisation: the delegate must still filter.
 *
 * @param name of the log or store
 * @param keyPrefix empty for all keys, and for a log
 */
public record StoreListener<T>(String name, String keyPrefix, Consumer<T> delegate) implements Consumer<T> {
    @Override
    public void accept(T event) {
        delegate.accept(event);
    }
}
