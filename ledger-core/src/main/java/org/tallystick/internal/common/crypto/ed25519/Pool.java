package org.tallystick.internal.common.crypto.ed25519;

import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Supplier;

/** A bounded object pool for scratch space. Under contention, extra objects are created and discarded after use. Thread-safe. */
public final class Pool<T> {
    private final AtomicReferenceArray<T> idle;
    private final Supplier<T> factory;

    /**
     * @param size the maximum number of idle objects
     * @param factory creates an object
     */
    public Pool(int size, Supplier<T> factory) {
        this.idle = new AtomicReferenceArray<>(size);
        this.factory = factory;
    }

    /** Borrows an object, which the caller owns until it is released. */
    public T acquire() {
        for (int i = 0; i < idle.length(); i++) {
            T item = idle.get(i) == null ? null : idle.getAndSet(i, null);
            if (item != null) {
                return item;
            }
        }
        return factory.get();
    }

    /** Returns an object to the pool. One that is lost to an error is simply recreated. */
    public void release(T item) {
        for (int i = 0; i < idle.length(); i++) {
            if (idle.get(i) == null && idle.compareAndSet(i, null, item)) {
                return;
            }
        }
    }
}
