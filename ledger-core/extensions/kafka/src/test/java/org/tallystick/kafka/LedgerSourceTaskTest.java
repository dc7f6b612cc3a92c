package org.tallystick.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTaskContext;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AppendOnlyLog;
import org.tallystick.api.KeyValueStore;
import org.tallystick.api.Ledger;
import org.tallystick.api.Retention;
import org.tallystick.codec.JsonText;
import org.tallystick.consensus.pow.PowEngine;
import org.tallystick.consensus.pow.PowSettings;
import org.tallystick.contract.Added;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.contract.store.LogContract;
import org.tallystick.crypto.KeyFile;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.node.cluster.LocalCluster;

/** Runs the task against a real node, and stores its offsets as a worker does. */
@Tag("slow")
@Timeout(300)
class LedgerSourceTaskTest {
    private static final String HEARTBEATS = "tallystick-heartbeats";

    /** Well below the 30 s for which a client tries to connect. */
    private static final Duration PROMPTLY = Duration.ofSeconds(15);

    @TempDir
    Path directory;

    private final HttpGateway gateway = HttpGateway.listen("127.0.0.1", 0).publicScope("");
    private final Map<Map<String, ?>, Map<String, Object>> offsets = new HashMap<>();
    private final List<LedgerSourceTask> tasks = new ArrayList<>();
    private Ledger node;

    /** Emits events of two types in turn. */
    public static final class Door extends RecordContract {
        public record Swing(int times) implements Call<Void> {}

        public record Opened(int number) implements Event {}

        public record Closed(int number) implements Event {}

        public Door() {
            super("door", 1);
            voidCall(Swing.class, (swing, context) -> {
                for (int number = 0; number < swing.times(); number++) {
                    context.emit(new Door.Opened(number));
                    context.emit(new Closed(number));
                }
            });
        }
    }

    /** Has an event that the first version lacks. */
    public static final class LockableDoor extends RecordContract {
        public record Locked(long code) implements Event {}

        public LockableDoor() {
            super("door", 2);
            voidCall(Door.Swing.class, (swing, context) -> context.emit(new Locked(7)));
        }
    }

    /** Adds a field to an event of the first version. */
    public static final class WideDoor extends RecordContract {
        public record Opened(int number, @Added Optional<Integer> width) implements Event {}

        public WideDoor() {
            super("door", 2);
            voidCall(Door.Swing.class, (swing, context) -> context.emit(new WideDoor.Opened(1, Optional.of(80))));
        }
    }

    @BeforeEach
    void openTheNode() {
        node = open("node", gateway);
    }

    private Ledger open(String name, HttpGateway service) {
        Ledger opened = Town.node(
                        directory.resolve(name),
                        genesis -> genesis.contract(LogContract.ID, 1).contract(KeyValueContract.ID, 1),
                        new Door())
                .retention(Retention.ofBlocks(Retention.MIN_BLOCKS))
                .acceptDecidedCode()
                .service(service)
                .open();
        opened.ready().join();
        return opened;
    }

    @AfterEach
    void closeAll() {
        tasks.forEach(LedgerSourceTask::stop);
        node.close();
    }

    @Test
    void aContractsEventsKeepTheirOrderAndResumeInsideATransaction() throws Exception {
        Town.call(node, new Door.Swing(2));
        Town.call(node, Town.grant(1, 100, "of another contract"));
        Town.call(node, new Door.Swing(1));

        List<SourceRecord> all = poll(start("ledger.contract", "door"), 6);
        commit(all.get(2));

        assertThat(all)
                .map(record -> member(record, "name") + " " + member(record, "value"))
                .containsExactly(
                        "Opened {number=0}",
                        "Closed {number=0}",
                        "Opened {number=1}",
                        "Closed {number=1}",
                        "Opened {number=0}",
                        "Closed {number=0}");
        assertThat(all).allMatch(record -> record.key().equals("door"));
        assertThat(poll(start("ledger.contract", "door"), 3)).isEqualTo(all.subList(3, 6));
    }

    @Test
    void eventsAreSelectedByName() throws Exception {
        Town.call(node, new Door.Swing(2));

        assertThat(poll(start("ledger.contract", "door", "ledger.events", "Closed"), 2))
                .map(record -> member(record, "name"))
                .containsExactly("Closed", "Closed");
        assertFails(start("ledger.contract", "door", "ledger.events", "Shut"), "Shut", "Closed");
        assertFails(start("ledger.contract", "gate"), "gate", "door");
    }

