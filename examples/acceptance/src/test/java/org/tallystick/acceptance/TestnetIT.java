package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;
import static org.tallystick.acceptance.DeployGuide.tallystick;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.GenesisFile;
import org.tallystick.fixtures.Programs;

/** Runs what {@code tallystick testnet} writes, with a real Prometheus. */
@Timeout(900)
class TestnetIT {
    private static final String ISSUE = " call token Issue symbol=EUR amount=1 --new-account to=" + "1".repeat(64);
    private static final String JAVA_OPTIONS = "-Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

    @TempDir
    private Path directory;

    private final List<Process> services = new ArrayList<>();
    private Path net;
    private int port;

    @BeforeEach
    void installCliAndChoosePorts() throws IOException {
        net = directory.resolve("net");
        installCli(directory);
        port = freeBasePort();
    }

    /** Writes {@code bin/tallystick}, which runs the CLI's launcher on this class path. */
    static Path installCli(Path directory) throws IOException {
        Path cli = Files.writeString(
                Files.createDirectory(directory.resolve("bin")).resolve("tallystick"),
                "#!/bin/sh\njava='%s/bin/java' classpath='%s'\n. '%s'\n"
                        .formatted(
                                System.getProperty("java.home"),
                                System.getProperty("java.class.path"),
                                Path.of("../../ledger-core/server/cli/launch.sh")
                                        .toRealPath()));
        return Files.setPosixFilePermissions(cli, PosixFilePermissions.fromString("rwx------"));
    }

    static int freeBasePort() {
        return new Random() // below the ports that the system hands out, so that they stay free
                .ints(100, 20_000, 30_000)
                .filter(base -> IntStream.rangeClosed(base, base + 104).allMatch(TestnetIT::isFree))
                .findFirst()
                .orElseThrow();
    }

