package org.tallystick.p2p;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A memory budget shared fairly by the ledgers of a port. A single share may use all of it. With several, none may hold more
 * than remains free, so greedy shares leave as much as each of them has. Thread-safe; concurrent acquisitions may together
 * exceed the allowance by their own size.
 */
final class ByteBudget {
    /** Marks a closed share: so far below zero that late calls cannot bring it near. */
    private static final long CLOSED = Long.MIN_VALUE / 2;

    private final long limit;
    private final AtomicLong used = new AtomicLong();
    private final AtomicInteger shares = new AtomicInteger();

    ByteBudget(long limit) {
        this.limit = limit;
    }

    /** Creates a share, which its owner must close. */
    Share share() {
        shares.incrementAndGet();
        return new Share();
    }

    private static boolean isOpen(long held) {
        return held > CLOSED / 2;
    }

    /** One owner's part of the budget. */
    final class Share {
        private final AtomicLong held = new AtomicLong();

        private Share() {}

        /** The maximum number of bytes that it may hold now. */
        long allowance() {
            return shares.get() > 1 ? limit - used.get() : limit;
        }

        /** Acquires bytes if they fit the allowance; returns whether it did. */
        boolean tryAcquire(long bytes) {
            return hasCapacity(bytes) && add(bytes);
        }

        /** Acquires bytes for low-priority data, leaving the reserve. */
        boolean tryAcquireLeavingReserve(long bytes) {
            return hasCapacityLeavingReserve(bytes) && add(bytes);
        }

        /** Acquires bytes, leaving half of the reserve. */
        boolean tryAcquireLeavingHalfReserve(long bytes) {
            return hasCapacityLeaving(8, bytes) && add(bytes);
        }

        /** Whether a number of bytes could be acquired now. */
        boolean hasCapacity(long bytes) {
            return held.get() + bytes <= allowance();
        }

        /** Whether the bytes fit without the last quarter of the allowance, and of the entire budget. */
        boolean hasCapacityLeavingReserve(long bytes) {
            return hasCapacityLeaving(4, bytes);
        }

        private boolean hasCapacityLeaving(int parts, long bytes) {
            long allowance = allowance();
            return held.get() + bytes <= allowance - allowance / parts && used.get() + bytes <= limit - limit / parts;
        }

        /** Acquires bytes regardless of the allowance, for data that has already arrived. */
        void forceAcquire(long bytes) {
            add(bytes);
        }

        void release(long bytes) {
            add(-bytes);
        }

        private boolean add(long bytes) {
            boolean open = isOpen(held.addAndGet(bytes));
            if (open) {
                used.addAndGet(bytes);
            }
            return open;
        }

        /** Releases all bytes and rejects further acquisitions. Idempotent. */
        void close() {
            long last = held.getAndSet(CLOSED);
            if (isOpen(last)) {
                used.addAndGet(-last);
                shares.decrementAndGet();
            }
        }
    }
}