    @Test
    void anEventThatAReleaseAddsIsPublished() throws Exception {
        assertThat(valuePublishedAfter(new LockableDoor())).isEqualTo(Map.of("code", "7"));
    }

    @Test
    void aFieldThatAReleaseAddsIsPublished() throws Exception {
        assertThat(valuePublishedAfter(new WideDoor())).isEqualTo(Map.of("number", 1, "width", 80));
    }

    private Object valuePublishedAfter(RecordContract release) throws InterruptedException {
        LedgerSourceTask task = start("ledger.contract", "door");
        Town.call(node, new Door.Swing(1));
        poll(task, 2);

        Town.release(node, release);
        while (node.state().schemas().get("door").schema().version() < 2) {
            makeBlocks(1);
        }
        Town.call(node, new Door.Swing(1));
        return member(poll(task, 1).get(0), "value");
    }

    @Test
    void anEventHasTheGatewaysJsonForm() throws Exception {
        Town.call(node, Town.grant(1, 100, Town.NASTY));
        Map<Object, Object> published = new HashMap<>(
                (Map<?, ?>) poll(start("ledger.contract", "grants"), 1).get(0).value());

        assertThat(published.remove("index")).isEqualTo(0);
        try (Stream<String> lines =
                request(HttpRequest.newBuilder(gateway.uri().resolve("/v1/streams/events?contract=grants&from=1")))) {
            String data =
                    lines.filter(line -> line.contains("Given")).findFirst().orElseThrow();
            assertThat(new HashMap<Object, Object>(json(data.substring("data:".length()))))
                    .containsAllEntriesOf(published);
        }
    }

    @Test
    void aLogEntryHasTheGatewaysJsonForm() throws Exception {
        log(node).append(Town.NASTY).join();
        log(node).append(Bytes.utf8("x".repeat(50_000))).join();

        try (Stream<String> lines = request(HttpRequest.newBuilder(
                        gateway.uri().resolve("/v1/contracts/log/queries/Read"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"log\":\"audit\",\"from\":\"0\",\"limit\":10}")))) {
            Map<?, ?> page = (Map<?, ?>) json(String.join("", lines.toList())).get("value");
            assertThat(poll(start("ledger.log", "audit"), 2).stream()
                            .map(SourceRecord::value)
                            .toList())
                    .isEqualTo(page.get("entries"));
        }
    }

    @Test
    void aStoresChangesHaveTheirKeys() throws Exception {
        store("prices").put("apple", "1").join();
        store("stock").put("pear", "2").join();
        store("prices").delete("apple").join();

        assertThat(poll(start("ledger.store", "prices"), 2))
                .map(record -> record.key() + " " + ((Map<?, ?>) member(record, "value")).get("kind"))
                .containsExactly("apple PUT", "apple DELETE");
    }

    @Test
    void aLogThatIsLongerThanTheQueueResumesAfterItsBlocksArePruned() throws Exception {
        List<String> texts =
                IntStream.range(0, 1_000).mapToObj(Integer::toString).toList();
        texts.stream().map(log(node)::append).toList().forEach(CompletableFuture::join);
        commit(poll(start("ledger.log", "audit"), 10).get(9));
        makeBlocks(300);

        assertThat(poll(start("ledger.log", "audit"), 990))
                .<Object>map(record -> ((Map<?, ?>) member(record, "content")).get("text"))
                .isEqualTo(texts.subList(10, 1_000));
    }

    @Test
    void heartbeatsKeepAQuietConnectorAheadOfPruning() throws Exception {
        store("prices").put("apple", "1").join();
        LedgerSourceTask task = start("ledger.store", "prices");
        commit(poll(task, 1).get(0));
        List<SourceRecord> heartbeats = new ArrayList<>();
        for (int round = 0; round < 3; round++) {
            makeBlocks(100);
            long due = node.head().height() - ContractFeed.BLOCKS_PER_HEARTBEAT;
            heartbeats.addAll(poll(
                    task,
                    records -> records.stream()
                            .anyMatch(record -> (long) record.sourceOffset().get("height") >= due)));
        }
        heartbeats.forEach(this::commit);
        task.stop();
        store("prices").put("pear", "2").join();

        assertThat(heartbeats)
                .hasSizeLessThan(15)
                .allMatch(record -> record.topic().equals(HEARTBEATS));
        assertThat(poll(start("ledger.store", "prices"), 1))
                .map(SourceRecord::key)
                .containsExactly("pear");
    }

