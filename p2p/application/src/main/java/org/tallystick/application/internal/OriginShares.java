package org.tallystick.application.internal;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.tallystick.gateway.WebApplication.SignedInCaller;

/**
 * Divides some places among the {@linkplain SignedInCaller#origin origins} of callers, however many keys each has. A place cannot be
 * taken back, so room is left in advance: a caller gets one only while the names of its origin hold, on average, fewer than are
 * free. One address thus gets half, and all addresses of one network three quarters. Safe for use by several threads.
 */
final class OriginShares {
    private final Map<String, Integer> held = new HashMap<>(); // guarded by this; only names that hold a place
    private int free; // guarded by this

    OriginShares(int places) {
        this.free = places;
    }

    /** Takes a place, unless the origin has its share. */
    synchronized boolean tryTake(List<String> origin) {
        long sum = origin.stream().mapToLong(name -> held.getOrDefault(name, 0)).sum();
        if (sum >= (long) origin.size() * free) {
            return false;
        }
        origin.forEach(name -> held.merge(name, 1, Integer::sum));
        free--;
        return true;
    }

    /** Does work in a place that the origin has taken, and frees the place. */
    <T> T freeAfter(List<String> origin, Supplier<T> work) {
        try {
            return work.get();
        } finally {
            free(origin);
        }
    }

    /** Whether one of an origin's names holds a place. */
    synchronized boolean holdsAny(List<String> origin) {
        return origin.stream().anyMatch(held::containsKey);
    }

    /** Frees a place that the origin has taken. */
    synchronized void free(List<String> origin) {
        origin.forEach(name -> held.compute(name, (unused, count) -> count == 1 ? null : count - 1));
        free++;
    }
}
