package org.tallystick.storage.rocksdb;

import java.util.Comparator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Shared write buffer limit for several stores, enforced by flushing the largest.
 *
 * <p>RocksDB's {@code WriteBufferManager} flushes whichever database is writing. Idle ledgers' buffers would then occupy the
 * budget permanently, and busy ledgers would write one file per block. Thread-safe.
 */
final class WriteBufferBudget {
    private final long limit;
    private final Set<Share> shares = ConcurrentHashMap.newKeySet();
    private final AtomicLong total = new AtomicLong();

    /** Creates a budget with a total limit in bytes. */
    WriteBufferBudget(long limit) {
        this.limit = limit;
    }

    /**
     * Adds a store.
     *
     * @param ownLimit the bytes above which the store flushes automatically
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
        private volatile long bufferedBytes; // written while holding this object's lock

        private Share(long ownLimit, Runnable flush) {
            this.ownLimit = ownLimit;
            this.flush = flush;
        }

        /** Counts bytes written to the store's buffers. If the budget is exceeded, flushes the store with the most buffered data. */
        void written(long bytes) {
            add(bytes);
            if (total.get() > limit) {
                shares.stream()
                        .max(Comparator.comparingLong(share -> share.bufferedBytes))
                        .filter(Share::clear)
                        .ifPresent(largest -> largest.flush.run());
            }
        }

        private synchronized void add(long bytes) {
            long added = Math.min(bytes, ownLimit - bufferedBytes);
            bufferedBytes += added;
            total.addAndGet(added);
        }

        /** Returns whether anything was buffered, so that only one of two racing threads flushes. */
        private synchronized boolean clear() {
            long before = bufferedBytes;
            bufferedBytes = 0;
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
