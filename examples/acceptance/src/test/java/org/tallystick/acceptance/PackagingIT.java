package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.cli.TallystickCli;
import org.tallystick.fixtures.Programs;

/** Builds and runs the jars of the packaging samples, in an empty directory, from the installed artifacts. */
@Tag("on-demand")
@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "the samples' default platform")
class PackagingIT {
    private static final long MAX_JAR_BYTES = 30_000_000;
    private static final String JAVA_HOME = System.getProperty("java.home");

    @TempDir
    private Path project;

    @BeforeEach
    void copyTheSamples() throws IOException {
        GuideFiles.copySamples(
                "packaging",
                project,
                "src/main/java/example/App.java",
                "pom.xml",
                "settings.gradle.kts",
                "build.gradle.kts");
    }

    private ProcessBuilder command(String words) {
        ProcessBuilder command = new ProcessBuilder(words.split(" ")).directory(project.toFile());
        command.environment().putAll(Map.of("JAVA_HOME", JAVA_HOME, "JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1"));
        return command;
    }

    private ProcessBuilder java(String words) {
        return command(JAVA_HOME + "/bin/java " + words);
    }

    /** The jar is small, continues its ledger, and has the same contract as the classes that it was made from. */
    private void check(String jar, String classes) throws Exception {
        assertThat(Files.size(project.resolve(jar))).isLessThanOrEqualTo(MAX_JAR_BYTES);
        LicenseTexts.assertKeptIn(project.resolve(jar));
        System.out.println(jar + " has " + Files.size(project.resolve(jar)) + " bytes");
        String first = Programs.standardOutput(java("-jar " + jar)).strip();
        assertThat(first).matches("Start 1 of code [0-9a-f]{64}");
        assertThat(Programs.standardOutput(java("-cp " + classes + ":" + jar + " example.App")))
                .isEqualToIgnoringNewLines(first.replace("Start 1", "Start 2"));

        StringWriter output = new StringWriter();
        TallystickCli.run(
                output, output, "contract", "check", project.resolve(jar).toString());
        assertThat(output.toString()).contains(first.substring(first.lastIndexOf(' ') + 1));
    }

    @Test
    void mavenBuildsASmallJarForOnePlatform() throws Exception {
        Programs.run(command("mvn -B package"));
        check("target/app-1.jar", "target/classes");

        try (FileSystem jar = FileSystems.newFileSystem(project.resolve("target/app-1.jar"))) {
            Files.move(jar.getPath("librocksdbjni-linux64.so"), jar.getPath("librocksdbjni-other.so"));
        }
        assertThat(Programs.attempt(java("-jar target/app-1.jar")).output()).contains("lacks librocksdbjni-linux64.so");
    }

    @Test
    void gradleBuildsASmallJarForOnePlatform() throws Exception {
        Programs.run(command("gradle --no-daemon shadowJar"));
        check("build/libs/app-all.jar", "build/classes/java/main");
    }

    @Test
    void aShadedJarWithoutAnyConfigurationRuns() throws Exception {
        Path pom = project.resolve("pom.xml");
        Files.writeString(pom, Files.readString(pom).replaceFirst("(?s)<configuration>.*</configuration>", ""));

        Programs.run(command("mvn -B package"));

        assertThat(Programs.run(java("-cp target/app-1.jar example.App"))).contains("Start 1 of code");
    }
}
