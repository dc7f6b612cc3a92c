package org.tallystick.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Copies of the native library do not accumulate, and no start deletes what is not its to delete. */
@Timeout(180)
class ExtractionDirectoryTest {
    private static final String LIBRARY = "librocksdbjni-win64.dll";

    @TempDir
    Path temporary;

    @Test
    void nothing_remains_of_a_directory_that_was_used() throws IOException {
        ExtractionDirectory.use(temporary, directory -> Files.createFile(directory.resolve(LIBRARY)));

        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void a_start_deletes_what_earlier_processes_left() throws IOException {
        leftover("tallystick-rocksdb1");
        leftover("tallystick-rocksdb2");

        start();

        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void a_directory_whose_process_is_about_to_lock_it_stays() throws IOException {
        Path library = leftover("tallystick-rocksdb1");
        Files.delete(library);

        start();

        assertThat(library.resolveSibling("library.lock")).exists();
    }

    @Test
    void a_ledger_with_a_similar_name_and_foreign_files_stay() throws IOException {
        Path ledger = Files.createDirectory(temporary.resolve("tallystick-rocksdb2"));
        Path lock = Files.createFile(ledger.resolve("lock"));
        Path key = Files.createFile(ledger.resolve("node.key"));
        Path note = Files.createFile(leftover("tallystick-rocksdb1").resolveSibling("note.txt"));
        Path library = leftover("tallystick-rocksdb-demo");

        start();

        assertThat(List.of(lock, key, note, library)).allMatch(Files::exists);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "links need a privilege")
    void a_link_is_not_followed() throws IOException {
        Path library = leftover("elsewhere");
        Files.createSymbolicLink(temporary.resolve("tallystick-rocksdb1"), library.getParent());

        start();

        assertThat(library).exists();
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void the_directory_of_another_user_stays() throws IOException {
        assumeTrue(Files.getAttribute(temporary, "unix:uid").equals(0), "only root can give a file away");
        Path library = leftover("tallystick-rocksdb1");
        Files.setAttribute(library.getParent(), "unix:uid", 1);

        start();

        assertThat(library).exists();
    }

    @Test
    @Tag("slow")
    void a_library_that_another_process_is_loading_stays_until_that_process_is_killed() throws Exception {
        Process loading = ChildProcess.start(ExtractionDirectoryTest.class, temporary);
        try {
            assertThat(loading.getInputStream().read()).isNotNegative();

            start();

            assertThat(temporary).isDirectoryRecursivelyContaining(file -> file.endsWith(LIBRARY));
        } finally {
            ChildProcess.kill(loading);
        }

        start();

        assertThat(temporary).isEmptyDirectory();
    }

    /** Extracts a library, says so, and waits. */
    public static void main(String[] temporary) throws IOException {
        ExtractionDirectory.use(Path.of(temporary[0]), directory -> {
            Files.createFile(directory.resolve(LIBRARY));
            System.out.println("extracted");
            System.in.read();
        });
    }

    private void start() throws IOException {
        ExtractionDirectory.use(temporary, directory -> {});
    }

    private Path leftover(String name) throws IOException {
        Path directory = Files.createDirectory(temporary.resolve(name));
        Files.createFile(directory.resolve("library.lock"));
        return Files.createFile(directory.resolve(LIBRARY));
    }
}
