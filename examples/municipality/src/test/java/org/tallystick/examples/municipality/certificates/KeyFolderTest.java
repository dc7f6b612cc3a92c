package org.tallystick.examples.municipality.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.certificates.P256Key;
import org.tallystick.model.Bytes;

class KeyFolderTest {
    @TempDir
    Path home;

    // in the format that a node generates, which needs no slow key stretching
    private final String passphrase = "ypeBEsobvcr6wjGzmiPcTaeG7_gUfE5yEY_IZbfY";
    private final String otherPassphrase = "PiPoFgA5WUoziU9lZOGxNIu9egCI1CxKshzKm-xm";

    private KeyFolder folder(String secret) {
        return new KeyFolder(home.resolve("keys"), secret::toCharArray);
    }

    @Test
    void aFileIsUselessWithoutThePassphrase() {
        Bytes publicKey = folder(passphrase).generate(3).publicKey();

        assertThat(folder(otherPassphrase).find(publicKey)).isEmpty();
        assertThat(folder(passphrase).theftsBefore(publicKey)).isEqualTo(3);
    }

    private Path fileOf(P256Key key) {
        return home.resolve("keys").resolve(key.publicKey().toHex() + ".p12");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no POSIX permissions")
    void aKeyIsFoundAgainAndOnlyItsOwnerCanReadIt() throws IOException {
        assertThat(folder(passphrase).all()).isEmpty();

        P256Key key = folder(passphrase).generate(0);

        assertThat(folder(passphrase).find(key.publicKey())).isPresent();
        if (home.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(fileOf(key))))
                    .isEqualTo("rw-------");
        }
    }

    @Test
    void corruptAndStrayFilesAreNoKeys() throws IOException {
        KeyFolder folder = folder(passphrase);
        P256Key key = folder.generate(0);

        Files.copy(fileOf(key), home.resolve("keys/key1.p12"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.write(fileOf(key), new byte[32]);
        Files.writeString(home.resolve("keys/README"), "Keep these safe.");

        assertThat(folder.find(key.publicKey())).isEmpty();
        assertThat(folder.all()).isEmpty();
    }
}
