package org.tallystick.examples.municipality.polls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.model.Hash;

class CodeSeedsTest {
    @TempDir
    private Path folder;

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no POSIX permissions")
    void eachPollHasOneSeedOfItsOwnThatOthersCannotRead() throws IOException {
        CodeSeeds seeds = new CodeSeeds(folder);
        seeds.generate("first");
        Optional<Hash> first = seeds.find("first");
        seeds.generate("first");
        seeds.generate("second");
        assertThat(seeds.find("first")).isPresent().isEqualTo(first).isNotEqualTo(seeds.find("second"));
        assertThat(Files.getPosixFilePermissions(folder.resolve("first.seed")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void aSeedIsGoneBeforeItsReportAndAFailedReportIsStillDue() {
        CodeSeeds seeds = new CodeSeeds(folder);
        seeds.generate("poll");
        assertThatThrownBy(() -> seeds.destroy("poll", () -> {
                    throw new IllegalStateException("the ledger is away");
                }))
                .hasMessage("the ledger is away");
        assertThat(folder.resolve("poll.seed")).hasBinaryContent(new byte[Hash.SIZE]);
        assertThat(seeds.find("poll")).isEmpty();
        assertThat(seeds.polls()).containsExactly("poll");

        seeds.destroy("poll", () -> {});
        assertThat(folder).isEmptyDirectory();
    }
}
