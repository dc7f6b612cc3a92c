package org.tallystick.support;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A bulkhead: accounts for the units of a resource, such as slots, threads or bytes, that each owner holds. It never blocks and
 * never takes units back. Not thread-safe.
 *
 * <p>In a {@linkplain #shared(long) shared} pool, an owner gets another unit only while it holds fewer than are free. A greedy
 * owner thus gets half of the pool, the next one half of the rest, and a new owner is rejected only if the pool is full. Callers
 * with another policy decide from {@link #heldBy} and {@link #free}, and then call {@link #acquire}.
 *
 * <p>Owners that are free to create, such as addresses, are identified by a <i>path</i> instead: their groups from the widest to
 * the narrowest, then the owner. Units count once in the total and once for each element, and a path holds the mean of its
 * elements. More owners in one group then gain little. A path is not empty, and its elements are distinct.
 *
 * <p>Memory is proportional to the peak number of owners that hold units. A negative amount causes an
 * {@link IllegalArgumentException}.
 *
 * @param <K> the owner; {@link Comparable} if a client can choose it, to resist hash flooding
 */
@Experimental
public final class CapacityPool<K> {
    /** Counters at zero are kept until there are about this many, so that recurring owners cause no allocation. */
    static final int RETAINED_COUNTERS = 64;

    private static final class OwnerCounter {
        long held;
    }

    private final long capacity;
    private final int divisor;
    private final long maxPerOwner;
    private final Map<K, OwnerCounter> counters = new LinkedHashMap<>(); // iterates in time proportional to its size
    private long used;
    private int owners;

    private CapacityPool(long capacity, int divisor, long maxPerOwner) {
        this.capacity = requireAmount(capacity);
        this.divisor = divisor;
        this.maxPerOwner = requireAmount(maxPerOwner);
    }

    /** Creates a pool in which an owner gets a unit while it holds fewer than are free. */
    public static <K> CapacityPool<K> shared(long capacity) {
        return shared(capacity, 1);
    }

    /**
     * Creates a pool in which an owner gets a unit while it holds fewer than the free units divided by {@code divisor}. With a
     * divisor of 4, a greedy owner gets a fifth.
     *
     * @throws IllegalArgumentException if the divisor is not positive
     */
    public static <K> CapacityPool<K> shared(long capacity, int divisor) {
        if (divisor <= 0) {
            throw new IllegalArgumentException("the divisor must be positive, not " + divisor);
        }
        return new CapacityPool<>(capacity, divisor, Long.MAX_VALUE);
    }

    /** Creates a pool with a fixed limit for each owner, and none for the total. The caller bounds the number of owners. */
    public static <K> CapacityPool<K> perOwner(long maxPerOwner) {
        return new CapacityPool<>(Long.MAX_VALUE, 1, maxPerOwner);
    }

    /** Returns whether an owner may acquire another unit. */
    public boolean hasCapacityFor(K owner) {
        return allowsMoreThan((double) heldBy(owner));
    }

    /** Acquires one unit if the owner {@linkplain #hasCapacityFor may}, and returns whether it did. */
    public boolean tryAcquire(K owner) {
        OwnerCounter counter = counters.get(owner);
        if (!allowsMoreThan((double) unitsOf(counter))) {
            return false;
        }
        add(counter == null ? newCounter(owner) : counter, 1);
        used++;
        return true;
    }

    /** Acquires units regardless of the owner's share and of the capacity. */
    public void acquire(K owner, long amount) {
        used += requireAmount(amount);
        add(counterOf(owner), amount);
    }

    /**
     * Releases units.
     *
     * @throws IllegalStateException if the owner holds fewer; nothing is released
     */
    public void release(K owner, long amount) {
        OwnerCounter counter = counterOf(owner);
        requireHeld(counter.held, amount);
        add(counter, -amount);
        used -= amount;
    }

    /** Returns the units that an owner, or an element of a path, holds. */
    public long heldBy(K owner) {
        return unitsOf(counters.get(owner));
    }

    /** Like {@link #tryAcquire}, for a path. */
    public boolean tryAcquireForPath(List<K> path) {
        boolean hasCapacity = allowsMoreThan(heldByPath(path));
        if (hasCapacity) {
            acquireForPath(path, 1);
        }
        return hasCapacity;
    }

    /** Like {@link #acquire}, for a path. */
    public void acquireForPath(List<K> path, long amount) {
        used += requireAmount(amount);
        for (K element : path) {
            add(counterOf(element), amount);
        }
    }

    /** Like {@link #release}, for a path. */
    public void releaseForPath(List<K> path, long amount) {
        for (K element : path) {
            requireHeld(heldBy(element), amount);
        }
        for (K element : path) {
            add(counterOf(element), -amount);
        }
        used -= amount;
    }

    /** Returns the mean of the units that the elements of a path hold. */
    public double heldByPath(List<K> path) {
        long sum = 0;
        for (K element : path) {
            sum += heldBy(element);
        }
        return (double) sum / path.size();
    }

    /** Releases all units. A pool that is cleared at fixed times is a fixed-window rate limiter. */
    public void clear() {
        counters.clear();
        used = 0;
        owners = 0;
    }

    /** Returns the size of the pool in units; {@link Long#MAX_VALUE} if only its owners are limited. */
    public long capacity() {
        return capacity;
    }

    /** Returns the units that all owners hold together. */
    public long used() {
        return used;
    }

    /** Returns the units that no owner holds; negative if {@link #acquire} has exceeded the capacity. */
    public long free() {
        return capacity - used;
    }

    /** Returns the number of owners, and elements of paths, that hold units. */
    public int owners() {
        return owners;
    }

    /** Returns the number of counters in memory. */
    int size() {
        return counters.size();
    }

    private boolean allowsMoreThan(double held) {
        return held < (double) maxPerOwner && held * divisor < (double) free();
    }

    private static long unitsOf(OwnerCounter counterOrNull) {
        return counterOrNull == null ? 0 : counterOrNull.held;
    }

    private void add(OwnerCounter counter, long change) {
        owners += Long.signum(counter.held + change) - Long.signum(counter.held);
        counter.held += change;
    }

    private OwnerCounter counterOf(K owner) {
        OwnerCounter counter = counters.get(owner);
        return counter == null ? newCounter(owner) : counter;
    }

    /** A sweep removes at least half of the counters, so the cost per new owner is constant on average. */
    private OwnerCounter newCounter(K owner) {
        if (counters.size() >= 2 * owners + RETAINED_COUNTERS) {
            counters.values().removeIf(counter -> counter.held == 0);
        }
        OwnerCounter counter = new OwnerCounter();
        counters.put(owner, counter);
        return counter;
    }

    private static void requireHeld(long held, long released) {
        if (requireAmount(released) > held) {
            throw new IllegalStateException("cannot release " + released + " units of an owner that holds " + held);
        }
    }

    private static long requireAmount(long amount) {
        if (amount < 0) {
            throw new IllegalArgumentException("the number of units must not be negative, but is " + amount);
        }
        return amount;
    }
}
