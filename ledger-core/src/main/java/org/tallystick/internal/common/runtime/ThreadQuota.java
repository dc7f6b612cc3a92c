package org.tallystick.internal.common.runtime;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import org.tallystick.support.CapacityPool;

/**
 * Bulkhead that divides threads among tenants. A tenant gets another thread only while it holds less than a fraction of the
 * free ones, so tenants whose tasks never return cannot starve the others. Guarded by the lock of the {@link HostThreadPool}.
 */
final class ThreadQuota {
    private final CapacityPool<Allocation> pool;
    private final Queue<Lease> waiting = new ArrayDeque<>();
    private volatile boolean exhausted;

    /** @param divisor a tenant may hold up to the number of free threads divided by this value */
    ThreadQuota(int threads, int divisor) {
        this.pool = CapacityPool.shared(threads, divisor);
    }

    /** One tenant's allocation from the quota. */
    final class Allocation {
        private volatile boolean waits;
        private int waitingLeases;

        /** Returns whether a thread of this allocation should yield after its task. Thread-safe without the lock. */
        boolean shouldYield() {
            return waits || exhausted;
        }

        /** Acquires a thread if the tenant is below its limit. */
        boolean tryAcquire() {
            return pool.tryAcquire(this);
        }

        /** Acquires a thread for a lease, or queues the lease until a later {@link #release} returns it. */
        boolean acquireOrQueue(Lease lease) {
            if (tryAcquire()) {
                return true;
            }
            waiting.add(lease);
            countWaiting(1);
            exhausted = pool.free() == 0;
            return false;
        }

        /** Releases a thread. Returns the queued leases that have now acquired one, oldest first. */
        List<Lease> release() {
            pool.release(this, 1);
            return waiting.isEmpty() ? List.of() : admitWaiting();
        }

        private void countWaiting(int change) {
            waitingLeases += change;
            waits = waitingLeases > 0;
        }
    }

    /** A lease on one thread, from the request until the work completes. */
    static final class Lease {
        final Consumer<Lease> work;
        volatile Allocation allocation;

        Lease(Allocation allocation, Consumer<Lease> work) {
            this.allocation = allocation;
            this.work = work;
        }
    }

    Allocation newAllocation() {
        return new Allocation();
    }

    private List<Lease> admitWaiting() {
        List<Lease> admitted = new ArrayList<>();
        for (Iterator<Lease> leases = waiting.iterator(); pool.free() > 0 && leases.hasNext(); ) {
            Lease lease = leases.next();
            if (lease.allocation.tryAcquire()) {
                leases.remove();
                lease.allocation.countWaiting(-1);
                admitted.add(lease);
            }
        }
        exhausted = pool.free() == 0 && !waiting.isEmpty();
        return admitted;
    }
}
