package org.tallystick.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import kafka.Kafka;
import kafka.tools.StorageTool;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.connect.cli.ConnectDistributed;
import org.awaitility.core.ConditionFactory;
import org.tallystick.api.BuildInfo;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.fixtures.Programs;
import org.tallystick.node.cluster.ChildJvm;
import org.tallystick.node.internal.PortReservations;

/**
 * A KRaft broker and a distributed Connect worker, as processes. The worker has the connector only on its plugin path, unpacked
 * from the release's archive. Their logs are in {@code target/kafka-logs}.
 */
final class KafkaCluster implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final Path GUIDE = Path.of("../../../docs/start/sql.md");

    private final PortReservations ports = new PortReservations();
    private final String broker = "127.0.0.1:" + ports.reserve();
    private final String controller = "127.0.0.1:" + ports.reserve();
    private final String worker = "http://127.0.0.1:" + ports.reserve();
    private final HttpClient http = HttpClient.newHttpClient();
    private final List<Process> processes = new ArrayList<>();
    private final Path directory;
    private final Path logs;
    private Process workerProcess;

    KafkaCluster(Path directory, Class<?> test) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.logs = Files.createDirectories(Path.of("target", "kafka-logs", test.getSimpleName()));
    }

    static ConditionFactory patiently() {
        return await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(250)).pollInSameThread();
    }

    void start() throws Exception {
        Path plugins = Files.createDirectories(directory.resolve("plugins"));
        Path archive =
                Path.of("../target/tallystick-kafka-" + BuildInfo.current().version() + ".zip");
        Programs.run(new ProcessBuilder("unzip", "-q", archive.toString(), "-d", plugins.toString()));
        Path settings = Files.writeString(directory.resolve("broker.properties"), brokerSettings());
        Files.writeString(directory.resolve("worker.properties"), workerSettings(plugins));
        Programs.run(java(StorageTool.class, "format", "--cluster-id=" + Uuid.randomUuid(), "--config", settings));
        launch(java(Kafka.class, settings), "broker");
        startWorker();
    }

    private String brokerSettings() {
        return """
                process.roles=broker,controller
                node.id=1
                listeners=PLAINTEXT://%s,CONTROLLER://%s
                controller.listener.names=CONTROLLER
                controller.quorum.voters=1@%2$s
                log.dirs=%s
                offsets.topic.replication.factor=1
                offsets.topic.num.partitions=1
                transaction.state.log.replication.factor=1
                transaction.state.log.min.isr=1
                transaction.state.log.num.partitions=1
                transaction.abort.timed.out.transaction.cleanup.interval.ms=1000
                group.initial.rebalance.delay.ms=0
                group.min.session.timeout.ms=1000
                broker.session.timeout.ms=120000
                log.cleaner.dedupe.buffer.size=4000000
                """.formatted(broker, controller, directory.resolve("broker"));
    }

    private String workerSettings(Path plugins) {
        return """
                bootstrap.servers=%s
                listeners=%s
                plugin.path=%s
                plugin.discovery=service_load
                exactly.once.source.support=enabled
                group.id=connect
                key.converter=org.apache.kafka.connect.json.JsonConverter
                value.converter=org.apache.kafka.connect.json.JsonConverter
                config.storage.topic=connect-configs
                config.storage.replication.factor=1
                offset.storage.topic=connect-offsets
                offset.storage.replication.factor=1
                offset.storage.partitions=1
                status.storage.topic=connect-status
                status.storage.replication.factor=1
                status.storage.partitions=1
                scheduled.rebalance.max.delay.ms=0
                """.formatted(broker, worker, plugins);
    }

    /** The class path has Kafka, and the node's jar only for the watchdog that ends a process with its parent. */
    private static ProcessBuilder java(Class<?> main, Object... arguments) throws URISyntaxException {
        Path watchdog = Path.of(ChildJvm.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        List<String> words = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        words.addAll(ChildJvm.command(main)
                .jvmOptions("-Xmx384m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")
                .jvmOptions("-Dorg.slf4j.simpleLogger.showDateTime=true")
                .arguments(arguments)
                .javaArguments("target/lib/*" + File.pathSeparator + watchdog, List.of()));
        return new ProcessBuilder(words);
    }

    private Process launch(ProcessBuilder command, String name) throws IOException {
        Process process = command.redirectErrorStream(true)
                .redirectOutput(logOf(name, processes.size()).toFile())
                .start();
        processes.add(process);
        return process;
    }

    private Path logOf(String name, int process) {
        return logs.resolve(name + "-" + process + ".log");
    }

    void startWorker() throws Exception {
        workerProcess = launch(java(ConnectDistributed.class, directory.resolve("worker.properties")), "worker");
        patiently()
                .failFast("the worker has exited; see " + logs, () -> !workerProcess.isAlive())
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> request("GET", "/health", Map.of()).statusCode() == 200);
    }

    void awaitWorkerLog(String text) {
        patiently()
                .until(() -> Files.readString(logOf("worker", processes.indexOf(workerProcess)))
                        .contains(text));
    }

    /** Sends SIGKILL. */
    void killWorker() throws InterruptedException {
        workerProcess.destroyForcibly().waitFor();
    }

    HttpResponse<String> request(String method, String path, Map<String, ?> body)
            throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(worker + path))
                .timeout(TIMEOUT)
                .header("Content-Type", "application/json")
                .method(
                        method,
                        body.isEmpty()
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofString(JsonText.compact(body)))
                .build();
        return http.send(request, HttpResponse.BodyHandlers.ofString());
    }

    /** Repeats a request while the worker is rebalancing or busy, and returns the body of its successful response. */
    String require(String method, String path, Map<String, ?> body) {
        HttpResponse<String> response = patiently()
                .until(() -> request(method, path, body), last -> last.statusCode() != 409 && last.statusCode() < 500);
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
        return response.body();
    }

    /** Returns the guide's settings, with a test's own ledger and topic. */
    static Map<String, String> connectorSettings(Map<String, String> own) throws IOException, MalformedException {
        String guide = Files.readString(GUIDE);
        Map<String, String> settings = new HashMap<>();
        int start = guide.indexOf('{', guide.indexOf("## Publish events to Kafka"));
        JsonNode example = JsonText.parse(guide.substring(start, guide.indexOf('}', start) + 1));
        for (Map.Entry<String, JsonNode> setting : example.members().entrySet()) {
            settings.put(setting.getKey(), setting.getValue().text());
        }
        assertThat(ConnectorSettings.definition().names())
                .containsAll(settings.keySet().stream()
                        .filter(name -> name.startsWith("ledger."))
                        .toList());
        settings.remove(ConnectorSettings.CONTRACT);
        settings.remove(ConnectorSettings.TRUST_FILE);
        settings.putAll(own);
        return settings;
    }

    void configure(String connector, Map<String, String> settings) throws IOException, MalformedException {
        require("PUT", "/connectors/" + connector + "/config", connectorSettings(settings));
    }

    /** Restarts a connector with a Kafka transaction that stays open, until the connector is configured again. */
    void configureWithoutCommits(String connector, Map<String, String> settings)
            throws IOException, MalformedException {
        Map<String, String> changed = new HashMap<>(settings);
        changed.putAll(Map.of(
                "transaction.boundary", "interval",
                "transaction.boundary.interval.ms", "800000",
                "producer.override.transaction.timeout.ms", "900000"));
        control(connector, "stop", "STOPPED");
        configure(connector, changed);
        control(connector, "resume", "RUNNING");
    }

    /** Stops or resumes a connector, and returns its status once its task is gone, or has a state. */
    String control(String connector, String action, String state) {
        require("PUT", "/connectors/" + connector + "/" + action, Map.of());
        return awaitStatus(
                connector, state.equals("STOPPED") ? "\"tasks\":[]" : "\"id\":0,\"state\":\"" + state + "\"");
    }

    /** Waits until the JSON of a connector's status, which includes its task's, has a text; and returns it. */
    private String awaitStatus(String connector, String text) {
        return patiently()
                .until(
                        () -> request("GET", "/connectors/" + connector + "/status", Map.of())
                                .body(),
                        status -> status.contains(text));
    }

    /** Reads a topic's committed records from its start, until they meet a condition and no more are there. */
    List<ConsumerRecord<String, String>> read(String topic, Predicate<List<ConsumerRecord<String, String>>> isEnough) {
        return read(topic, "read_committed", isEnough);
    }

    List<ConsumerRecord<String, String>> read(
            String topic, String isolation, Predicate<List<ConsumerRecord<String, String>>> isEnough) {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", broker, "isolation.level", isolation, "auto.offset.reset", "earliest");
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        TopicPartition partition = new TopicPartition(topic, 0);
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            patiently().pollInterval(Duration.ofMillis(1)).untilAsserted(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(records::add);
                assertThat(isEnough.test(records)
                                && consumer.currentLag(partition).orElse(1) == 0)
                        .as("%s has enough records, with %d; see %s", topic, records.size(), logs)
                        .isTrue();
            });
        }
        return records;
    }

    /** Returns the text at a path in a record's JSON value. */
    static String member(ConsumerRecord<String, String> record, String... path) {
        try {
            JsonNode node = JsonText.parse(record.value());
            for (String name : path) {
                node = node.members().get(name);
            }
            return node.text();
        } catch (MalformedException e) {
            throw new AssertionError(record.value(), e);
        }
    }

    @Override
    public void close() throws InterruptedException {
        for (Process process : processes) {
            process.destroyForcibly().waitFor();
        }
        ports.close();
    }
}
