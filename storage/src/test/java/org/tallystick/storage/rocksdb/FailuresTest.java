package org.tallystick.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.tallystick.spi.storage.StorageException;

class FailuresTest {
    @Test
    void a_missing_file_is_corruption_in_any_language(@TempDir Path empty) {
        NativeLibrary.load();
        RocksDBException missing =
                catchThrowableOfType(RocksDBException.class, () -> RocksDB.openReadOnly(empty.toString()));
        RocksDBException translated = new RocksDBException("Böyle bir dosya ya da dizin yok", missing.getStatus());

        assertThat(Failures.of("cannot open", empty, translated).kind()).isEqualTo(StorageException.Kind.CORRUPT);
    }
}
