package org.tallystick.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.StorageException;

class StoreWitnessTest {
    @TempDir
    private Path home;

    private RocksDbStorage storage(String... declared) {
        return RocksDbStorage.at(home.resolve("store")).witnessedBy(home.resolve("witness"), Set.of(declared));
    }

    private void unmount(String to) throws IOException {
        Files.move(home.resolve("store"), home.resolve(to));
        Files.createDirectory(home.resolve("store"));
    }

    private String refusedWithCode(String... declared) {
        StorageException refusal = catchThrowableOfType(
                StorageException.class, () -> storage(declared).open(Hash.ZERO, 1));
        assertThat(refusal.kind()).isEqualTo(StorageException.Kind.LOST);
        assertThat(home.resolve("store")).isEmptyDirectory();
        return refusal.getMessage().replaceFirst(".*declare-loss=(\\w+).*", "$1");
    }

    @Test
    void aStoreThatHasDisappearedIsMadeAgainOnlyOnceForItsCode() throws IOException {
        storage().open(Hash.ZERO, 1).close();
        unmount("first");
        String code = refusedWithCode();
        storage(code).open(Hash.ZERO, 1).close();
        storage(code).open(Hash.ZERO, 1).close();
        unmount("second");
        assertThat(refusedWithCode(code)).isNotEqualTo(code);
    }

    @Test
    void alsoWithoutAWitnessARunningNodeDoesNotResumeOnAnEmptyMountPoint() throws IOException {
        RocksDbStorage storage = RocksDbStorage.at(home.resolve("store"));
        storage.open(Hash.ZERO, 1).close();
        storage.probe();
        unmount("volume");
        assertThatThrownBy(storage::probe).hasMessageContaining("has disappeared");
    }
}
