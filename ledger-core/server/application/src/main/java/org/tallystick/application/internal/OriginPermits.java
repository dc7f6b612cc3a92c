package org.tallystick.application.internal;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.tallystick.gateway.WebApplication.SignedInCaller;

/**
 * Shares permits fairly among caller {@linkplain SignedInCaller#origin origins}, regardless of how many keys each has. Permits
 * cannot be preempted, so headroom is left: a caller gets one only while the levels of its origin hold, on average, fewer
 * permits than are free. One address thus gets half, and one network three quarters. Thread-safe.
 */
final class OriginPermits {
    private final Map<String, Integer> held = new HashMap<>(); // guarded by this; only origin levels that hold a permit
    private int free; // guarded by this

    OriginPermits(int permits) {
        this.free = permits;
    }

    /** Acquires a permit, unless the origin has reached its fair share. */
    synchronized boolean tryAcquire(List<String> origin) {
        long sum = origin.stream().mapToLong(name -> held.getOrDefault(name, 0)).sum();
        if (sum >= (long) origin.size() * free) {
            return false;
        }
        origin.forEach(name -> held.merge(name, 1, Integer::sum));
        free--;
        return true;
    }

    /** Runs the work under an already acquired permit, and then releases it. */
    <T> T runAndRelease(List<String> origin, Supplier<T> work) {
        try {
            return work.get();
        } finally {
            release(origin);
        }
    }

    /** Whether any level of an origin holds a permit. */
    synchronized boolean holdsAny(List<String> origin) {
        return origin.stream().anyMatch(held::containsKey);
    }

    /** Releases a permit of the origin. */
    synchronized void release(List<String> origin) {
        origin.forEach(name -> held.compute(name, (unused, count) -> count == 1 ? null : count - 1));
        free++;
    }
}
