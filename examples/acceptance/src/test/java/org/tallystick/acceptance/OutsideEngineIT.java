package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.benchmarks.CommandRunner;
import org.tallystick.benchmarks.cluster.ClusterCommand;
import org.tallystick.benchmarks.lab.Lab;
import org.tallystick.consensus.registry.EngineRegistry;
import org.tallystick.fixtures.Programs;

/** Builds the engine of {@code writing-an-engine.md} outside the repository, and runs it from its jar with each tool. */
@Timeout(600)
class OutsideEngineIT {
    private static final Path SOURCE = Path.of("../src/main/java/org/tallystick/examples/simplex/SimplexEngine.java");
    private static final String ENGINE = "simplex";
    private static final String CLASS_NAME = "org.example.SimplexEngine";

    @TempDir
    private static Path project;

    private static Path jar;

    @TempDir
    private Path directory;

    /** The engine moves to another package, so it can come only from the jar, and use only what is public. */
    @BeforeAll
    static void buildTheJar() throws IOException {
        Path source = Files.writeString(
                project.resolve("SimplexEngine.java"),
                Files.readString(SOURCE).replace("package org.tallystick.examples.simplex;", "package org.example;"));
        Path classes = project.resolve("classes");
        Path services = classes.resolve(EngineRegistry.SERVICE_FILE);
        Files.createDirectories(services.getParent());
        Files.writeString(services, CLASS_NAME + "\n");
        jar = project.resolve("my engine.jar");

        String classPath = System.getProperty("java.class.path");
        runJdkTool(
                "javac",
                "-proc:none",
                "-encoding",
                "UTF-8",
                "-cp",
                classPath,
                "-d",
                classes.toString(),
                source.toString());
        runJdkTool("jar", "--create", "--file", jar.toString(), "-C", classes.toString(), ".");

        assertThat(EngineRegistry.load().find(ENGINE)).isEmpty();
        assertThat(EngineRegistry.load(List.of(jar)).named(ENGINE).getClass().getName())
                .isEqualTo(CLASS_NAME);
    }

    private static void runJdkTool(String name, String... arguments) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        int status = ToolProvider.findFirst(name).orElseThrow().run(writer, writer, arguments);
        assertThat(status).as("%s: %s", name, output).isZero();
    }

    @Test
    void itPassesTheConformanceTests() {
        bench(Lab.class, "lab conform --runs 20 --scenarios 1 --threads 1", "--out=" + directory);
    }

    @Test
    void itRunsInTheSimulator() throws IOException {
        Path json = directory.resolve("result.json");

        bench(
                Lab.class,
                "lab simulate --network wan --faults crash=1 --load clients=8,pause=100ms --for 10s",
                "--json=" + json);

        assertThat(Files.readString(json)).contains("engine=" + ENGINE).doesNotContain("violated");
    }

    @Test
    void itLosesNothingInARealCluster() {
        String report = bench(
                ClusterCommand.class,
                "cluster --clients 4 --accounts 10 --warmup 0s --duration 2s --jvm-flag=-XX:TieredStopAtLevel=1");

        assertThat(report).contains(ENGINE, "PASSED: ");
    }

    /** The check writes a value, verifies its proof, and restarts a node. */
    @Test
    void itRunsInADevnet() throws Exception {
        TestnetIT.installCli(directory);

        String output =
                tallystick("devnet", "--check", "--nodes", "2", "--engine", ENGINE, "--engine-jar", jar.toString());

        assertThat(output).contains("with the simplex engine", "--engine-jar engines/1.jar", "commands worked");
    }

    @Test
    void aStandaloneNodeNeedsTheJarOfTheEngineInItsGenesis() throws Exception {
        TestnetIT.installCli(directory);
        tallystick("init", "lab", "--listen", "127.0.0.1:" + TestnetIT.freeBasePort());
        tallystick("create", "lab", "ledger/card.json", "--engine", ENGINE, "--engine-jar", jar.toString());

        Programs.Ended withoutJar = Programs.attempt(cli("run"));
        assertThat(withoutJar.code()).isNotZero();
        assertThat(withoutJar.output()).contains(ENGINE, "engine-jars");

        Path log = directory.resolve("node.log");
        Process node = cli("run", "--engine-jar", jar.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            await().atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofSeconds(2))
                    .untilAsserted(
                            () -> assertThat(Programs.attempt(cli("status")).code())
                                    .as(Files.readString(log))
                                    .isZero());
            assertThat(tallystick("call", "token", "Issue", "symbol=EUR", "amount=1", "to=" + "1".repeat(64)))
                    .contains("Final in block");
        } finally {
            node.destroyForcibly().onExit().join();
        }
    }

    /** Runs a command of {@code bench.sh} with the engine, requires success, and returns the output. */
    private static String bench(Class<?> command, String words, String... paths) {
        List<String> arguments = new ArrayList<>(List.of(words.split(" ", -1)));
        arguments.addAll(List.of(paths));
        arguments.addAll(List.of("--engine", ENGINE, "--engine-jar", jar.toString()));
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        int status =
                CommandRunner.execute(CommandRunner.treeOf(command), writer, writer, arguments.toArray(String[]::new));
        assertThat(status).as("%s%n%s", arguments, output).isZero();
        return output.toString();
    }

    private String tallystick(String... arguments) throws Exception {
        return Programs.run(cli(arguments));
    }

    private ProcessBuilder cli(String... arguments) {
        List<String> words =
                new ArrayList<>(List.of(directory.resolve("bin/tallystick").toString()));
        words.addAll(List.of(arguments));
        ProcessBuilder command = new ProcessBuilder(words).directory(directory.toFile());
        command.environment().put("JAVA_OPTS", "-Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
        return command;
    }
}
