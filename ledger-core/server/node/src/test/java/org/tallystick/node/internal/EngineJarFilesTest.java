package org.tallystick.node.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EngineJarFilesTest {
    @TempDir
    private Path directory;

    @Test
    void copiesReplaceAllEarlierOnesEvenIfTheyAreTheSource() throws IOException {
        Path first = Files.writeString(directory.resolve("a.jar"), "first");
        Path second = Files.writeString(directory.resolve("b, c.jar"), "second");
        EngineJarFiles.replace(directory, List.of(first, second, first));
        assertThat(EngineJarFiles.namesIn(directory)).containsExactly("engines/1.jar", "engines/2.jar");

        EngineJarFiles.replace(directory, List.of(directory.resolve("engines/2.jar")));

        assertThat(EngineJarFiles.in(directory)).map(Files::readString).containsExactly("second");
    }

    @Test
    void withoutJarsNothingIsWritten() throws IOException {
        EngineJarFiles.replace(directory, List.of());

        assertThat(directory).isEmptyDirectory();
    }
}
