package org.tallystick.node.internal.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpareFilesTest {
    @Test
    void eachSpareReplacesOneFileUntilTheyAreReplenished(@TempDir Path directory) throws IOException {
        SpareFiles spares = new SpareFiles(directory);
        Path file = directory.resolve("record");
        spares.replenish();

        for (int round = 1; round <= SpareFiles.COUNT; round++) {
            assertThat(spares.replace(file, "round " + round)).isTrue();
        }
        assertThat(spares.replace(file, "one too many")).isFalse();
        assertThat(file).hasContent("round " + SpareFiles.COUNT);

        spares.replenish();
        assertThat(spares.replace(file, "again")).isTrue();
    }
}
