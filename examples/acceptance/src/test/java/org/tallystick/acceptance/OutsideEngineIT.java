package org.tallystick.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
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
import org.tallystick.api.BuildInfo;
import org.tallystick.benchmarks.CommandRunner;
import org.tallystick.benchmarks.cluster.ClusterCommand;
import org.tallystick.consensus.registry.EngineRegistry;
import org.tallystick.fixtures.Programs;

/** Builds the engine of {@code writing-an-engine.md} outside the repository, and runs it from its jar with each tool. */
@Timeout(600)
class OutsideEngineIT {
    private static final Path SOURCE = Path.of("../src/main/java/org/tallystick/examples/simplex/SimplexEngine.java");
    private static final String ENGINE = "simplex";
    private static final String VERSION = BuildInfo.current().version();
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
    void itPassesTheConformanceTestsOfTheReleasedLab() throws Exception {
        assertThat(releasedLab("conform --runs 20 --scenarios 1 --threads 1 --engine " + ENGINE))
                .contains("nothing found");
    }

    @Test
    void theReleasedLabComparesItWithABaseline() throws Exception {
        releasedLab("compare --engines simplex,ibft --validators 4 --seeds 1 --for 5s --out report");

        assertThat(directory.resolve("report/index.html"))
                .content(UTF_8)
                .contains("tallystick-lab compare --engines simplex,ibft", "of release " + VERSION)
                .doesNotContain("bench.sh lab compare");
    }

    @Test
    void theReadmeOfTheReleasedLabBuildsItsExample() throws Exception {
        Path lab = unpackLab();
        for (String line : Files.readAllLines(lab.resolve("README.txt"))) {
            if (line.startsWith("  javac ") || line.startsWith("  jar ")) {
                String command = "\"$0\"/bin/" + line.strip();
                Programs.run(new ProcessBuilder("sh", "-c", command, System.getProperty("java.home"))
                        .directory(lab.toFile()));
            }
        }

        assertThat(EngineRegistry.load(List.of(lab.resolve("simplex.jar"))).find(ENGINE))
                .isPresent();
    }

    /** Unpacks the lab's archive outside the checkout, and returns its directory. */
    private Path unpackLab() throws Exception {
        String name = "tallystick-lab-" + VERSION;
        Path archive = Path.of("../../benchmarks/lab/target", name + ".zip");
        Programs.run(new ProcessBuilder("unzip", "-q", archive.toString(), "-d", directory.toString()));
        assertThat(directory.resolve(name).resolve("lib")).isDirectoryNotContaining("glob:**/*jmh*");
        return directory.resolve(name);
    }

    /** Runs a command of the released lab with the engine's jar, and requires success. */
    private String releasedLab(String words) throws Exception {
        List<String> command = new ArrayList<>(
                List.of(unpackLab().resolve("bin/tallystick-lab").toString()));
        command.addAll(List.of(words.split(" ", -1)));
        command.addAll(List.of("--engine-jar", jar.toString()));
        return Programs.run(new ProcessBuilder(command).directory(directory.toFile()));
    }

    @Test
    void itLosesNothingInARealCluster() {
        String report =
                bench("cluster --clients 4 --accounts 10 --warmup 0s --duration 2s --jvm-flag=-XX:TieredStopAtLevel=1");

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
            assertThat(tallystick(
                            "call",
                            "token",
                            "Issue",
                            "symbol=EUR",
                            "amount=1",
                            "--new-account",
                            "to=" + "1".repeat(64)))
                    .contains("Final in block");
        } finally {
            node.destroyForcibly().onExit().join();
        }
    }

    /** Runs a command of {@code bench.sh} with the engine, requires success, and returns the output. */
    private static String bench(String words) {
        List<String> arguments = new ArrayList<>(List.of(words.split(" ", -1)));
        arguments.addAll(List.of("--engine", ENGINE, "--engine-jar", jar.toString()));
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        int status = CommandRunner.execute(
                CommandRunner.treeOf(ClusterCommand.class), writer, writer, arguments.toArray(String[]::new));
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
