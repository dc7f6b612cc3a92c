package org.tallystick.storage.rocksdb;

import java.util.Comparator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Bounds the write buffers of several stores together, by flushing the largest.
 *
 * <p>RocksDB's own {@code WriteBufferManager} flushes the database that happens to write. The buffers of ledgers that have become
 * idle would then fill the budget for good, and the busy ones would write a file for each block. Safe for use by several threads.
 */
final class WriteBufferBudget {
    private final long limit;
    private final Set<Share> shares = ConcurrentHashMap.newKeySet();
    private final AtomicLong total = new AtomicLong();

    /** With the bytes that all buffers may have together. */
    WriteBufferBudget(long limit) {
        this.limit = limit;
    }

    /**
     * Adds a store.
     *
     * @param ownLimit the bytes above which the store flushes by itself
     * @param flush starts to write all its buffers to disk; called on the thread of any store, and must neither wait nor throw
     */
    Share join(long ownLimit, Runnable flush) {
        Share share = new Share(ownLimit, flush);
        shares.add(share);
        return share;
    }

    /** An upper estimate of the bytes in all buffers that are not being flushed. */
    long total() {
        return total.get();
    }

    /** The buffers of one store. */
    final class Share implements AutoCloseable {
        private final long ownLimit;
        private final Runnable flush;
        private volatile long held; // written under the lock of this

        private Share(long ownLimit, Runnable flush) {
            this.ownLimit = ownLimit;
            this.flush = flush;
        }

        /** Counts bytes that the store has put into its buffers. Above the budget, flushes the store that holds the most. */
        void written(long bytes) {
            add(bytes);
            if (total.get() > limit) {
                shares.stream()
                        .max(Comparator.comparingLong(share -> share.held))
                        .filter(Share::clear)
                        .ifPresent(largest -> largest.flush.run());
            }
        }

        private synchronized void add(long bytes) {
            long added = Math.min(bytes, ownLimit - held);
            held += added;
            total.addAndGet(added);
        }

        /** Returns whether anything was held, so that of two threads only one flushes. */
        private synchronized boolean clear() {
            long before = held;
            held = 0;
            total.addAndGet(-before);
            return before > 0;
        }

        @Override
        public void close() {
            shares.remove(this);
            clear();
        }
    }
}