    private static boolean isFree(int port) {
        try (ServerSocket probe = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @AfterEach
    void stopEverything() throws Exception {
        services.forEach(process -> process.destroyForcibly().onExit().join());
        if (Files.exists(net.resolve("testnet.sh"))) {
            script("stop");
        }
    }

    private ProcessBuilder shell(String line) {
        ProcessBuilder command = new ProcessBuilder("sh", "-ec", line).directory(directory.toFile());
        command.environment().put("PATH", directory.resolve("bin") + File.pathSeparator + System.getenv("PATH"));
        command.environment().put("JAVA_OPTS", JAVA_OPTIONS);
        command.environment().put("GRAFANA_HOME", directory.resolve("absent").toString());
        return command;
    }

    private String script(String arguments) throws Exception {
        return Programs.run(shell("sh net/testnet.sh " + arguments));
    }

    private JsonNode prometheus(String path) throws Exception {
        return new ObjectMapper()
                .readTree(Programs.standardOutput(
                        shell("curl -fsS --noproxy '*' 'http://127.0.0.1:" + port + "/api/v1/" + path + "'")));
    }

    private void awaitInstances(String query, String... nodes) {
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(
                        () -> assertThat(prometheus("query?query=" + query).findValuesAsText("instance"))
                                .as(query)
                                .containsExactlyInAnyOrder(nodes));
    }

    @Test
    void theGuidesCommandsRunANetworkThatPrometheusMonitorsAndThatResumes() throws Exception {
        List<String> guide = DeployGuide.section("Start a test network").commands("tallystick", "sh");
        Programs.run(shell(guide.get(0) + " --validators 2 --observers 1 --base-port " + port));
        assertThat(Programs.run(shell(guide.get(1)))).contains("grafana is not installed");
        tallystick("-d " + net.resolve("observer1") + ISSUE);
        awaitInstances("tallystick_transactions_total%3E0", "node1", "node2", "observer1");
        assertThat(prometheus("rules").findValuesAsText("name")).contains("TallystickQuorumLost");
        assertThat(script("start node1")).contains("running already");

        script("stop observer1");
        awaitInstances("ALERTS%7Balertname=\"TallystickNodeDown\"%7D", "observer1");
        try (ServerSocket occupied = new ServerSocket(port + 103, 1, InetAddress.getLoopbackAddress())) {
            Programs.Ended failed = Programs.attempt(shell("sh net/testnet.sh start observer1"));
            assertThat(failed.code()).isOne();
            assertThat(failed.output()).contains("observer1 has not started", ":" + (port + 103));
        }
        script("start observer1");
        awaitInstances("tallystick_block_height%3E0", "node1", "node2", "observer1");

        Programs.run(shell(guide.get(2)));
        Programs.run(shell(guide.get(3)));
        assertThat(script("status")).doesNotContain("running");
    }

    @Test
    void nodesOnSeveralHostsAreStartedByNameAndScrapedOverTls() throws Exception {
        tallystick("testnet " + net + " --validators 2 --engine poa --hosts 127.0.0.2,localhost --base-port " + port);
        assertThat(Programs.attempt(shell("sh net/testnet.sh start")).output()).contains("start node1");
        Files.writeString(
                Files.createDirectory(net.resolve("run")).resolve("node1.pid"),
                ProcessHandle.current().pid() + "\n");
        assertThat(script("status node1")).as("a reused process id").contains("stopped");

        script("start node1 node2 prometheus");
        awaitInstances("tallystick_ready==1", "node1", "node2");
        tallystick("-d " + net.resolve("node2") + ISSUE);
    }

    @Test
    void theComposeFileCreatesAFourNodeNetwork() throws Exception {
        assumeThat(Programs.isInstalled("docker-compose"))
                .as("docker-compose is on the path")
                .isTrue();
        tallystick("testnet " + net + " --for compose --base-port " + port);
        JsonNode compose = new ObjectMapper()
                .readTree(Programs.standardOutput(shell("cd net && docker-compose config --format json")))
                .get("services");
        assertThat(compose.findValuesAsText("host_ip")).hasSize(6).containsOnly("127.0.0.1");
        assertThat(compose.at("/grafana/environment/GF_SERVER_HTTP_PORT").asText())
                .isEqualTo(compose.at("/grafana/ports/0/target").asText());
        Programs.run(shell("chmod -R 777 net/node4")); // as Docker Desktop shows a Windows folder
        Programs.run(setup(compose, net));

        String[] nodes = {"node1", "node2", "node3", "node4"};
        Files.writeString(directory.resolve("dns"), "127.0.0.1 localhost " + String.join(" ", nodes) + "\n");
        for (String node : nodes) {
            Path volume = volumeOf(compose.get(node));
            assertThat(GenesisFile.load(volume.resolve("genesis.json"))
                            .validators()
                            .size())
                    .isEqualTo(4);
            startNode(compose.get(node), volume);
        }
        startPrometheus(compose.get("prometheus"));
        awaitInstances("tallystick_ready==1", nodes);
        tallystick("-d " + volumeOf(compose.get("node1")) + ISSUE);
        // The rate limit counts elapsed time, and Prometheus has the same address, so a busy machine can cause a 429.
        String curl = "curl -fsS --retry 40 --cacert net/ca.pem --noproxy '*' --connect-to ::127.0.0.1: https://";
        for (String host : List.of("node1", "localhost")) {
            Programs.run(shell(
                    curl + host + ":" + compose.at("/node1/ports/0/published").asText() + "/v1/status"));
        }

        Files.writeString(net.resolve("node1/tallystick.properties"), "# edited");
        Programs.run(setup(compose, net));
        assertThat(directory.resolve("volumes/node1/tallystick.properties")).hasContent("# edited");
        tallystick("testnet " + directory.resolve("other") + " --for compose");
        assertThat(Programs.attempt(setup(compose, directory.resolve("other"))).output())
                .contains("The volumes belong to another test network");
    }

    private Path volumeOf(JsonNode service) {
        return directory
                .resolve("volumes")
                .resolve(service.at("/volumes/0/source").asText());
    }

    /** The setup service, with directories for its mounts. The files stay this user's, who runs the nodes here. */
    private ProcessBuilder setup(JsonNode compose, Path project) throws IOException {
        String script = compose.at("/setup/entrypoint/2")
                .asText()
                .replace("$$", "$")
                .replace("/tmp/", "./../")
                .replace("/testnet", project.toString())
                .replace(
                        "/nodes",
                        Files.createDirectories(directory.resolve("volumes")).toString());
        ProcessBuilder command = shell(script);
        command.environment().put("TAR_OPTIONS", "--no-same-owner");
        return command;
    }

    private void startNode(JsonNode service, Path volume) throws IOException {
        ProcessBuilder command =
                shell("exec tallystick " + service.at("/command/0").asText());
        service.get("environment")
                .properties()
                .forEach(variable -> command.environment()
                        .put(variable.getKey(), variable.getValue().asText()));
        command.environment().put("TALLYSTICK_DIRECTORY", volume.toString());
        command.environment().put("JAVA_OPTS", JAVA_OPTIONS + " -Djdk.net.hosts.file=" + directory.resolve("dns"));
        startService(command);
    }

    /** Prometheus cannot be given a file of host names, so its targets are changed to localhost. */
    private void startPrometheus(JsonNode service) throws IOException {
        Path mounted = Path.of(service.at("/volumes/0/source").asText());
        Path configuration = mounted.resolve("prometheus.yaml");
        Files.writeString(configuration, Files.readString(configuration).replaceAll("\"node\\d:", "\"localhost:"));
        ProcessBuilder command = new ProcessBuilder("prometheus");
        service.get("command")
                .forEach(word -> command.command()
                        .add(word.asText()
                                .replace("=/prometheus", "=" + directory.resolve("series"))
                                .replace("=" + service.at("/volumes/0/target").asText(), "=" + mounted)
                                .replace("0.0.0.0", "127.0.0.1")));
        startService(command);
    }

    private void startService(ProcessBuilder command) throws IOException {
        services.add(command.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(new File("target/compose.log")))
                .start());
    }
}
