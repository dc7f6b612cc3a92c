package org.tallystick.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.Tallystick;
import org.tallystick.node.internal.PortReservations;

/** Uses the connector as the guide does: from its archive, through the worker's REST API, and signed in to a closed ledger. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(900)
class KafkaConnectIT {
    private static final String PASSPHRASE = "open sesame";

    private final PortReservations ports = new PortReservations();
    private final String gateway = "127.0.0.1:" + ports.reserve();
    private Path directory;
    private Tallystick ledger;
    private KafkaCluster kafka;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        directory = temporary;
        ledger = open();
        kafka = new KafkaCluster(directory.resolve("kafka"), getClass());
        kafka.start();
    }

    private Tallystick open() {
        return Tallystick.builder(directory.resolve("ledger"))
                .passphrase(PASSPHRASE.toCharArray())
                .gateway(gateway)
                .setting("keep-blocks", "256")
                .open();
    }

    @AfterAll
    void stop() throws Exception {
        kafka.close();
        ledger.close();
        ports.close();
    }

    @Test
    void thePluginHasNeitherNettyNorRocksDbNorKafka() throws Exception {
        try (Stream<Path> files = Files.walk(directory.resolve("kafka/plugins"))) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .anyMatch(name -> name.startsWith("tallystick-client"))
                    .noneMatch(name -> name.matches("(netty|rocksdb|kafka|connect|slf4j).*"));
        }
    }

    @Test
    void theWorkerRejectsWrongSettingsWithTheirReasons() throws Exception {
        Map<String, String> wrong = settings("ledger.log", "wrong");
        wrong.putAll(Map.of("ledger.store", "prices", "ledger.lag", "audit"));

        HttpResponse<String> response =
                kafka.request("PUT", "/connectors/wrong/config", KafkaCluster.connectorSettings(wrong));

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body())
                .contains("set exactly one of", "there is no setting ledger.lag")
                .doesNotContain(PASSPHRASE);
    }

    @Test
    void aWorkerThatIsKilledInsideATransactionPublishesEachEntryOnce() throws Exception {
        Map<String, String> settings = settings("ledger.log", "audit");
        kafka.configure("audit", settings);
        append("audit", 0, 100);
        kafka.read("audit", records -> records.size() >= 100);
        kafka.configureWithoutCommits("audit", settings);
        append("audit", 100, 200);
        kafka.read("audit", "read_uncommitted", records -> records.size() >= 200);

        kafka.killWorker();
        append("audit", 200, 300);
        kafka.startWorker();
        kafka.read("audit", "read_uncommitted", records -> records.size() >= 400);
        kafka.configure("audit", settings);

        assertThat(textsOf(kafka.read("audit", records -> records.size() >= 300)))
                .isEqualTo(numbers(0, 300));
    }

    @Test
    void aTaskOutlastsAnOutageThatIsLongerThanTheClientsTimeout() throws Exception {
        append("outage", 0, 10);
        Map<String, String> settings = settings("ledger.log", "outage");
        ledger.close();
        try {
            kafka.configure("outage", settings);
            kafka.awaitWorkerLog("RetriableException");
        } finally {
            ledger = open();
        }
        append("outage", 10, 20);

        assertThat(textsOf(kafka.read("outage", records -> records.size() >= 20)))
                .isEqualTo(numbers(0, 20));
    }

    @Test
    void aQuietConnectorSurvivesPruningAndAStoppedOneReportsIt() throws Exception {
        Map<String, String> settings = settings("ledger.store", "prices");
        settings.put("ledger.start.height", Long.toString(ledger.head().height()));
        kafka.configure("prices", settings);
        put("prices", "apple");
        kafka.read("prices", records -> !records.isEmpty());
        for (int round = 0; round < 3; round++) {
            makeBlocks(100);
            long due = ledger.head().height() - ContractFeed.BLOCKS_PER_HEARTBEAT;
            KafkaCluster.patiently()
                    .until(() ->
                            numberAfter("\"height\":", kafka.require("GET", "/connectors/prices/offsets", Map.of()))
                                    >= due);
        }
        kafka.control("prices", "stop", "STOPPED");
        put("prices", "pear");
        kafka.control("prices", "resume", "RUNNING");
        kafka.read("prices", records -> records.size() >= 2);

        kafka.control("prices", "stop", "STOPPED");
        put("prices", "pruned");
        makeBlocks(300);
        put("prices", "plum");
        String status = kafka.control("prices", "resume", "FAILED");
        assertThat(status).contains("the gateways have pruned blocks that this connector has not published");

        kafka.control("prices", "stop", "STOPPED");
        kafka.require("DELETE", "/connectors/prices/offsets", Map.of());
        settings.put("ledger.start.height", Long.toString(numberAfter("ledger.start.height to ", status)));
        kafka.configure("prices", settings);
        kafka.control("prices", "resume", "RUNNING");
        assertThat(kafka.read("prices", records -> records.size() >= 3))
                .map(ConsumerRecord::key)
                .containsExactly("apple", "pear", "plum");
    }

    private Map<String, String> settings(String source, String name) {
        Map<String, String> settings = new HashMap<>(Map.of(source, name, "topic", name));
        settings.put("ledger.gateways", "http://" + gateway);
        settings.put("ledger.trust.file", directory.resolve("ledger/trust.json").toString());
        settings.put("ledger.key.file", directory.resolve("ledger/account.p12").toString());
        settings.put("ledger.key.passphrase", PASSPHRASE);
        return settings;
    }

    private static long numberAfter(String prefix, String text) {
        Matcher number = Pattern.compile(Pattern.quote(prefix) + "(\\d+)").matcher(text);
        return number.find() ? Long.parseLong(number.group(1)) : -1;
    }

    private static List<String> numbers(int from, int to) {
        return IntStream.range(from, to).mapToObj(Integer::toString).toList();
    }

    private static List<String> textsOf(List<ConsumerRecord<String, String>> records) {
        return records.stream()
                .map(record -> KafkaCluster.member(record, "content", "text"))
                .toList();
    }

    private void append(String log, int from, int to) {
        numbers(from, to).stream().map(ledger.log(log)::append).toList().forEach(CompletableFuture::join);
    }

    private void put(String store, String key) {
        ledger.keyValueStore(store).put(key, "1").join();
    }

    private void makeBlocks(int count) {
        for (int block = 0; block < count; block++) {
            put("other", "key");
        }
    }
}
