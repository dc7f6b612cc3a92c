package org.tallystick.internal.runtime;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Divides a number of threads among tenants. A tenant gets a further thread only while it holds less than a part of those that are
 * free, so tenants whose tasks never return leave threads for the others. Guarded by the lock of the {@link HostThreads}.
 */
final class ThreadQuota {
    private final int part;
    private final Queue<Lease> waiting = new ArrayDeque<>();
    private int free;
    private volatile boolean exhausted;

    /** @param part a tenant may hold up to one of this many parts of the threads that are free */
    ThreadQuota(int threads, int part) {
        this.free = threads;
        this.part = part;
    }

    /** What one tenant holds of the quota. */
    final class Holding {
        private int held;
        private volatile boolean waits;
        private int waitingLeases;

        /** Whether a thread of this holding should make way after its task. For any thread, without the lock. */
        boolean isWanted() {
            return waits || exhausted;
        }

        /** Takes a thread, if the tenant may have one. */
        boolean tryTake() {
            if ((long) held * part >= free) {
                return false;
            }
            held++;
            free--;
            return true;
        }

        /** Takes a thread for a lease; otherwise the lease waits, and a later {@link #release} returns it. */
        boolean takeOrWait(Lease lease) {
            if (tryTake()) {
                return true;
            }
            waiting.add(lease);
            countWaiting(1);
            exhausted = free == 0;
            return false;
        }

        /** Gives a thread back. Returns the waiting leases that have got a thread now, the oldest first. */
        List<Lease> release() {
            held--;
            free++;
            return waiting.isEmpty() ? List.of() : admitWaiting();
        }

        private void countWaiting(int change) {
            waitingLeases += change;
            waits = waitingLeases > 0;
        }
    }

    /** The use of one thread, from the request until the work returns. */
    static final class Lease {
        final Consumer<Lease> work;
        volatile Holding holding;

        Lease(Holding holding, Consumer<Lease> work) {
            this.holding = holding;
            this.work = work;
        }
    }

    Holding newHolding() {
        return new Holding();
    }

    private List<Lease> admitWaiting() {
        List<Lease> admitted = new ArrayList<>();
        for (Iterator<Lease> leases = waiting.iterator(); free > 0 && leases.hasNext(); ) {
            Lease lease = leases.next();
            if (lease.holding.tryTake()) {
                leases.remove();
                lease.holding.countWaiting(-1);
                admitted.add(lease);
            }
        }
        exhausted = free == 0 && !waiting.isEmpty();
        return admitted;
    }
}
