package org.tallystick.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.KeyFile;
import org.tallystick.internal.common.crypto.RandomPassphrases;
import org.tallystick.support.OwnerOnlyFile;

/** Key files and passphrase files follow the same rules for their modes. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no POSIX permissions")
class SecretModesTest {
    @TempDir
    private Path directory;

    @BeforeEach
    void createSecrets() throws IOException {
        String passphrase = RandomPassphrases.generate();
        Files.writeString(directory.resolve("passphrase"), passphrase);
        Identity.openOrCreate(directory.resolve("node.p12"), passphrase.toCharArray());
    }

    @Test
    void secretsOfAnotherUserAreReadThroughTheirGroupWithoutAWarning() throws IOException {
        assumeTrue(Files.getAttribute(directory, "unix:uid").equals(0), "only root can give a file away");
        for (Path secret : secrets()) {
            Files.setAttribute(secret, "unix:uid", 10_001);
        }
        // With fsGroup, Kubernetes gives the first mode to a secret, and the second to a file on a volume.
        for (String mode : List.of("r--r-----", "rw-rw----")) {
            chmod(mode);
            assertThat(logOfReading(directory)).doesNotContain(directory.toString());
        }
    }

    @Test
    void ownSecretsThatTheGroupCanReadGiveAWarningUntilTheyAreRestricted() throws IOException {
        chmod("rw-r-----");
        assertThat(logOfReading(directory))
                .contains("passphrase is accessible to its group", "node.p12 is accessible to its group", "chmod 600");

        chmod("rw-------");
        assertThat(logOfReading(directory)).doesNotContain(directory.toString());
    }

    @Test
    void mode777IsRejectedWhereChmodWorks() throws IOException {
        chmod("rwxrwxrwx");
        assertThatThrownBy(() -> logOfReading(directory)).hasMessageContaining("restrict it with chmod 600");
        assertThatThrownBy(() -> KeyFile.openAll(directory.resolve("node.p12"), "unused".toCharArray()))
                .hasMessageContaining("restrict it with chmod 600");
        assertThat(directory.toFile().list()).noneMatch(name -> name.startsWith("."));

        chmod("rw-------");
        assertThat(logOfReading(directory)).doesNotContain(directory.toString());
    }

    @Test
    void theRemedyForASecretOfAnotherUserDoesNotLockTheNodeOut() throws IOException {
        assumeTrue(Files.getAttribute(directory, "unix:uid").equals(0), "only root can give a file away");
        Files.setAttribute(directory.resolve("passphrase"), "unix:uid", 10_001);
        chmod("rw-r--r--");

        assertThatThrownBy(() -> logOfReading(directory)).hasMessageContaining("use a copy that this user owns");
    }

    @Test
    void secretsAreReadWithAWarningWhereEveryNewFileHasMode777() throws IOException {
        Map<String, Object> options =
                Map.of("create", true, "enablePosixFileAttributes", true, "defaultPermissions", "rwxrwxrwx");
        try (FileSystem shared = FileSystems.newFileSystem(directory.resolve("shared.zip"), options)) {
            Path folder = Files.createDirectory(shared.getPath("/node"));
            for (Path secret : secrets()) {
                Files.write(folder.resolve(secret.getFileName().toString()), Files.readAllBytes(secret));
            }

            assertThat(logOfReading(folder))
                    .contains("does not store file modes")
                    .doesNotContain("chmod");
        }
    }

    private List<Path> secrets() {
        return List.of(directory.resolve("passphrase"), directory.resolve("node.p12"));
    }

    private void chmod(String mode) throws IOException {
        for (Path secret : secrets()) {
            Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString(mode));
        }
    }

    private static String logOfReading(Path folder) throws IOException {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        PrintStream standardError = System.err;
        System.setErr(new PrintStream(log, true, UTF_8));
        try {
            String passphrase = OwnerOnlyFile.readSecretText(folder.resolve("passphrase"));
            assertThat(KeyFile.openAll(folder.resolve("node.p12"), passphrase.toCharArray()))
                    .isNotEmpty();
        } finally {
            System.setErr(standardError);
        }
        return log.toString(UTF_8);
    }
}
