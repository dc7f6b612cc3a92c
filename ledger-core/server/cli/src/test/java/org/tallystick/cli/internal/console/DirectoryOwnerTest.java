package org.tallystick.cli.internal.console;

import static org.assertj.core.api.Assertions.assertThatNoException;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code DevnetCommandTest} covers file systems that store modes. */
class DirectoryOwnerTest {
    @TempDir
    private Path directory;

    @Test
    void aUsedDirectoryIsAcceptedWhereEveryNewFileHasMode777() throws IOException {
        Map<String, Object> options = Map.ofEntries(
                Map.entry("create", true),
                Map.entry("enablePosixFileAttributes", true),
                Map.entry("defaultPermissions", "rwxrwxrwx"),
                Map.entry("defaultOwner", Files.getOwner(directory)));
        try (FileSystem shared = FileSystems.newFileSystem(directory.resolve("shared.zip"), options)) {
            Path devnet = Files.createDirectory(shared.getPath("/devnet"));
            Files.createFile(devnet.resolve("genesis.json"));

            assertThatNoException().isThrownBy(() -> DirectoryOwner.makePrivate(devnet));
        }
    }
}
