package org.tallystick.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.PerfContext;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;

class RocksDbTuningTest {
    private static final int ROWS = 200;
    private static final int ROW_BYTES = 10_000;
    private static final int MANY_ROWS = 600_000;
    private static final int READS = 2_000;
    private static final String CACHE_USAGE = "rocksdb.block-cache-usage";

    @TempDir
    Path directory;

    @Test
    void theBlocksOfPrunedFilesLeaveTheCache() throws RocksDBException {
        Format format = new Format(Format.LAYOUT, 1, Hash.ZERO);
        try (Database database =
                Database.open(directory, RocksDbOptions.defaults(), RocksDbMemory.of(64 << 20), format, false)) {
            RocksDB rocks = database.rocks();
            ColumnFamilyHandle bodies = database.column(ColumnFamily.BODIES);
            for (int row = 0; row < ROWS; row++) {
                rocks.put(bodies, key(row), new byte[ROW_BYTES]);
            }
            rocks.compactRange(bodies);
            for (int row = 0; row < ROWS; row++) {
                rocks.get(bodies, key(row));
                rocks.delete(bodies, key(row));
            }
            assertThat(rocks.getLongProperty(bodies, CACHE_USAGE)).isGreaterThan(ROWS * ROW_BYTES);

            rocks.compactRange(bodies);

            await().untilAsserted(() ->
                    assertThat(rocks.getLongProperty(bodies, CACHE_USAGE)).isLessThan(ROWS * ROW_BYTES / 10));
        }
    }

    @Test
    @Tag("slow")
    void aCacheMissReadsOnlyASmallPartOfAnIndexOrFilter() throws RocksDBException {
        try (Database database = withSmallestCache()) {
            fill(database, ColumnFamily.TRANSACTIONS);

            PerfContext work = readAtRandom(database, ColumnFamily.TRANSACTIONS);

            assertThat(work.getBlockReadByte() / READS).isLessThan(20 << 10);
        }
    }

    @Test
    @Tag("slow")
    void theIndexOfALargeStateStaysCached() throws RocksDBException {
        try (Database database = withSmallestCache()) {
            fill(database, ColumnFamily.STATE);
            readAtRandom(database, ColumnFamily.STATE);

            PerfContext work = readAtRandom(database, ColumnFamily.STATE);

            assertThat(work.getIndexBlockReadCount() + work.getFilterBlockReadCount())
                    .isLessThan(READS / 20);
        }
    }

    private Database withSmallestCache() {
        Format format = new Format(Format.LAYOUT, 1, Hash.ZERO);
        return Database.open(directory, RocksDbOptions.defaults(), RocksDbMemory.ofOneStore(1 << 20), format, false);
    }

    /** Writes so many rows to the last level that their filter is larger than a shard of the cache. */
    private static void fill(Database database, ColumnFamily column) throws RocksDBException {
        try (WriteOptions unsynced = new WriteOptions();
                WriteBatch batch = new WriteBatch();
                CompactRangeOptions rewriting =
                        new CompactRangeOptions().setBottommostLevelCompaction(BottommostLevelCompaction.kForce)) {
            for (int row = 0; row < MANY_ROWS; row++) {
                batch.put(database.column(column), key(row), key(row));
            }
            database.rocks().write(unsynced, batch);
            database.rocks().compactRange(database.column(column), null, null, rewriting);
        }
    }

    private static PerfContext readAtRandom(Database database, ColumnFamily column) throws RocksDBException {
        RocksDB rocks = database.rocks();
        rocks.setPerfLevel(PerfLevel.ENABLE_COUNT);
        PerfContext work = rocks.getPerfContext();
        work.reset();
        Random random = new Random(1);
        for (int i = 0; i < READS; i++) {
            byte[] key = key(random.nextInt(MANY_ROWS));
            assertThat(rocks.get(database.column(column), key)).isEqualTo(key);
        }
        return work;
    }

    private static byte[] key(int row) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(row).array();
    }
}
