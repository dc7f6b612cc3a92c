package org.tallystick.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.support.AtomicFiles;

/** RocksDB uses the directory that Java means, whatever its name. */
class NativePathTest {
    private static final byte[] KEY = {1};

    @TempDir
    Path parent;

    @BeforeEach
    void requireUnicodeFileNames() {
        assumeTrue(File.separatorChar == '\\' || "UTF-8".equals(System.getProperty("sun.jnu.encoding")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"📒", "José 账本"})
    @DisabledOnOs(value = OS.MAC, disabledReason = "it has no alias for a directory")
    void a_ledger_is_written_and_read_in_a_folder_of_any_name(String name) throws IOException {
        RocksDbStorage storage = RocksDbStorage.at(parent.resolve(name));
        try (LedgerStore store = storage.open(Hash.ZERO, 1)) {
            store.commit(new WriteBatch().put(ColumnFamily.STATE, KEY, KEY));
        }

        try (LedgerStore store = storage.open(Hash.ZERO, 1)) {
            assertThat(store.get(ColumnFamily.STATE, KEY)).isEqualTo(KEY);
        }
        storage.openReadOnly(Hash.ZERO, 1).close();
        assertThat(AtomicFiles.namesIn(parent)).containsExactly(name);
        assertThat(storage.directory().resolve("db/CURRENT")).exists();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void each_user_of_a_directory_has_its_own_alias_until_it_is_closed() throws IOException {
        Path directory = Files.createDirectory(parent.resolve("📒"));
        Files.createFile(directory.resolve("mine"));

        try (NativePath first = NativePath.of(directory)) {
            NativePath second = NativePath.of(directory);
            assertThat(Path.of(second.name(), "mine")).exists();

            second.close();

            assertThat(Path.of(second.name(), "mine")).doesNotExist();
            assertThat(Path.of(first.name(), "mine")).exists();
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void a_system_without_aliases_names_a_remedy_that_works() throws IOException {
        Path directory = Files.createDirectory(parent.resolve("📒"));
        Path noProc = parent.resolve("proc");

        assertThatThrownBy(() -> NativePath.of(directory, noProc))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining(directory.toString())
                .hasMessageContaining("symbolic link");

        assumeTrue(NativePath.survivesJni(parent.toString(), "UTF-8"));
        Path link = Files.createSymbolicLink(parent.resolve("link"), directory);
        try (NativePath path = NativePath.of(link, noProc)) {
            assertThat(path.name()).isEqualTo(link.toString());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "ledger, ANSI_X3.4-1968, true",
        "José, UTF-8, true",
        "José, ISO-8859-9, false",
        "📒, UTF-8, false",
        "Jos\uFFFD, UTF-8, false"
    })
    void a_name_is_passed_only_if_jni_gives_it_the_same_bytes(String name, String encoding, boolean survives) {
        assertThat(NativePath.survivesJni(name, encoding)).isEqualTo(survives);
    }
}
