package org.tallystick.storage.rocksdb;

import org.tallystick.support.Experimental;

/**
 * The memory, files and threads that a {@link RocksDbStorage} may use. Durability is not configurable: every commit is synced
 * before it returns.
 *
 * @param writeBufferBytes memtable memory for all column families; 4 MiB to 64 MiB. The write-ahead log is kept below about
 *     twice this. The latest commits take up to another 512 KiB on the heap
 * @param blockCacheBytes the cache for blocks, indexes and filters of SST files; 1 MiB to 64 GiB
 * @param maxOpenFiles the maximum number of open SST files; 32 to 65,536
 * @param backgroundJobs concurrent flushes and compactions; 1 to 16. They run on a process-wide RocksDB thread pool, which is
 *     sized to the largest requested value and never stops
 */
@Experimental
public record RocksDbOptions(long writeBufferBytes, long blockCacheBytes, int maxOpenFiles, int backgroundJobs) {
    private static final long MIB = 1L << 20;

    /** Checks the bounds. */
    public RocksDbOptions {
        require("writeBufferBytes", writeBufferBytes, 4 * MIB, 64 * MIB);
        require("blockCacheBytes", blockCacheBytes, MIB, 64L * 1024 * MIB);
        require("maxOpenFiles", maxOpenFiles, 32, 65_536);
        require("backgroundJobs", backgroundJobs, 1, 16);
    }

    /** The defaults, for a node embedded in a service: 16 MiB of write buffers, 32 MiB of cache, 256 files, 2 jobs. */
    public static RocksDbOptions defaults() {
        return new RocksDbOptions(16 * MIB, 32 * MIB, 256, 2);
    }

    /** Returns a copy with another block cache size. */
    public RocksDbOptions withBlockCacheBytes(long bytes) {
        return new RocksDbOptions(writeBufferBytes, bytes, maxOpenFiles, backgroundJobs);
    }

    /** Returns a copy with another write buffer size. */
    public RocksDbOptions withWriteBufferBytes(long bytes) {
        return new RocksDbOptions(bytes, blockCacheBytes, maxOpenFiles, backgroundJobs);
    }

    private static void require(String name, long value, long min, long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(name + " must be from " + min + " to " + max + ", not " + value);
        }
    }
}
