package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.cli.internal.console.Exit;

/** {@code DeveloperJourneyIT} and {@code NewProjectIT} build and run the projects. */
class NewProjectCommandTest {
    private final StringWriter output = new StringWriter();

    @TempDir
    Path directory;

    private int create(String options) {
        return TallystickCli.run(
                output,
                output,
                Stream.concat(Stream.of("new", directory.toString()), Stream.of(options.split(" ")))
                        .toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource({
        "--java=21, pom.xml",
        "--spring, pom.xml",
        "--gradle, build.gradle.kts",
        "--spring --gradle, build.gradle.kts"
    })
    void theProjectUsesThisVersionAndHasNoUnfilledVariable(String options, String buildFile) throws IOException {
        assertThat(create(options + " --package=com.acme")).as("%s", output).isZero();

        String version = Files.readString(Path.of("pom.xml")).split("</?version>")[1];
        assertThat(directory.resolve(buildFile)).content().contains(version);
        assertThat(directory.resolve("src/test/java/com/acme/AssetsTest.java")).exists();
        try (Stream<Path> files = Files.walk(directory)) {
            assertThat(files.filter(Files::isRegularFile))
                    .allSatisfy(file -> assertThat(file).content().doesNotContain("{{"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--java=8", "--package=My-App", "--package=com.new", "--package=java.shop"})
    void anInvalidOptionWritesNothing(String option) {
        assertThat(create(option)).isEqualTo(Exit.USAGE.ordinal());
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void existingFilesAreNeverOverwritten() throws IOException {
        Files.writeString(directory.resolve("pom.xml"), "mine");

        assertThat(create("--gradle")).isEqualTo(Exit.USAGE.ordinal());
        assertThat(output.toString()).contains("is not empty");
        assertThat(directory.resolve("pom.xml")).hasContent("mine");
    }
}
