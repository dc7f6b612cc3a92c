package org.tallystick.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.kafka.KafkaCluster.member;

import example.sales.SalesApplication;
import example.sales.SalesProcess;
import example.sales.Till;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.tallystick.Tallystick;
import org.tallystick.api.ChainCursor;
import org.tallystick.fixtures.Postgres;
import org.tallystick.node.cluster.ChildJvm;

/**
 * Follows sales from a Spring service's database, through its outbox and the ledger, to a topic. The service and the worker are
 * each killed twice: at an arbitrary moment, and while they have done work that they have not recorded.
 */
@Timeout(1_200)
class OutboxToKafkaIT {
    private static final int SALES = 1_000;
    private static final String PASSPHRASE = "open sesame";
    private static final String TOPIC = "sales";

    /** The test's own last call. Whatever the service has sent is before it. */
    private static final Till.Sold END = new Till.Sold(-1, 1);

    private final List<Till.Sold> onLedger = new CopyOnWriteArrayList<>();

    @TempDir
    private Path directory;

    @AutoClose
    private ChildJvm service;

    @AutoClose
    private KafkaCluster kafka;

    @AutoClose
    private Tallystick ledger;

    @AutoClose
    private Postgres postgres;

    private JdbcTemplate sql;

    @BeforeEach
    void start() throws Exception {
        postgres = new Postgres();
        sql = new JdbcTemplate(postgres.source());
        ledger = Tallystick.builder(directory.resolve("ledger"))
                .contracts(new Till())
                .passphrase(PASSPHRASE.toCharArray())
                .gateway("127.0.0.1:0")
                .open();
        Path passphrase = Files.writeString(directory.resolve("ledger/passphrase"), PASSPHRASE);
        Files.setPosixFilePermissions(passphrase, PosixFilePermissions.fromString("rw-------"));
        ledger.subscribe(Till.Sold.class, ChainCursor.START, sold -> onLedger.add(sold.event()));
        kafka = new KafkaCluster(directory.resolve("kafka"), getClass());
        kafka.start();
    }

    @Test
    void committedRowsLedgerEventsAndKafkaRecordsAgreeAlthoughTheServiceAndTheWorkerAreKilled() throws Exception {
        kafka.configure(TOPIC, connectorSettings());
        startService(300);
        awaitThat(() -> onLedger.size() >= 50);
        service.kill();
        kafka.read(TOPIC, records -> !records.isEmpty());

        kafka.configureWithoutCommits(TOPIC, connectorSettings());
        killServiceBeforeItCompletesAFinalCall();
        int published = onLedger.size();
        kafka.read(TOPIC, "read_uncommitted", records -> records.size() >= published);
        assertThat(kafka.read(TOPIC, records -> true)).hasSizeLessThan(published);
        kafka.killWorker();

        kafka.startWorker();
        kafka.configure(TOPIC, connectorSettings());
        startService(SALES);
        awaitThat(() -> onLedger.size() >= 650);
        kafka.killWorker();
        kafka.startWorker();
        awaitThat(() -> count("sale") == 900 && count("event_publication where completion_date is null") == 0);
        service.kill();

        assertThatAllAgree();
    }

    /** Makes the outbox hang when it completes a new row, so that the next service must repeat a call that has taken effect. */
    private void killServiceBeforeItCompletesAFinalCall() {
        sql.execute("create function hang() returns trigger language plpgsql as"
                + " 'begin perform pg_sleep(3600); return null; end'");
        sql.execute("create trigger hang before update or delete on event_publication for each row"
                + " when (old.publication_date > 'now' and old.serialized_event like '%sale-%')"
                + " execute function hang()");
        long lastSale = sql.queryForObject("select max(id) from sale", Long.class);
        startService(600);
        awaitThat(() -> count("pg_stat_activity where wait_event = 'PgSleep'") > 0
                && onLedger.stream().anyMatch(sold -> sold.sale() > lastSale));
        service.kill();
        sql.execute("select pg_terminate_backend(pid) from pg_stat_activity where wait_event = 'PgSleep'");
        sql.execute("drop function hang cascade");

        assertThat(count("event_publication where completion_date is not null")).isLessThan(onLedger.size());
    }

    private void assertThatAllAgree() {
        ledger.account().call(new Till.Sell(END.sale(), END.cents())).join();
        KafkaCluster.patiently().until(() -> onLedger.contains(END));
        List<Till.Sold> inKafka =
                salesIn(kafka.read(TOPIC, records -> salesIn(records).contains(END)));
        List<Till.Sold> rows = sql.query(
                "select id, cents from sale order by id",
                (row, unused) -> new Till.Sold(row.getLong(1), row.getLong(2)));

        assertThat(rows)
                .map(Till.Sold::sale)
                .as("every tenth sale is rolled back")
                .isEqualTo(LongStream.rangeClosed(1, SALES)
                        .filter(id -> id % 10 != 0)
                        .boxed()
                        .toList());
        assertThat(onLedger.subList(0, onLedger.size() - 1)).containsExactlyInAnyOrderElementsOf(rows);
        assertThat(inKafka).containsExactlyElementsOf(onLedger);
        assertThat(kafka.read(TOPIC, "read_uncommitted", records -> true))
                .as("the killed worker's records, which were aborted")
                .hasSizeGreaterThan(inKafka.size());
    }

    private Map<String, String> connectorSettings() {
        return Map.of(
                "ledger.gateways",
                ledger.gatewayUri().orElseThrow().toString(),
                "ledger.chain.id",
                ledger.chainId().toString(),
                "ledger.key.file",
                directory.resolve("ledger/account.p12").toString(),
                "ledger.key.passphrase",
                PASSPHRASE,
                "ledger.contract",
                "till",
                "topic",
                TOPIC);
    }

    private void startService(int lastSale) {
        service = ChildJvm.command(SalesApplication.class)
                .jvmOptions("-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")
                .arguments(SalesProcess.arguments(postgres.source(), ledger, directory.resolve("ledger"))
                        .toArray())
                .arguments("--sales=" + lastSale)
                .onLine(System.out::println)
                .start();
    }

    private void awaitThat(Callable<Boolean> condition) {
        KafkaCluster.patiently()
                .failFast("the service has exited", () -> !service.isAlive())
                .until(condition);
    }

    private long count(String rows) {
        return sql.queryForObject("select count(*) from " + rows, Long.class);
    }

    private static List<Till.Sold> salesIn(List<ConsumerRecord<String, String>> records) {
        return records.stream()
                .map(record -> new Till.Sold(
                        Long.parseLong(member(record, "value", "sale")),
                        Long.parseLong(member(record, "value", "cents"))))
                .toList();
    }
}
