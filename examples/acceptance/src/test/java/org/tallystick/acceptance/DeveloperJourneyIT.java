package org.tallystick.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.cli.TallystickCli;
import org.tallystick.fixtures.Programs;

/** A developer goes from an empty directory to a network of four, with Maven and JDK 25, outside the checkout. */
class DeveloperJourneyIT {
    private static final String JAVA_25 = System.getenv("JAVA_25_HOME");
    private static final Duration PATIENCE = Duration.ofMinutes(4);
    private static final int NODES = 4;

    @TempDir
    private Path directory;

    private final List<Program> programs = new ArrayList<>();
    private final Program[] nodes = new Program[NODES];
    private final List<String> addresses = new ArrayList<>();
    private final List<String> gateways = new ArrayList<>();
    private Path project;
    private StagedRepository repository;
    private String chainId;

    /** A running class of the project's jar, with the file of its output. */
    private record Program(Process process, Path log) {
        String awaitLine(String prefix) throws IOException {
            await().atMost(PATIENCE)
                    .until(() -> !process.isAlive() || lines(prefix).findAny().isPresent());
            assertThat(lines(prefix)).as(Files.readString(log)).isNotEmpty();
            return lines(prefix).findFirst().orElseThrow();
        }

        Stream<String> lines(String prefix) throws IOException {
            return new String(Files.readAllBytes(log), UTF_8).lines().filter(line -> line.startsWith(prefix));
        }

        String ask(String command) throws IOException {
            process.getOutputStream().write((command + "\n").getBytes(UTF_8));
            process.getOutputStream().flush();
            return awaitLine(command.split(" ")[0] + " done");
        }

        void awaitSuccess() throws IOException {
            process.getOutputStream().close();
            await().atMost(PATIENCE).until(() -> !process.isAlive());
            assertThat(process.exitValue()).as(Files.readString(log)).isZero();
        }

        void kill() {
            process.destroyForcibly().onExit().join();
        }
    }

    @AfterEach
    void stopAll() {
        programs.forEach(Program::kill);
    }

    @Test
    @Timeout(1200)
    void fromAnEmptyDirectoryToANetworkWithASecondVersion() throws Exception {
        assumeTrue(JAVA_25 != null, "JAVA_25_HOME names no JDK 25; .ci/acceptance finds or installs one");
        repository = StagedRepository.createIn(directory.resolve("repository"));
        project = directory.resolve("app");

        scaffoldTestAndRun();
        addACallAndSeeItsFindingInTheBuild();
        growToFourValidators();
        callWhileAGatewayIsKilled();
        addAFieldAndRelease();
        readTheHistoryAcrossBothVersions();
    }

    private void scaffoldTestAndRun() throws Exception {
        StringWriter output = new StringWriter();
        assertThat(TallystickCli.run(output, output, "new", project.toString(), "--java", "25"))
                .as("%s", output)
                .isZero();
        assertThat(Programs.run(maven()))
                .contains("Tests run: 2, Failures: 0, Errors: 0")
                .doesNotContain("overlapping");
        assertThat(Files.size(project.resolve("target/app.jar"))).isLessThanOrEqualTo(30_000_000);
        LicenseTexts.assertKeptIn(project.resolve("target/app.jar"));

        assertThat(Programs.run(java(List.of("-jar", "target/app.jar")))).contains("value=300");
    }

    /** The new call uses a record pattern. Development mode releases it at the next start. */
    private void addACallAndSeeItsFindingInTheBuild() throws Exception {
        edit("src/main/java/example/Assets.java", "    public Assets() {\n", """
                    public record Appraise(String id, long increase) implements Call<Void> {}

                    private void appraise(Object call, CallContext context) throws ContractRevert {
                        switch (call) {
                            case Appraise(String id, long increase) when increase > System.nanoTime() * 0 -> {
                                Asset old = find(id, context);
                                assets.put(context, id, new Asset(old.owner(), old.value() + increase));
                            }
                            default -> throw new ContractRevert("NO_INCREASE", "The increase must be positive");
                        }
                    }

                    public Assets() {
                """);
        edit(
                "src/main/java/example/Assets.java",
                "voidCall(Create",
                "voidCall(Appraise.class, this::appraise); voidCall(Create");
        Programs.Ended rejected = Programs.attempt(maven());
        assertThat(rejected.code()).isNotZero();
        assertThat(rejected.output()).containsPattern("Assets.java:\\[29,\\d+] System.nanoTime: use context.timestamp");

        edit("src/main/java/example/Assets.java", "System.nanoTime() * 0", "0");
        edit("pom.xml", "  </dependencies>\n\n  <build>", """
                    <dependency>
                      <groupId>org.tallystick</groupId>
                      <artifactId>tallystick-client</artifactId>
                      <version>${tallystick.version}</version>
                    </dependency>
                  </dependencies>

                  <build>""");
        for (String name : List.of("Node.java", "Client.java")) {
            try (InputStream source = getClass().getResourceAsStream("journey/" + name + ".txt")) {
                Files.copy(source, project.resolve("src/main/java/example/" + name));
            }
        }
        Programs.run(maven());
        assertThat(Programs.run(java(List.of("-jar", "target/app.jar")))).contains("value=300");
        Files.copy(project.resolve("target/app.jar"), project.resolve("before.jar"));
    }

