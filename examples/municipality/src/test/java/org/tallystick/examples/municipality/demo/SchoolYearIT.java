package org.tallystick.examples.municipality.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class SchoolYearIT {
    /** The story in one process, where nodes are closed rather than killed. */
    @Test
    @Timeout(600)
    void aSmallTownLivesAYear(@TempDir Path directory) throws IOException {
        try (MadeUpTown town = new MadeUpTown(directory, false)) {
            assertThat(new SchoolYear(town, line -> {}).live(50)).containsAllEntriesOf(SchoolYear.SOUND);
        }
    }
}