    @Test
    void aHeartbeatNeverOvertakesAnEvent() throws Exception {
        for (int call = 0; call < 20; call++) {
            Town.call(node, new Door.Swing(10));
        }
        makeBlocks(40);

        List<SourceRecord> records = poll(
                start("ledger.contract", "door"),
                seen -> seen.stream().anyMatch(record -> record.topic().equals(HEARTBEATS)));

        assertThat(records).hasSize(401);
    }

    @Test
    void prunedBlocksFailTheTaskUntilTheOperatorAcceptsTheGap() throws Exception {
        Town.call(node, new Door.Swing(1));
        commit(poll(start("ledger.contract", "door"), 2).get(1));
        makeBlocks(300);
        Town.call(node, new Door.Swing(1));

        String message = assertFails(start("ledger.contract", "door"), "pruned", "ledger.start.height");
        String height = message.replaceFirst(".* to (\\d+) or later", "$1");
        offsets.clear();

        assertThat(poll(start("ledger.contract", "door", "ledger.start.height", height), 2))
                .hasSize(2);
    }

    @Test
    void anOffsetFromALostHistoryFailsTheTask() throws Exception {
        Town.call(node, new Door.Swing(1));
        log(node).append("lost").join();
        commit(poll(start("ledger.contract", "door"), 2).get(1));
        commit(poll(start("ledger.log", "audit"), 1).get(0));
        HttpGateway other = HttpGateway.listen("127.0.0.1", 0).publicScope("");

        try (Ledger restored = open("restored", other)) {
            for (int entry = 0; entry < 5; entry++) {
                log(restored).append("new").join();
            }
            String address = other.uri().toString();
            assertFails(start("ledger.contract", "door", "ledger.gateways", address), "was restored");
            assertFails(start("ledger.log", "audit", "ledger.gateways", address), "was restored");
        }
    }

    @Test
    void aLogThatIsShorterThanTheOffsetFailsTheTask() throws Exception {
        log(node).append("kept").join();
        log(node).append("lost").join();
        commit(poll(start("ledger.log", "audit"), 2).get(1));
        HttpGateway other = HttpGateway.listen("127.0.0.1", 0).publicScope("");

        try (Ledger restored = open("restored", other)) {
            String address = other.uri().toString();
            assertFails(start("ledger.log", "audit", "ledger.gateways", address), "has 0 entries", "was restored");
            log(restored).append("new").join();
            assertFails(start("ledger.log", "audit", "ledger.gateways", address), "has 1 entries", "was restored");
        }
    }

    @Test
    void aClosedLedgerNeedsAReadersKeyAndItsChainId() throws Exception {
        HttpGateway closed = HttpGateway.listen("127.0.0.1", 0).reader(Town.id(Town.FAMILY));
        node.close();
        node = open("node", closed);
        log(node).append("secret").join();
        Path file = directory.resolve("reader.p12");
        KeyFile.create(file, "account", Town.FAMILY, "open sesame".toCharArray());
        Map<String, String> settings = new HashMap<>(
                Map.of("ledger.log", "audit", "ledger.gateways", closed.uri().toString()));

        assertFails(start(settings), closed.uri().toString(), "the setting ledger.key.file");
        settings.putAll(Map.of("ledger.key.file", file.toString(), "ledger.key.passphrase", "open sesame"));
        assertThat(poll(start(settings), 1)).hasSize(1);
        settings.put("ledger.chain.id", Hash.ZERO.toString());
        assertFails(start(settings), closed.uri().toString());
    }

