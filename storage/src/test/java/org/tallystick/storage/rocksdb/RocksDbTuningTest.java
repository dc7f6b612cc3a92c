package org.tallystick.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;

class RocksDbTuningTest {
    private static final int ROWS = 200;
    private static final int ROW_BYTES = 10_000;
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

    private static byte[] key(int row) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(row).array();
    }
}
