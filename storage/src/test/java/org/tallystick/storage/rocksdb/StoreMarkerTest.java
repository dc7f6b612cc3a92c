package org.tallystick.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.WriteBatch;

class StoreMarkerTest {
    @TempDir
    private Path home;

    private RocksDbStorage storage(String... declared) {
        return RocksDbStorage.at(home.resolve("store")).withMarker(home.resolve("witness"), Set.of(declared));
    }

    private void unmount(String to) throws IOException {
        Files.move(home.resolve("store"), home.resolve(to));
        Files.createDirectory(home.resolve("store"));
    }

    private String rejectedWithCode(String... declared) {
        String code = rejectionCode(declared);
        assertThat(home.resolve("store")).isEmptyDirectory();
        return code;
    }

    private void mount(String from) throws IOException {
        Files.move(home.resolve("store"), home.resolve("hidden by " + from));
        Files.move(home.resolve(from), home.resolve("store"));
    }

    private void copyStore(String to) throws IOException {
        Path store = home.resolve("store");
        try (Stream<Path> files = Files.walk(store)) {
            for (Path file : files.toList()) {
                Files.copy(file, home.resolve(to).resolve(store.relativize(file)));
            }
        }
    }

    private String rejectionCode(String... declared) {
        StorageException rejection = catchThrowableOfType(
                StorageException.class, () -> storage(declared).open(Hash.ZERO, 1));
        assertThat(rejection.kind()).isEqualTo(StorageException.Kind.LOST);
        return rejection.getMessage().replaceFirst(".*declare-loss=(\\w+).*", "$1");
    }

    @Test
    void aStoreThatHasDisappearedIsMadeAgainOnlyOnceForItsCode() throws IOException {
        storage().open(Hash.ZERO, 1).close();
        unmount("first");
        String code = rejectedWithCode();
        storage(code).open(Hash.ZERO, 1).close();
        storage(code).open(Hash.ZERO, 1).close();
        unmount("second");
        assertThat(rejectedWithCode(code)).isNotEqualTo(code);
    }

    @Test
    void theStoreThatWasLeftBeneathAVolumeIsOpenedOnlyForItsCode() throws IOException {
        storage().open(Hash.ZERO, 1).close();
        copyStore("volume");
        mount("volume");
        storage().open(Hash.ZERO, 1).close();

        mount("hidden by volume");
        String code = rejectionCode();

        storage(code).open(Hash.ZERO, 1).close();
        storage().open(Hash.ZERO, 1).close();
        mount("hidden by hidden by volume");
        assertThat(rejectionCode(code)).isNotEqualTo(code);
    }

    @Test
    void aRestoredStoreAndACrashBeforeTheMarkerIsWrittenAreNoLoss() throws IOException {
        storage().open(Hash.ZERO, 1).close();
        try (LedgerStore restored = RocksDbStorage.at(home.resolve("restored")).open(Hash.ZERO, 1)) {
            restored.commit(new WriteBatch().put(ColumnFamily.META, new byte[] {1}, new byte[] {1}));
        }
        mount("restored");
        byte[] before = Files.readAllBytes(home.resolve("witness"));
        storage().open(Hash.ZERO, 1).close();

        Files.write(home.resolve("witness"), before);

        assertThatCode(() -> storage().open(Hash.ZERO, 1).close()).doesNotThrowAnyException();
    }

    /** A restore that fails before its first record leaves such a database, and so does a check of an empty directory. */
    @Test
    void anEmptyDatabaseThatTheNodeHasNotMadeIsOpenedOnlyForItsCode() throws IOException {
        storage().open(Hash.ZERO, 1).close();
        unmount("real");
        RocksDbStorage.at(home.resolve("store")).open(Hash.ZERO, 1).close();

        storage(rejectionCode()).open(Hash.ZERO, 1).close();

        assertThatCode(() -> storage().open(Hash.ZERO, 1).close()).doesNotThrowAnyException();
    }

    @Test
    void theDatabaseThatReplacesAQuarantinedOneIsNoLoss() {
        storage().open(Hash.ZERO, 1).close();

        assertThat(storage().quarantine(Hash.ZERO)).isPresent();

        assertThatCode(() -> storage().open(Hash.ZERO, 1).close()).doesNotThrowAnyException();
    }

    @Test
    void aQuarantinedDatabaseThatWasLeftThereExcusesNoLaterLoss() throws IOException {
        storage().open(Hash.ZERO, 1).close();
        assertThat(storage().quarantine(Hash.ZERO)).isPresent();
        storage().open(Hash.ZERO, 1).close();

        Files.move(home.resolve("store/db"), home.resolve("replacement"));

        storage(rejectionCode()).open(Hash.ZERO, 1).close();
        assertThatCode(() -> storage().open(Hash.ZERO, 1).close()).doesNotThrowAnyException();
    }

    @Test
    void aDatabaseReplacesAQuarantinedOneAlsoIfTheCountOfThatIsCorrupt() throws IOException {
        storage().open(Hash.ZERO, 1).close();
        assertThat(storage().quarantine(Hash.ZERO)).isPresent();

        Files.writeString(home.resolve("store/db.damaged/openings"), "garbage");

        assertThatCode(() -> storage().open(Hash.ZERO, 1).close()).doesNotThrowAnyException();
    }

    @Test
    void evenWithoutAMarkerARunningNodeDoesNotResumeOnAnEmptyMountPoint() throws IOException {
        RocksDbStorage storage = RocksDbStorage.at(home.resolve("store"));
        storage.open(Hash.ZERO, 1).close();
        storage.probe();
        unmount("volume");
        assertThatThrownBy(storage::probe).hasMessageContaining("has disappeared");
    }
}
