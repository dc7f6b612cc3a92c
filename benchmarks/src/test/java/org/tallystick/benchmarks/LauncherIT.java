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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.fixtures.Programs;

/** Runs {@code .mvn/launch.sh} in a fake checkout, with a script in the place of Maven. */
@Timeout(120)
class LauncherIT {
    private static final String WORKING_MAVEN = """
            echo '[INFO] Building Tallystick: core 0.9.0        [1/2]'
            echo '[INFO] Building jar: /somewhere/core.jar'
            echo '[INFO] Building Tallystick: program 0.9.0     [2/2]'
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
        for (String module : List.of("program", "library/in/a/folder")) {
            Files.createDirectories(root.resolve(module).resolve("src/main"));
            Files.createFile(root.resolve(module).resolve("pom.xml"));
        }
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

    @ParameterizedTest
    @CsvSource({"pom.xml, 2", "src/main/Library.java, 2", "src/test/LibraryTest.java, 1", "target/pom.xml, 1"})
    void onlyThePomAndTheMainSourcesOfAnyModuleCauseABuild(String file, int builds) throws Exception {
        launch(WORKING_MAVEN);

        Path changed = root.resolve("library/in/a/folder").resolve(file);
        Files.createDirectories(changed.getParent());
        Files.writeString(changed, "changed");
        Files.setLastModifiedTime(changed, FileTime.from(Instant.now().plus(Duration.ofMinutes(1))));

        launch(WORKING_MAVEN);
        assertThat(builds()).hasSize(builds);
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

    /** The fake town has no classes, so a Java that has started says that it finds none. */
    @ParameterizedTest
    @ValueSource(strings = {"", "-XX:+UseG1GC", "-Xlog:gc"})
    void theTownStartsWithTheOptionsOfItsEnvironmentAndKeepsStandardOutputClean(String options) throws Exception {
        Launch launch = launchTown(options);
        assertThat(launch.err()).contains("Could not find or load main class");
        assertThat(launch.out()).isEmpty();
    }

    @Test
    void theTownSaysWhyJavaDoesNotStart() throws Exception {
        Launch launch = launchTown("-Xms3g");
        assertThat(launch.status()).isEqualTo(ExitStatus.CANNOT_RUN);
        assertThat(launch.err()).contains("heap size");
    }

    /** The fake Maven names a collector, as the real one does in {@code .mvn/jvm.config}. */
    @ParameterizedTest
    @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
    void aCollectorInTheEnvironmentStopsNeitherMavenNorAMeasurement(String variable) throws Exception {
        ProcessBuilder shell = script("benchmarks/bench.sh", "ledger-core/server/cli/launch.sh");
        shell.command().add("start");
        shell.environment().put(variable, "-Dkept='a  b' -XX:+UseG1GC -Xss1m");
        shell.environment().put("MAVEN_OPTS", "-XX:+UseParallelGC");

        Launch launch = run(shell, """
                "$JAVA_HOME/bin/java" -XX:+UseSerialGC $MAVEN_OPTS -version || exit
                mkdir -p benchmarks/soak/target && touch benchmarks/soak/target/soak.jar
                """);

        assertThat(launch.err()).contains("Could not find or load main class", "-Dkept='a  b'  -Xss1m");
    }

    @Test
    void theProgramOfACheckoutGetsTheCollectorOfItsEnvironment() throws Exception {
        ProcessBuilder shell = script("ledger-core/server/cli/tallystick", "ledger-core/server/cli/launch.sh");
        shell.environment().put("JAVA_TOOL_OPTIONS", "-XX:+UseParallelGC");
        shell.environment().put("JAVA_OPTS", "-Xlog:gc:stderr");

        Launch launch =
                run(shell, "mkdir -p ledger-core/server/cli/target && touch ledger-core/server/cli/target/cli.jar");

        assertThat(launch.err()).contains("Using Parallel");
    }

    @Test
    void theDevnetTriesNoInstallationOnMacOs() throws Exception {
        Path uname = Files.writeString(directory.resolve("uname"), "#!/bin/sh\necho Darwin\n");
        Files.setPosixFilePermissions(uname, PosixFilePermissions.fromString("rwx------"));

        Launch launch = run(
                script("examples/devnet.sh", "ledger-core/server/cli/launch.sh"),
                "mkdir -p ledger-core/server/cli/target && touch ledger-core/server/cli/target/cli.jar");

        assertThat(launch.err()).contains("Could not find or load main class").doesNotContain("Archiving", "slowly");
    }

    /** Copies a script, a file that it needs and the launcher into the fake checkout. */
    private ProcessBuilder script(String name, String needed) throws IOException {
        for (String file : List.of(".mvn/launch.sh", name, needed)) {
            Files.createDirectories(root.resolve(file).getParent());
            Files.copy(Checkout.root().resolve(file), root.resolve(file));
        }
        return new ProcessBuilder("sh", root.resolve(name).toString());
    }

    private Launch launchTown(String javaOptions) throws IOException, InterruptedException {
        ProcessBuilder shell = script("examples/municipality.sh", "examples/municipality/demo/compiler.directives");
        shell.environment().put("JAVA_TOOL_OPTIONS", javaOptions);
        return run(
                shell,
                "mkdir -p examples/municipality/demo/target && touch examples/municipality/demo/target/demo.jar");
    }

    /** Starts, from outside the checkout, a program that prints its class path. */
    private Launch launch(String mavenScript) throws IOException, InterruptedException {
        String launcher = Checkout.root().resolve(".mvn/launch.sh").toString();
        String program = "root=$1 module=program; . \"$0\"; echo \"$classpath\"";
        return run(new ProcessBuilder("sh", "-euc", program, launcher, root.toString()), mavenScript);
    }

    private Launch run(ProcessBuilder shell, String mavenScript) throws IOException, InterruptedException {
        Path maven = directory.resolve("mvn");
        Files.writeString(maven, "#!/bin/sh\necho \"$*\" >>builds\n" + mavenScript);
        Files.setPosixFilePermissions(maven, PosixFilePermissions.fromString("rwx------"));
        Path out = directory.resolve("out");
        Path err = directory.resolve("err");
        shell.directory(directory.toFile()).redirectOutput(out.toFile()).redirectError(err.toFile());
        shell.environment().put("PATH", directory + ":" + System.getenv("PATH"));
        shell.environment().put("JAVA_HOME", System.getProperty("java.home"));
        int status = Programs.exitCode(shell);
        return new Launch(status, Files.readString(out), Files.readString(err));
    }

    /** The arguments of each call of Maven so far. */
    private List<String> builds() throws IOException {
        return Files.readAllLines(root.resolve("builds"));
    }
}