    @Test
    void aReaderOfOnlyTheLogContractPublishesVerifiedEntries() throws Exception {
        HttpGateway closed = HttpGateway.listen("127.0.0.1", 0);
        node.close();
        node = open("node", closed);
        for (String scope : List.of("client", "contracts/log")) {
            AccessContract.Holder reader = new AccessContract.Holder("reader", Town.id(Town.FAMILY), scope);
            Town.decide(node, new AccessContract.Grant(reader, AccessContract.Terms.UNLIMITED));
        }
        log(node).append("first").join();
        Path file = directory.resolve("reader.p12");
        KeyFile.create(file, "account", Town.FAMILY, "open sesame".toCharArray());
        Map<String, String> settings = Map.of(
                "ledger.log",
                "audit",
                "ledger.gateways",
                closed.uri().toString(),
                "ledger.key.file",
                file.toString(),
                "ledger.key.passphrase",
                "open sesame");

        commit(poll(start(settings), 1).get(0));
        log(node).append("second").join();

        assertThat(poll(start(settings), 1))
                .<Object>map(record -> member(record, "content"))
                .containsExactly(Map.of("text", "second"));
    }

    @Test
    void aTrustFileReplacesTheChainIdAndKeepsTheOffset() throws Exception {
        log(node).append("first").join();
        commit(poll(start("ledger.log", "audit"), 1).get(0));
        log(node).append("second").join();
        Path file = directory.resolve("copy.json");
        Map<String, String> settings = Map.of("ledger.log", "audit", "ledger.trust.file", file.toString());

        assertThatThrownBy(() -> start(settings)).hasMessageContainingAll("ledger.trust.file", "no trust file " + file);
        node.trust().save(file);

        assertThat(poll(start(settings), 1))
                .<Object>map(record -> member(record, "content"))
                .containsExactly(Map.of("text", "second"));
    }

    @Test
    void aLogOnAnotherBranchThanTheTrustFileIsNotPublished() throws Exception {
        log(node).append("3 lamps").join();
        Path file = directory.resolve("copy.json");
        node.trust().save(file);
        HttpGateway other = HttpGateway.listen("127.0.0.1", 0).publicScope("");

        try (Ledger rewritten = open("rewritten", other)) {
            for (int entry = 0; entry < 5; entry++) {
                log(rewritten).append("300 lamps").join();
            }
            String address = other.uri().toString();
            assertFails(
                    start("ledger.log", "audit", "ledger.gateways", address, "ledger.trust.file", file.toString()),
                    address);
        }
    }

    @Test
    void aLogWithoutProofsIsPublishedOnlyAfterTheOptOut() throws Exception {
        HttpGateway miners = HttpGateway.listen("127.0.0.1", 0).publicScope("");
        Parameters parameters = Parameters.DEFAULT.toBuilder()
                .engineSettings(PowSettings.of(1, 300, 10_000, 1_000).encode())
                .build();
        try (LocalCluster cluster = LocalCluster.in(directory.resolve("pow"))
                .validators(1)
                .engine(new PowEngine())
                .genesis(genesis -> genesis.parameters(parameters).openNetwork())
                .create()) {
            Ledger miner = cluster.start(0, builder -> builder.service(miners));
            miner.ready().join();
            log(miner).append("first").join();
            Map<String, String> settings = new HashMap<>(Map.of(
                    "ledger.log", "audit",
                    "ledger.gateways", miners.uri().toString(),
                    "ledger.chain.id", miner.chainId().toString()));

            assertFails(start(settings), "the setting ledger.unverified.reads");
            settings.put("ledger.unverified.reads", "true");
            assertThat(poll(start(settings), 1)).hasSize(1);
        }
    }

    @Test
    void anOutageAtStartupBlocksNeitherPollNorStop() throws Exception {
        log(node).append("first").join();
        URI address = gateway.uri();
        node.close();
        LedgerSourceTask stopped = start("ledger.log", "audit", "ledger.gateways", address.toString());
        LedgerSourceTask waiting = start("ledger.log", "audit", "ledger.gateways", address.toString());

        assertTimeoutPreemptively(PROMPTLY, () -> {
            assertThat(waiting.poll()).isEmpty();
            assertThat(stopped.poll()).isEmpty();
            stopped.stop();
        });

        node = open("node", HttpGateway.listen("127.0.0.1", address.getPort()).publicScope(""));
        assertThat(poll(waiting, 1)).hasSize(1);
        assertThat(stopped.poll()).isEmpty();
    }

