package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.util.internal.logging.InternalLoggerFactory;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.tallystick.api.BuildInfo;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.fixtures.Programs;

/** The log and the metrics of real node processes. */
class NodeOutputIT extends Terminal {
    private static final String TOKEN = "a-token-of-the-operator";
    private static final String NOISE = "noise from ";
    private static final List<String> ONCE_PER_PROCESS = List.of(
            "tallystick_build_info{",
            "tallystick_disk_free_bytes ",
            "jvm_memory_used_bytes{area=\"heap\"} ",
            "jvm_gc_collection_seconds_sum{gc=\"Copy\"} ",
            "jvm_threads_current ",
            "process_cpu_seconds_total ",
            "process_resident_memory_bytes ",
            "process_open_fds ",
            "process_max_fds ",
            "process_start_time_seconds ");

    /** A node whose libraries print in every way they can, once it gets a byte of input. */
    static final class NoisyNode {
        private NoisyNode() {}

        public static void main(String[] args) throws InterruptedException {
            new Thread(NoisyNode::makeNoise).start();
            TallystickCli.main(args);
        }

        private static void makeNoise() {
            try {
                System.in.read();
            } catch (IOException e) {
                throw new AssertionError(e);
            }
            System.out.println(NOISE + "stdout");
            System.err.println(NOISE + "stderr");
            Logger.getLogger("org.postgresql").warning(NOISE + "JUL");
            for (int port = 1; port <= 100; port++) {
                InternalLoggerFactory.getInstance("io.netty").warn(NOISE + "Netty, port {}", port);
            }
            throw new IllegalStateException(NOISE + "a thread");
        }
    }

    private Process startWithLog(String node, Class<?> main) throws IOException {
        ProcessBuilder command = java(System.getProperty("java.class.path"), main, "run", "-d", node);
        List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS").forEach(command.environment()::remove); // the JVM prints them
        command.command()
                .addAll(1, List.of("--enable-native-access=ALL-UNNAMED", "-Dsun.misc.unsafe.memory.access=allow"));
        return start(
                node,
                command.redirectErrorStream(true)
                        .redirectOutput(directory.resolve(node + ".log").toFile()));
    }

    /** Parses every line of a node's standard output and error. */
    private List<Map<String, String>> entries(String node) throws IOException, MalformedException {
        List<Map<String, String>> entries = new ArrayList<>();
        for (String line : Files.readAllLines(directory.resolve(node + ".log"))) {
            Map<String, String> entry = new HashMap<>();
            assertThat(line).startsWith("{\"@timestamp\"");
            for (var member : JsonText.parse(line).members().entrySet()) {
                entry.put(member.getKey(), member.getValue().text());
            }
            entries.add(entry);
        }
        return entries;
    }

    private List<String> messages(String node) throws IOException, MalformedException {
        return entries(node).stream().map(entry -> entry.get("message")).toList();
    }

    private void awaitLog(String node, String text) {
        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(() ->
                        assertThat(directory.resolve(node + ".log")).content().contains(text));
    }

    private void checkMetrics(String address) throws Exception {
        URLConnection connection =
                URI.create("http://" + address + "/metrics").toURL().openConnection();
        if (environment.containsKey("TALLYSTICK_GATEWAY_TOKEN_FILE")) {
            connection.setRequestProperty("authorization", "Bearer " + TOKEN);
        }
        Path file = directory.resolve("metrics");
        try (InputStream body = connection.getInputStream()) {
            Files.copy(body, file);
        }
        String text = Files.readString(file, StandardCharsets.UTF_8);
        ONCE_PER_PROCESS.forEach(series -> assertThat(text).containsOnlyOnce("\n" + series));
        assertThat(text).contains("version=\"" + BuildInfo.current().version() + "\"} 1\n");
        assertThat(Programs.run(new ProcessBuilder("sh", "-c", "promtool check metrics < \"$0\"", file.toString())))
                .isEmpty();
    }

