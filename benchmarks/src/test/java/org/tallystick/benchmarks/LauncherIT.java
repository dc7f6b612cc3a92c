package org.tallystick.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code .mvn/launch.sh} in a made-up checkout, with a script in the place of Maven. */
@Timeout(120)
class LauncherIT {
    private static final String WORKING_MAVEN = """
            echo '[INFO] Building Tallystick: core 0.1.0-SNAPSHOT        [1/2]'
            echo '[INFO] Building jar: /somewhere/core.jar'
            echo '[INFO] Building Tallystick: program 0.1.0-SNAPSHOT     [2/2]'
            mkdir -p program/target/lib && touch program/target/program.jar
            """;
    private static final String FAILING_MAVEN = """
            mkdir -p program/target/lib && touch program/target/program.jar
            echo '[ERROR] Main.java:[1,1] class expected'
            exit 1
            """;

    private record Launch(int status, String out, String err) {}

    @TempDir
    private Path directory;

    private Path root;
    private Path source;

    @BeforeEach
    void makeCheckout() throws IOException {
        root = directory.resolve("a checkout");
        for (String module : List.of("program", "storage/projection")) {
            Files.createDirectories(root.resolve(module).resolve("src/main"));
            Files.createFile(root.resolve(module).resolve("pom.xml"));
        }
        Files.createDirectories(root.resolve("consensus/src/test"));
        Files.createDirectories(root.resolve("storage/projection/src/test"));
        Files.createFile(root.resolve("pom.xml"));
        source = Files.createFile(root.resolve("program/src/main/Main.java"));
        FileTime yesterday = FileTime.from(Instant.now().minus(Duration.ofDays(1)));
        try (Stream<Path> all = Files.walk(root)) {
            for (Path path : all.toList()) {
                Files.setLastModifiedTime(path, yesterday);
            }
        }
    }

    @Test
    void aBuildShowsEachModuleAndLeavesStandardOutputToTheProgram() throws Exception {
        Launch launch = launch(WORKING_MAVEN);
        assertThat(launch.status()).isZero();
        assertThat(launch.out()).isEqualTo(root + "/program/target/program.jar:" + root + "/program/target/lib/*\n");
        assertThat(launch.err().lines().skip(1))
                .containsExactly("  [1/2] Tallystick: core", "  [2/2] Tallystick: program");
        assertThat(builds()).singleElement().asString().contains("-pl program -am", "-Dmaven.test.skip=true");
    }

    @Test
    void itBuildsAgainOnlyAfterASourceHasChanged() throws Exception {
        launch(WORKING_MAVEN);
        assertThat(launch(WORKING_MAVEN).err()).isEmpty();
        assertThat(builds()).hasSize(1);

        Files.setLastModifiedTime(source, FileTime.from(Instant.now().plus(Duration.ofMinutes(1))));
        launch(WORKING_MAVEN);
        assertThat(builds()).hasSize(2);
    }

    @Test
    void aFailedBuildShowsItsErrorsStartsNothingAndIsTriedAgain() throws Exception {
        Launch launch = launch(FAILING_MAVEN);
        assertThat(launch.status()).isEqualTo(ExitStatus.CANNOT_RUN);
        assertThat(launch.out()).isEmpty();
        assertThat(launch.err()).contains("class expected", "target/launch.log");

        assertThat(launch(WORKING_MAVEN).status()).isZero();
        assertThat(builds()).hasSize(2);
    }

    /** Starts, from outside the checkout, a program that prints its class path. */
    private Launch launch(String mavenScript) throws IOException, InterruptedException {
        Path maven = directory.resolve("mvn");
        Files.writeString(maven, "#!/bin/sh\necho \"$*\" >>builds\n" + mavenScript);
        Files.setPosixFilePermissions(maven, PosixFilePermissions.fromString("rwx------"));
        Path out = directory.resolve("out");
        Path err = directory.resolve("err");
        String launcher = Checkout.root().resolve(".mvn/launch.sh").toString();
        ProcessBuilder shell = new ProcessBuilder(
                        "sh",
                        "-euc",
                        "root=$1 module=program; . \"$0\"; echo \"$classpath\"",
                        launcher,
                        root.toString())
                .directory(directory.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        shell.environment().put("PATH", directory + ":" + System.getenv("PATH"));
        shell.environment().put("JAVA_HOME", System.getProperty("java.home"));
        int status = shell.start().waitFor();
        return new Launch(status, Files.readString(out), Files.readString(err));
    }

    /** The arguments of each call of Maven so far. */
    private List<String> builds() throws IOException {
        return Files.readAllLines(root.resolve("builds"));
    }
}
