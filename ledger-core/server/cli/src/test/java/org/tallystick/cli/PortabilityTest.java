package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.fixtures.Programs;
import org.tallystick.support.internal.FileModes;

/** The launchers of the CLI archive, and the code that depends on the platform. */
class PortabilityTest {
    private static final Path LAUNCHERS = Path.of("archive/src/files/bin");
    private static final Pattern JVM_OPTION = Pattern.compile("(?<=[ '\"=])(-X|-D|--enable-)[\\w:+=.-]+");

    @TempDir
    private Path directory;

    @Test
    void theWindowsLauncherHasTheJvmOptionsOfTheUnixLauncher() throws IOException {
        Set<String> unix = optionsIn(Path.of("launch.sh"));
        unix.remove("-XX:-UsePerfData"); // for a working directory that its user may not read

        assertThat(optionsIn(LAUNCHERS.resolve("tallystick.cmd")))
                .hasSizeGreaterThan(10)
                .isEqualTo(unix);
    }

    private static Set<String> optionsIn(Path script) throws IOException {
        String withoutLinuxContainers = Files.readString(script).replaceFirst("(?ms)^container_options\\(\\).*?^}", "");
        return JVM_OPTION
                .matcher(withoutLinuxContainers)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @ParameterizedTest
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no sh")
    @CsvSource({
        "1.8.0_442-b06, 1, is too old; install Java 17",
        "11.0.26+4, 1, is too old; install Java 17",
        "16+36, 1, is too old; install Java 17",
        "17.0.15+6, 0, my cli/lib/*|org.tallystick.cli.TallystickCli|two words|",
        "25+36-LTS, 0, my cli/lib/*|org.tallystick.cli.TallystickCli|two words|",
        ", 1, cannot run"
    })
    void theUnixLauncherFindsItsJarsThroughLinksAndChecksJava(String javaVersion, int exitCode, String output)
            throws Exception {
        Path bin = Files.createDirectories(directory.resolve("my cli/bin"));
        Files.copy(LAUNCHERS.resolve("tallystick"), bin.resolve("tallystick"));
        Files.copy(
                Path.of("launch.sh"),
                Files.createDirectory(bin.resolveSibling("lib")).resolve("launch.sh"));
        Files.createSymbolicLink(directory.resolve("linked-bin"), Path.of("my cli/bin"));
        Path relative = Files.createSymbolicLink(directory.resolve("relative"), Path.of("linked-bin/tallystick"));
        Path absolute = Files.createSymbolicLink(directory.resolve("absolute"), relative);
        if (javaVersion != null) {
            Path java =
                    Files.createDirectories(directory.resolve("my java/bin")).resolve("java");
            Files.writeString(
                    java, "#!/bin/sh\necho 'openjdk full version \"" + javaVersion + "\"' >&2\nprintf '%s|' \"$@\"\n");
            FileModes.set(java, "rwx------");
        }
        ProcessBuilder command = new ProcessBuilder("sh", absolute.toString(), "two words");
        command.environment().put("JAVA_HOME", directory.resolve("my java").toString());

        Programs.Ended launcher = Programs.attempt(command);

        assertThat(launcher.output()).contains(output);
        assertThat(launcher.code()).isEqualTo(exitCode);
    }

    @Test
    void aModeIsSetOnlyOnAFileSystemThatHasModes() throws IOException {
        try (FileSystem withoutModes = FileSystems.newFileSystem(directory.resolve("a.zip"), Map.of("create", true));
                FileSystem withModes = FileSystems.newFileSystem(
                        directory.resolve("b.zip"), Map.of("create", true, "enablePosixFileAttributes", true))) {
            for (FileSystem system : List.of(withoutModes, withModes)) {
                FileModes.set(Files.createFile(system.getPath("script")), "rwx------");
            }

            assertThat(Files.getPosixFilePermissions(withModes.getPath("script")))
                    .isEqualTo(PosixFilePermissions.fromString("rwx------"));
        }
    }
}
