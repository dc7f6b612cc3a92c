package org.tallystick.application.internal;

import java.util.List;
import java.util.function.Supplier;
import org.tallystick.gateway.WebApplication.SignedInCaller;
import org.tallystick.support.CapacityPool;

/**
 * Shares permits fairly among caller {@linkplain SignedInCaller#origin origins}, regardless of how many keys each has. Permits
 * cannot be preempted, so headroom is left: a caller gets one only while the levels of its origin hold, on average, fewer
 * permits than are free. One address thus gets half, and one network three quarters. Thread-safe.
 */
final class OriginPermits {
    private final CapacityPool<String> pool; // guarded by this

    OriginPermits(int permits) {
        this.pool = CapacityPool.shared(permits);
    }

    /** Acquires a permit, unless the origin has reached its fair share. */
    synchronized boolean tryAcquire(List<String> origin) {
        return pool.tryAcquireForPath(origin);
    }

    /** Runs the work under an already acquired permit, and then releases it. */
    <T> T runAndRelease(List<String> origin, Supplier<T> work) {
        try {
            return work.get();
        } finally {
            release(origin);
        }
    }

    private synchronized void release(List<String> origin) {
        pool.releaseForPath(origin, 1);
    }
}
