package org.tallystick.p2p;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A sum of bytes that the ledgers of a port share. A single share may hold all of it. Among several, none holds more than is
 * still free, so that shares which take all they can leave as much as each of them has. For any thread.
 */
final class ByteBudget {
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

    /** The bytes of one holder. */
    final class Share {
        private long held;
        private boolean closed;

        private Share() {}

        /** The most bytes that it may hold now. */
        long allowance() {
            return shares.get() > 1 ? limit - used.get() : limit;
        }

        /** Takes a number of bytes if the allowance has room; returns whether it did. */
        boolean tryTake(long bytes) {
            return tryTake(bytes, allowance());
        }

        /** The same for what matters less: a quarter of the allowance is not for it. */
        boolean tryTakeLeavingReserve(long bytes) {
            long allowance = allowance();
            return tryTake(bytes, allowance - allowance / 4);
        }

        /** Whether a number of bytes could be taken now. */
        synchronized boolean hasRoom(long bytes) {
            return held + bytes <= allowance();
        }

        private synchronized boolean tryTake(long bytes, long upTo) {
            if (closed || held + bytes > upTo) {
                return false;
            }
            force(bytes);
            return true;
        }

        /** Takes a number of bytes regardless of the allowance, for data that has arrived. */
        synchronized void force(long bytes) {
            if (!closed) {
                held += bytes;
                used.addAndGet(bytes);
            }
        }

        void giveBack(long bytes) {
            force(-bytes);
        }

        /** Gives everything back and takes nothing more. Idempotent. */
        synchronized void close() {
            if (!closed) {
                giveBack(held);
                closed = true;
                shares.decrementAndGet();
            }
        }
    }
}