    private void growToFourValidators() throws Exception {
        for (int node = 0; node < NODES; node++) {
            addresses.add(freeAddress());
            gateways.add(freeAddress());
        }
        for (int node = 0; node < NODES; node++) {
            startNode(node, "before.jar");
        }
        chainId = nodes[0].awaitLine("open ").substring("open ".length());
        for (Program node : nodes) {
            assertThat(node.awaitLine("open ")).endsWith(chainId);
        }
        assertThat(nodes[0].ask("add node1/card.json node2/card.json node3/card.json"))
                .endsWith("with 4 validators");
        for (Program node : nodes) {
            node.ask("ready");
        }
    }

    private void callWhileAGatewayIsKilled() throws Exception {
        String account = startClient("before.jar", "id").awaitLine("account ").substring("account ".length());
        nodes[1].ask("admit " + account);
        Program client = startClient("before.jar", "load");
        client.awaitLine("100 calls are final");
        nodes[1].kill();
        assertThat(client.lines("all ")).as("calls are still in flight").isEmpty();

        client.awaitLine("all 1000 calls are final");
        client.awaitSuccess();
        startNode(1, "before.jar");
        nodes[1].ask("ready");
    }

    private void addAFieldAndRelease() throws Exception {
        String assets = "src/main/java/example/Assets.java";
        edit(assets, "Asset(AccountId owner, long value) {}", """
                Asset(AccountId owner, long value, @Added java.util.Optional<AccountId> appraiser) {
                        Asset(AccountId owner, long value) {
                            this(owner, value, java.util.Optional.empty());
                        }
                    }""");
        edit(assets, "old.value() + increase)", "old.value() + increase, java.util.Optional.of(context.sender()))");
        edit(assets, "super(\"assets\", 1)", "super(\"assets\", 3)"); // development mode has assigned version 2
        Programs.run(maven());

        nodes[0].awaitSuccess();
        startNode(0, "target/app.jar");
        nodes[0].ask("release");
    }

    private void readTheHistoryAcrossBothVersions() throws Exception {
        Program client = startClient("target/app.jar", "history");
        client.awaitSuccess();
        List<String> history = client.lines("Asset[").toList();

        assertThat(history).hasSize(1 + 1000 + 1);
        assertThat(history.get(0)).contains("value=500501", "appraiser=Optional[");
        assertThat(history.subList(1, history.size())).allMatch(asset -> asset.contains("appraiser=Optional.empty"));
        long[] values = history.stream()
                .mapToLong(asset -> Long.parseLong(asset.replaceAll(".*value=(\\d+).*", "$1")))
                .toArray();
        assertThat(IntStream.rangeClosed(1, 1000)
                        .mapToLong(index -> values[index] - values[index + 1])
                        .sorted()
                        .toArray())
                .as("each increase was applied exactly once")
                .isEqualTo(LongStream.rangeClosed(1, 1000).toArray());
    }

    private void startNode(int index, String jar) throws IOException {
        List<String> peers = new ArrayList<>(addresses);
        String own = peers.remove(index);
        List<String> arguments = new ArrayList<>(
                List.of(index == 0 ? "ledger" : "node" + index, own, gateways.get(index), String.join(",", peers)));
        if (index > 0) {
            arguments.add("ledger/genesis.json");
        }
        nodes[index] = start(jar, "example.Node", arguments);
    }

    /** The client starts with the gateway of node 1, and falls back to that of node 0. */
    private Program startClient(String jar, String command) throws IOException {
        return start(
                jar,
                "example.Client",
                List.of(command, chainId, "http://" + gateways.get(1), "http://" + gateways.get(0)));
    }

    private Program start(String jar, String mainClass, List<String> arguments) throws IOException {
        List<String> all = new ArrayList<>(List.of("--enable-native-access=ALL-UNNAMED", "-cp", jar, mainClass));
        all.addAll(arguments);
        Path log = directory.resolve("program-" + programs.size() + ".log");
        Program program = new Program(
                java(all).redirectErrorStream(true).redirectOutput(log.toFile()).start(), log);
        programs.add(program);
        return program;
    }

    private ProcessBuilder java(List<String> arguments) {
        List<String> command = new ArrayList<>(
                List.of(JAVA_25 + "/bin/java", "-Xmx384m", "-XX:TieredStopAtLevel=1", "-Djava.io.tmpdir=" + directory));
        command.addAll(arguments);
        return new ProcessBuilder(command).directory(project.toFile());
    }

    private ProcessBuilder maven() {
        String platform = System.getProperty("os.arch").equals("aarch64") ? "linux-aarch64" : "linux64";
        return repository.build(project, JAVA_25, "mvn -B package -Dplatform=" + platform);
    }

    private void edit(String file, String before, String after) throws IOException {
        String text = Files.readString(project.resolve(file));
        assertThat(text).containsOnlyOnce(before);
        Files.writeString(project.resolve(file), text.replace(before, after));
    }

    private static String freeAddress() throws IOException {
        return "127.0.0.1:" + Nginx.freePort();
    }
}
