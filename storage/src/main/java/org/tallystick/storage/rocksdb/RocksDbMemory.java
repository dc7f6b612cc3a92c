package org.tallystick.storage.rocksdb;

import java.util.Objects;
import java.util.concurrent.Semaphore;
import org.rocksdb.Cache;
import org.rocksdb.LRUCache;
import org.tallystick.support.Experimental;

/**
 * An off-heap memory budget shared by the stores of many ledgers; see {@link RocksDbStorage#sharing}.
 *
 * <p>Half is a shared block cache. The other half is for write buffers: when their total exceeds it, the largest store flushes.
 * Each open store needs about 1.2 MB in addition to the budget, and up to 0.1 MB of heap for its latest commits.
 *
 * <p>The memory is allocated when the first store opens, and freed when the last one closes. Thread-safe.
 */
@Experimental
public final class RocksDbMemory {
    private static final long MIN_BYTES = 16L << 20;
    private static final long MAX_BYTES = 1L << 40;
    private static final int DEFAULT_SHARDS = -1;

    /** Up to this share of the cache, data blocks are evicted before indexes and filters, which many more reads need. */
    private static final double INDEX_SHARE = 0.75;

    private final long cacheBytes;
    private final WriteBufferBudget writeBuffers;
    private final boolean shared;
    private final Semaphore compactionPermit = new Semaphore(1);
    private Cache cache; // guarded by this; null while there are no users
    private int users; // guarded by this

    private RocksDbMemory(long cacheBytes, long writeBufferBytes, boolean shared) {
        this.shared = shared;
        this.cacheBytes = cacheBytes;
        this.writeBuffers = new WriteBufferBudget(writeBufferBytes);
    }

    /**
     * Creates a budget that no store uses yet.
     *
     * @param bytes from 16 MiB to 1 TiB
     */
    public static RocksDbMemory of(long bytes) {
        if (bytes < MIN_BYTES || bytes > MAX_BYTES) {
            throw new IllegalArgumentException(
                    "the memory of the stores must be from " + MIN_BYTES + " to " + MAX_BYTES + " bytes, not " + bytes);
        }
        return new RocksDbMemory(bytes / 2, bytes / 2, true);
    }

    /** Creates a budget for a single store. RocksDB itself limits the write buffers of a single store. */
    static RocksDbMemory ofOneStore(long cacheBytes) {
        return new RocksDbMemory(cacheBytes, Long.MAX_VALUE, false);
    }

    boolean isShared() {
        return shared;
    }

    /** Lets one store at a time compact deleted data, since they share RocksDB's threads and usually a disk. */
    Semaphore compactionPermit() {
        return compactionPermit;
    }

    WriteBufferBudget writeBuffers() {
        return writeBuffers;
    }

    /** Acquires the block cache for a database being opened; call {@link #release} when the database is closed. */
    synchronized Cache acquire() {
        if (users == 0) {
            cache = new LRUCache(cacheBytes, DEFAULT_SHARDS, /* strictCapacityLimit= */ false, INDEX_SHARE);
        }
        users++;
        return Objects.requireNonNull(cache);
    }

    synchronized void release() {
        users--;
        if (users == 0) {
            cache.close();
            cache = null;
            BackgroundThreads.renew(); // not earlier: it delays the flushes of the other stores
        }
    }
}