    @Test
    void everythingThatANodePrintsIsJsonAndItsMetricsCoverTheProcess() throws Exception {
        String gateway = freeAddress();
        environment.putAll(Map.of(
                "TALLYSTICK_DEVELOPMENT", "true",
                "TALLYSTICK_LISTEN", "127.0.0.1:0",
                "TALLYSTICK_LOG_FORMAT", "json",
                "TALLYSTICK_GATEWAY_LISTEN", gateway,
                "TALLYSTICK_GATEWAY_PUBLIC", "metrics"));
        Process node = startWithLog("a", NoisyNode.class);
        assertThat(ok("a", "status --wait --timeout 200"))
                .contains(BuildInfo.current().describe());
        String chainId = member("id", "a", "status");
        node.getOutputStream().close();
        awaitLog("a", NOISE + "a thread");
        checkMetrics(gateway);
        stop("a");

        assertThat(messages("a"))
                .startsWith(BuildInfo.current().describe())
                .endsWith("The node has stopped.")
                .contains(NOISE + "stdout", NOISE + "stderr", NOISE + "JUL")
                .anyMatch(message -> message.startsWith("The node listens on"))
                .filteredOn(message -> message.contains(NOISE + "Netty"))
                .satisfiesExactly(
                        first -> assertThat(first).endsWith("port 1"),
                        count -> assertThat(count).contains("port 100 (repeated 99 times"));
        assertThat(entries("a"))
                .anyMatch(entry -> chainId.equals(entry.get("tallystick.ledger")))
                .anyMatch(entry -> entry.getOrDefault("error.stack_trace", "").contains("makeNoise"));
    }

    @Test
    void aFatalErrorIsJsonEvenIfItIsInTheSettings() throws Exception {
        Path settings = Files.createDirectory(directory.resolve("a")).resolve("tallystick.properties");
        Files.writeString(settings, "log.format=json\nlog.level=off\nlisen=x\n");

        assertThat(startWithLog("a", TallystickCli.class).waitFor()).isNotZero();

        assertThat(entries("a")).singleElement().satisfies(entry -> {
            assertThat(entry).containsEntry("log.level", "ERROR");
            assertThat(entry.get("message")).contains("lisen");
        });
        Files.writeString(settings, "log.format=xml\n");
        assertThat(type("a", "run").err()).contains("log.format", "text or json");
    }

    @Test
    void aHostCountsTheSameErrorForEachTenantAndHasTheProcessMetricsOnce() throws Exception {
        String gateway = freeAddress();
        ok("host", "init host --listen " + freeAddress());
        Files.setPosixFilePermissions(
                Files.writeString(directory.resolve("host/token"), TOKEN),
                PosixFilePermissions.fromString("rw-------"));
        environment.putAll(Map.of(
                "TALLYSTICK_TENANTS", "true",
                "TALLYSTICK_LOG_FORMAT", "json",
                "TALLYSTICK_GATEWAY_LISTEN", gateway,
                "TALLYSTICK_GATEWAY_TOKEN_FILE", "token"));
        startWithLog("host", TallystickCli.class);
        until("host", "status", BuildInfo.current().describe());
        for (String tenant : List.of("one", "two")) {
            Files.deleteIfExists(directory.resolve("genesis.json"));
            String id = member("id", "host", "create " + tenant + " host/card.json");
            ok("host", "tenant add " + tenant + " genesis.json " + id);
        }
        checkMetrics(gateway);
        stop("host");

        environment.put("TALLYSTICK_KEEP_BLOCKS", "1"); // too few, so no tenant opens
        startWithLog("host", TallystickCli.class);

        await().atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(entries("host"))
                        .filteredOn(entry -> entry.get("message").matches(".*has a problem.*keep-blocks.*repeated.*"))
                        .extracting(entry -> entry.get("tallystick.tenant"))
                        .contains("one", "two"));
    }
}
