package org.tallystick.examples.municipality;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.model.Bytes;

class TownDiskTest {
    @TempDir
    private Path home;

    @Test
    void aSecretGetsItsFolderAndTakesThePlaceOfAnEarlierOne() throws IOException {
        Path file = home.resolve("seeds/one.seed");

        TownDisk.writeSecret(file, Bytes.utf8("the first"));
        TownDisk.writeSecret(file, Bytes.utf8("next"));

        assertThat(file).hasContent("next");
        assertThat(file.getParent().toFile().list()).containsExactly("one.seed");
    }

    @Test
    void aFailureLeavesNoDraftWithTheSecret() throws IOException {
        Path occupied =
                Files.createDirectories(home.resolve("one.seed/in the way")).getParent();

        assertThatIOException().isThrownBy(() -> TownDisk.writeSecret(occupied, Bytes.utf8("secret")));

        assertThat(home.toFile().list()).containsExactly("one.seed");
    }
}
