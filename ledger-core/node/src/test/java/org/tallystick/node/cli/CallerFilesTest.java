package org.tallystick.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CallerFilesTest {
    @TempDir
    private Path directory;

    private static String outputOf(CallerFiles files, String... words) {
        StringWriter output = new StringWriter();
        new Tallystick(files, Map.of(), output, output, Optional.empty()).execute(words);
        return output.toString();
    }

    @Test
    void aNodeReadsACommandThatWasTypedBeforeItsDirectoryExisted() throws IOException {
        CallerFiles files = CallerFiles.in(directory);
        files.note("trial");
        Files.createDirectory(directory.resolve("trial"));
        assertThat(outputOf(files, "-d", "trial", "status", "--help")).startsWith("Usage");
        assertThat(outputOf(files, "backup", "trial")).contains("another file for the node");
    }

    @Test
    void anEmptyNameIsNotTheWorkingDirectory() {
        assertThat(outputOf(CallerFiles.in(directory), "-d", "", "status")).contains("is empty");
    }
}
