package org.tallystick.storage.rocksdb;

import java.util.Properties;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.DataBlockIndexType;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.WALRecoveryMode;
import org.tallystick.spi.storage.ColumnFamily;

/** RocksDB options tuned for an embedded node. */
final class RocksDbTuning {
    private static final long MIB = 1L << 20;
    private static final double BLOOM_BITS_PER_KEY = 10;
    private static final int FILES_TO_MERGE = 16;

    /** Fixed, so that a newer RocksDB on the class path does not change the format of the store. */
    private static final int TABLE_FORMAT = 7;

    /**
     * By default the release of a snapshot makes RocksDB rewrite the bottommost files. So a read rewrites old blocks, and one
     * corrupt block among them stops all writes, also those of its repair. This delay, the longest possible, leaves the files to
     * ordinary compactions. A shorter one does not hold for files that were written at opening, whose age is unknown.
     */
    private static final long NEVER_SECONDS = 0xFFFF_FFFFL;

    private final RocksDbOptions options;
    private final boolean isForPruning;
    private final Natives natives;
    private final Cache cache;
    private final BloomFilter bloom;
    private final ColumnFamilyOptions parsed; // the options that have no setter; parsing takes longer than copying

    /** @param isForPruning whether to write as little as possible, because the disk may be full */
    RocksDbTuning(RocksDbOptions options, boolean isForPruning, Cache cache, Natives natives) {
        this.options =
                isForPruning ? options.withWriteBufferBytes(64 * MIB) : options; // so that recovery needs no flush
        this.isForPruning = isForPruning;
        this.natives = natives;
        this.cache = cache;
        this.bloom = natives.own(new BloomFilter(BLOOM_BITS_PER_KEY));
        Properties withoutSetter = new Properties();
        withoutSetter.setProperty("bottommost_file_compaction_delay", Long.toString(NEVER_SECONDS));
        // Rows arrive sorted, so each insertion into a write buffer searches from the previous one.
        withoutSetter.setProperty("memtable_insert_with_hint_prefix_extractor", "rocksdb.FixedPrefix.0");
        // Otherwise the blocks of files that compaction has deleted stay cached, and fill the cache of even the
        // smallest store.
        withoutSetter.setProperty("uncache_aggressiveness", "300");
        this.parsed = natives.own(ColumnFamilyOptions.getColumnFamilyOptionsFromProps(withoutSetter));
    }

    DBOptions database() {
        return natives.own(new DBOptions())
                .setCreateIfMissing(true)
                .setParanoidChecks(true)
                .setAvoidFlushDuringRecovery(isForPruning)
                .setAllowFAllocate(!isForPruning)
                // Replay the WAL up to a torn tail, which was never reported durable. Earlier corruption also ends the
                // replay, which DurabilityMark reveals; the node then fetches the missing blocks from its peers.
                .setWalRecoveryMode(WALRecoveryMode.PointInTimeRecovery)
                // Recycling a WAL file avoids a size change, and thus a metadata write, on each sync.
                .setRecycleLogFileNum(RECYCLED_LOGS)
                .setMaxTotalWalSize(2 * options.writeBufferBytes())
                .setDbWriteBufferSize(options.writeBufferBytes())
                .setMaxBackgroundJobs(options.backgroundJobs())
                .setMaxOpenFiles(options.maxOpenFiles())
                .setMaxFileOpeningThreads(2)
                .setMaxManifestFileSize(8 * MIB)
                .setManifestPreallocationSize(64 << 10)
                // No periodic tasks: an idle node writes nothing.
                .setStatsDumpPeriodSec(0)
                .setStatsPersistPeriodSec(0)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setMaxLogFileSize(MIB)
                .setKeepLogFileNum(2);
    }

    /** The number of write-ahead logs retained for recycling. */
    private static final int RECYCLED_LOGS = 1;

