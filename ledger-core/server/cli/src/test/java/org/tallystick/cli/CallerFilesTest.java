package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.cli.internal.console.CallerFiles;

class CallerFilesTest {
    @TempDir
    private Path directory;

    private static String outputOf(CallerFiles files, String... words) {
        StringWriter output = new StringWriter();
        new TallystickCli(files, Map.of(), output, output, Optional.empty()).execute(words);
        return output.toString();
    }

    @Test
    void aNodeReadsACommandThatWasTypedBeforeItsDirectoryExisted() throws IOException {
        CallerFiles files = CallerFiles.in(directory);
        files.recordIdentity("trial");
        Files.createDirectory(directory.resolve("trial"));
        assertThat(outputOf(files, "-d", "trial", "status", "--help")).startsWith("Usage");
        assertThat(outputOf(files, "store", "backup", "trial")).contains("a different file in the node's process");
    }

    /** On Java 21 the JDK's stream seeks before it reads many bytes. */
    @ParameterizedTest
    @EnabledOnOs(OS.LINUX)
    @CsvSource({
        "contract check pipe, cannot be used",
        "check-proof proof --genesis pipe, is not valid",
        "anchor derive-proof pipe new --only a, cannot be used",
        "poll verify pipe, REJECTED",
        "call token Issue @pipe, is not FIELD=VALUE"
    })
    void aPipeIsReadOnEveryJava(String command, String aboutItsContent) throws IOException {
        Process writer = new ProcessBuilder("sh", "-c", "mkfifo pipe && echo && echo nonsense >pipe")
                .directory(directory.toFile())
                .start();
        try {
            assertThat(writer.getInputStream().read()).isEqualTo('\n');
            assertThat(outputOf(CallerFiles.in(directory), command.split(" ")))
                    .contains(aboutItsContent)
                    .doesNotContain("seek");
        } finally {
            writer.destroy();
        }
    }

    @Test
    void anArgumentNeedNotBeAValidFileName() {
        CallerFiles files = CallerFiles.in(directory);

        List.of("{\"user\": 7}", "12:30", "why?", "ends with a space ", "a\0b").forEach(files::recordIdentity);

        assertThat(outputOf(files, "store", "backup", "a\0b")).contains("is not a valid name for a file");
    }

    @Test
    void aDashIsNotTakenForTheNameOfAFile() {
        assertThat(outputOf(CallerFiles.in(directory), "store", "backup", "-")).contains("is not supported here");
    }

    @Test
    void anEmptyNameIsNotTheWorkingDirectory() {
        assertThat(outputOf(CallerFiles.in(directory), "-d", "", "status")).contains("is empty");
    }
}
