package org.tallystick.examples.municipality.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.certificates.P256Key;

class KeyFolderTest {
    @TempDir
    Path home;

    private Path fileOf(P256Key key) {
        return home.resolve("keys").resolve(key.publicKey().toHex() + ".seed");
    }

    @Test
    void aKeyIsFoundAgainAndOnlyItsOwnerCanReadIt() throws IOException {
        assertThat(new KeyFolder(home.resolve("keys")).all()).isEmpty();

        P256Key key = new KeyFolder(home.resolve("keys")).generate(0);

        assertThat(new KeyFolder(home.resolve("keys")).find(key.publicKey())).isPresent();
        if (home.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(fileOf(key))))
                    .isEqualTo("rw-------");
        }
    }

    @Test
    void corruptAndStrayFilesAreNoKeys() throws IOException {
        KeyFolder folder = new KeyFolder(home.resolve("keys"));
        P256Key key = folder.generate(0);

        Files.move(fileOf(key), home.resolve("keys/key1.draft"));
        Files.write(fileOf(key), new byte[32]);
        Files.writeString(home.resolve("keys/README"), "Keep these safe.");

        assertThat(folder.find(key.publicKey())).isEmpty();
        assertThat(folder.all()).isEmpty();
    }
}