    @Test
    void headersReachTheGateway() throws Exception {
        BlockingQueue<Headers> requests = new LinkedBlockingQueue<>();
        HttpServer proxy = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        proxy.createContext("/", exchange -> {
            requests.add(exchange.getRequestHeaders());
            exchange.sendResponseHeaders(403, -1);
            exchange.close();
        });
        proxy.start();
        try {
            String address = "http://127.0.0.1:" + proxy.getAddress().getPort();
            LedgerSourceTask task = start(
                    "ledger.log",
                    "audit",
                    "ledger.gateways",
                    address,
                    "ledger.headers",
                    "X-Api-Key: open:sesame\nX-Team: sales");

            assertThat(assertFails(task, address)).doesNotContain("sesame");
            assertThat(requests.take())
                    .containsEntry("X-Api-Key", List.of("open:sesame"))
                    .containsEntry("X-Team", List.of("sales"));
        } finally {
            proxy.stop(0);
        }
    }

    private static AppendOnlyLog log(Ledger ledger) {
        return ledger.log("audit").as(ledger.account(Town.MUNICIPALITY));
    }

    private KeyValueStore store(String name) {
        return node.keyValueStore(name).as(node.account(Town.MUNICIPALITY));
    }

    private void makeBlocks(int count) {
        for (int block = 0; block < count; block++) {
            store("other").put("key", "value").join();
        }
    }

    private static Stream<String> request(HttpRequest.Builder request) throws Exception {
        return HttpClient.newHttpClient()
                .send(request.build(), HttpResponse.BodyHandlers.ofLines())
                .body();
    }

    private static Map<?, ?> json(String text) throws Exception {
        return (Map<?, ?>) JsonText.valueOf(JsonText.parse(text));
    }

    private static Object member(SourceRecord record, String name) {
        return ((Map<?, ?>) record.value()).get(name);
    }

    /** A worker reads every integer back as a long. */
    private void commit(SourceRecord record) {
        Map<String, Object> offset = new HashMap<>(record.sourceOffset());
        offset.replaceAll((name, value) -> value instanceof Number number ? number.longValue() : value);
        offsets.put(record.sourcePartition(), offset);
    }

    private static String assertFails(LedgerSourceTask task, String... texts) {
        List<String> messages = new ArrayList<>();
        assertThatThrownBy(() -> poll(task, records -> !records.isEmpty()))
                .isInstanceOf(ConnectException.class)
                .isNotInstanceOf(RetriableException.class)
                .hasMessageContainingAll(texts)
                .satisfies(failure -> messages.add(failure.getMessage()));
        return messages.get(0);
    }

    /** Returns at least a number of records, without heartbeats. */
    private static List<SourceRecord> poll(LedgerSourceTask task, int count) throws InterruptedException {
        return poll(task, records -> {
            records.removeIf(record -> record.topic().equals(HEARTBEATS));
            return records.size() >= count;
        });
    }

    /** Each poll waits, and the test's timeout interrupts it. */
    private static List<SourceRecord> poll(LedgerSourceTask task, Predicate<List<SourceRecord>> isEnough)
            throws InterruptedException {
        List<SourceRecord> records = new ArrayList<>();
        while (!isEnough.test(records)) {
            records.addAll(task.poll());
        }
        return records;
    }

    private LedgerSourceTask start(String... namesAndValues) {
        Map<String, String> settings = new HashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            settings.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        return start(settings);
    }

    private LedgerSourceTask start(Map<String, String> own) {
        Map<String, String> settings = new HashMap<>(own);
        settings.computeIfAbsent("ledger.gateways", unused -> gateway.uri().toString());
        if (!settings.containsKey("ledger.trust.file")) {
            settings.putIfAbsent("ledger.chain.id", node.chainId().toString());
        }
        settings.put("topic", "events");
        LedgerSourceTask task = new LedgerSourceTask();
        tasks.add(task);
        task.initialize(new FakeWorker());
        task.start(settings);
        return task;
    }

    private final class FakeWorker implements SourceTaskContext, OffsetStorageReader {
        @Override
        public OffsetStorageReader offsetStorageReader() {
            return this;
        }

        @Override
        public <T> Map<String, Object> offset(Map<String, T> partition) {
            return offsets.get(partition);
        }

        @Override
        public <T> Map<Map<String, T>, Map<String, Object>> offsets(Collection<Map<String, T>> partitions) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Map<String, String> configs() {
            throw new UnsupportedOperationException();
        }

        @Override
        public PluginMetrics pluginMetrics() {
            throw new UnsupportedOperationException();
        }
    }
}