    ColumnFamilyOptions column(ColumnFamily column) {
        BlockBasedTableConfig table = new BlockBasedTableConfig()
                .setFormatVersion(TABLE_FORMAT)
                .setBlockCache(cache)
                .setBlockSize(isReadAtRandom(column) ? 4 << 10 : 8 << 10)
                // An unpartitioned index or filter takes hundreds of kilobytes, and one cache miss reads all of it.
                .setIndexType(isKeyedByHash(column) ? IndexType.kTwoLevelIndexSearch : IndexType.kBinarySearch)
                .setPartitionFilters(isKeyedByHash(column))
                .setCacheIndexAndFilterBlocks(true)
                .setCacheIndexAndFilterBlocksWithHighPriority(true)
                .setPinL0FilterAndIndexBlocksInCache(true);
        if (isReadAtRandom(column)) {
            table.setDataBlockIndexType(DataBlockIndexType.kDataBlockBinaryAndHash);
        }
        if (hasMostlyMisses(column)) {
            table.setFilterPolicy(bloom);
        }
        ColumnFamilyOptions family = plain().setTableFormatConfig(table)
                .setCompressionType(
                        isIncompressible(column) ? CompressionType.NO_COMPRESSION : CompressionType.LZ4_COMPRESSION);
        if (column == ColumnFamily.STATE) {
            // The last level has most of the keys, and its filters would fill the cache. A key that is not found is
            // usually
            // written next, which reads the same block for the key's trie bucket.
            family.setOptimizeFiltersForHits(true);
        }
        if (column == ColumnFamily.TRANSACTIONS || column == ColumnFamily.KEY_INDEX) {
            // Keys are random, so each compaction overlaps the entire next level. These columns are rarely read,
            // so more level-0 files can accumulate.
            family.setLevel0FileNumCompactionTrigger(FILES_TO_MERGE)
                    .setLevel0SlowdownWritesTrigger(2 * FILES_TO_MERGE)
                    .setLevel0StopWritesTrigger(3 * FILES_TO_MERGE);
        }
        return family;
    }

    /** For column families that this module knows nothing about. */
    ColumnFamilyOptions plain() {
        return natives.own(new ColumnFamilyOptions(parsed))
                .setWriteBufferSize(options.writeBufferBytes() / 2)
                .setMaxWriteBufferNumber(2)
                .setDisableAutoCompactions(isForPruning)
                .setArenaBlockSize(256 << 10)
                .setMaxBytesForLevelBase(64 * MIB)
                .setTargetFileSizeBase(16 * MIB);
    }

    /** Returns whether a column has frequent random point reads. */
    private static boolean isReadAtRandom(ColumnFamily column) {
        return switch (column) {
            case STATE -> true;
            case META,
                    HEADERS,
                    BODIES,
                    CERTIFICATES,
                    RECEIPTS,
                    TRANSACTIONS,
                    BLOCK_HASHES,
                    EVIDENCE,
                    HISTORY,
                    LARGE_VALUES,
                    BUCKETS,
                    SNAPSHOT,
                    OLD_STATE,
                    CHANGES,
                    KEY_WRITES,
                    KEY_INDEX -> false;
        };
    }

    /** Returns whether a column's keys start with a hash, so that reads and writes spread over all of its files. */
    private static boolean isKeyedByHash(ColumnFamily column) {
        return switch (column) {
            case STATE, LARGE_VALUES, TRANSACTIONS, BLOCK_HASHES, OLD_STATE, KEY_INDEX -> true;
            case META,
                    HEADERS,
                    BODIES,
                    CERTIFICATES,
                    RECEIPTS,
                    EVIDENCE,
                    HISTORY,
                    BUCKETS,
                    SNAPSHOT,
                    CHANGES,
                    KEY_WRITES -> false;
        };
    }

    /** Returns whether most lookups in a column are misses. */
    private static boolean hasMostlyMisses(ColumnFamily column) {
        return switch (column) {
            case TRANSACTIONS, BLOCK_HASHES, STATE, LARGE_VALUES, EVIDENCE -> true;
            case META,
                    HEADERS,
                    BODIES,
                    CERTIFICATES,
                    RECEIPTS,
                    HISTORY,
                    BUCKETS,
                    SNAPSHOT,
                    OLD_STATE,
                    CHANGES,
                    KEY_WRITES,
                    KEY_INDEX -> false;
        };
    }

    /** Returns whether a column contains mostly hashes, which do not compress. */
    private static boolean isIncompressible(ColumnFamily column) {
        return switch (column) {
            case TRANSACTIONS, BLOCK_HASHES, HISTORY, BUCKETS, KEY_INDEX -> true;
            case META,
                    HEADERS,
                    BODIES,
                    CERTIFICATES,
                    RECEIPTS,
                    STATE,
                    LARGE_VALUES,
                    EVIDENCE,
                    SNAPSHOT,
                    OLD_STATE,
                    CHANGES,
                    KEY_WRITES -> false;
        };
    }
}
