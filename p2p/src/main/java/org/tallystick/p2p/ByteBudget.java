package org.tallystick.p2p;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A sum of bytes that the ledgers of a port share. A single share may hold all of it. Among several, none holds more than is
 * still free, so that shares which take all they can leave as much as each of them has. For any thread; threads
 * that take at the same moment may together exceed the allowance by what they take.
 */
final class ByteBudget {
    /** What a closed share holds: so far below zero that no late call brings it near. */
    private static final long CLOSED = Long.MIN_VALUE / 2;

    private final long limit;
    private final AtomicLong used = new AtomicLong();
    private final AtomicInteger shares = new AtomicInteger();

    ByteBudget(long limit) {
        this.limit = limit;
    }

    /** A new share, which its holder closes. */
    Share share() {
        shares.incrementAndGet();
        return new Share();
    }

    private static boolean isOpen(long held) {
        return held > CLOSED / 2;
    }

    /** The bytes of one holder. */
    final class Share {
        private final AtomicLong held = new AtomicLong();

        private Share() {}

        /** The most bytes that it may hold now. */
        long allowance() {
            return shares.get() > 1 ? limit - used.get() : limit;
        }

        /** Takes a number of bytes if the allowance has room; returns whether it did. */
        boolean tryTake(long bytes) {
            return hasRoom(bytes) && add(bytes);
        }

        /** The same for what matters less. */
        boolean tryTakeLeavingReserve(long bytes) {
            return hasRoomLeavingReserve(bytes) && add(bytes);
        }

        /** The same, leaving only half of the reserve. */
        boolean tryTakeLeavingHalfReserve(long bytes) {
            return hasRoomLeaving(8, bytes) && add(bytes);
        }

        /** Whether a number of bytes could be taken now. */
        boolean hasRoom(long bytes) {
            return held.get() + bytes <= allowance();
        }

        /** The same without the last quarter of the allowance, and of the whole budget. */
        boolean hasRoomLeavingReserve(long bytes) {
            return hasRoomLeaving(4, bytes);
        }

        private boolean hasRoomLeaving(int parts, long bytes) {
            long allowance = allowance();
            return held.get() + bytes <= allowance - allowance / parts && used.get() + bytes <= limit - limit / parts;
        }

        /** Takes a number of bytes regardless of the allowance, for data that has arrived. */
        void force(long bytes) {
            add(bytes);
        }

        void giveBack(long bytes) {
            add(-bytes);
        }

        private boolean add(long bytes) {
            boolean open = isOpen(held.addAndGet(bytes));
            if (open) {
                used.addAndGet(bytes);
            }
            return open;
        }

        /** Gives everything back and takes nothing more. Idempotent. */
        void close() {
            long last = held.getAndSet(CLOSED);
            if (isOpen(last)) {
                used.addAndGet(-last);
                shares.decrementAndGet();
            }
        }
    }
}
