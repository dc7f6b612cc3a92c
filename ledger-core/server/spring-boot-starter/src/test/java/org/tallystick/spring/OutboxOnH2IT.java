package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import example.sales.SalesApplication;
import example.sales.SalesProcess;
import example.sales.Till;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.modulith.events.core.EventPublicationRepository;
import org.springframework.transaction.support.TransactionTemplate;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.contract.Call;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.governance.Change;
import org.tallystick.model.Bytes;
import org.tallystick.model.Outcome;

/** The guide's sales service on an H2 file, where Modulith's column has 4,000 characters. */
@Timeout(300)
class OutboxOnH2IT {
    /** Its JSON form is as long as that of a key can be. */
    private static final String LONGEST_KEY = "\"".repeat(128);

    private static final int LARGEST_DELIVERY = 122_876;

    @TempDir
    private Path directory;

    @TempDir
    private Path files;

    private ConfigurableApplicationContext node;
    private ConfigurableApplicationContext service;
    private JdbcTemplate sql;

    /** Takes large calls, and calls with much work. */
    public static final class Depot extends RecordContract {
        public record Deliver(Bytes first, Bytes second) implements Call<Void> {}

        public record Count(int items) implements Call<Long> {}

        public record Runs() implements Query<Long> {}

        private final StateMap<Runs, Long> runs = table("runs", Runs.class, Long.class);

        public Depot() {
            super("depot", 1);
            voidCall(Deliver.class, (deliver, context) -> runs.update(context, new Runs(), 0L, count -> count + 1));
            call(Count.class, (count, context) -> {
                runs.update(context, new Runs(), 0L, before -> before + 1);
                long sum = 0;
                for (int item = 0; item < count.items(); item++) {
                    sum += item;
                }
                return sum;
            });
            query(Runs.class, (query, context) -> runs.get(context, query).orElse(0L));
        }
    }

    @BeforeEach
    void start() {
        node = SalesNodes.start(directory, 0, Depot.class);
        String url = "jdbc:h2:" + files.resolve("app") + ";DB_CLOSE_ON_EXIT=FALSE";
        List<String> arguments = new ArrayList<>(SalesProcess.arguments(url, "sa", "", ledger(), directory));
        arguments.add("--spring.modulith.events.completion-mode=delete");
        service = SalesApplication.builder().sources(Depot.class).run(arguments.toArray(String[]::new));
        sql = service.getBean(JdbcTemplate.class);
    }

    @AfterEach
    void stop() {
        service.close();
        node.close();
    }

    @Test
    void callsUpToTheLedgersLimitAreSentWholeAtOnceOrAfterARestart() {
        Depot.Deliver largest = delivery(LARGEST_DELIVERY);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> account().call(delivery(LARGEST_DELIVERY + 1)).join());

        store("medium", delivery(3_000));
        store(LONGEST_KEY, largest);
        awaitNoRows();
        outbox().stop();
        store("later", largest);
        outbox().start();
        awaitNoRows();

        assertThat(runs()).isEqualTo(3);
        assertThat(List.of(LONGEST_KEY, "later"))
                .as("only the same bytes are a repeat")
                .allSatisfy(key -> assertThat(account()
                                .withIdempotencyKey(key)
                                .call(largest)
                                .join()
                                .receipt()
                                .outcome())
                        .isInstanceOf(Outcome.Repeated.class));
    }

    @Test
    void aCallThatTheDatabaseLosesBeforeItsFlushIsNotSent() {
        outbox().stop();
        ModulithOutbox outbox = new ModulithOutbox(
                ledger(),
                this::account,
                new OutboxTable(service.getBean(EventPublicationRepository.class)),
                () -> {
                    sql.update("delete from event_publication where serialized_event like '%lost%'");
                    return CommitBarrier.REACHED;
                },
                service.getBean(TransactionTemplate.class),
                service,
                () -> Runnable::run);
        outbox.start();
        try {
            service.getBean(TransactionTemplate.class).executeWithoutResult(transaction -> {
                outbox.call("lost", new Till.Sell(1, 100));
                outbox.call("kept", new Till.Sell(2, 100));
            });
            awaitNoRows();
        } finally {
            outbox.stop();
        }

        assertThat(SalesNodes.sold(node)).containsExactly(2L);
    }

    @Test
    void theOtherRowsOfACallGoWhenItsFirstIsGone() {
        outbox().stop();
        store("large", delivery(9_000));
        assertThat(sql.update("delete from event_publication where serialized_event like '%\"index\":0,%'"))
                .isOne();

        outbox().start();

        awaitNoRows();
        assertThat(runs()).isZero();
    }

    /** Its JSON is formatted as another version of Jackson might, so that no lookup finds it. */
    @Test
    void aRowOfVersion010IsSentOnce() {
        Bytes call = ledger().codecs().codec(Till.Sell.class).encode(new Till.Sell(7, 100));
        outbox().stop();
        sql.update(
                "insert into event_publication (id, listener_id, event_type, serialized_event, publication_date) values"
                        + " (random_uuid(), 'tallystick-outbox', 'org.tallystick.spring.OutboxEntry', ?, ?)",
                "{\"key\": \"sale-7\",\"sender\":\"" + ledger().chainId().toHex() + "/"
                        + account().id()
                        + "\",\"contract\":\"till\",\"call\":\""
                        + Base64.getEncoder().encodeToString(call.toArray()) + "\",\"keyLifetimeMs\":604800000}",
                ledger().now().minusSeconds(3_600));

        outbox().start();

        awaitNoRows();
        assertThat(SalesNodes.sold(node)).containsExactly(7L);
    }

    @Test
    void aCallThatWasStoredBeforeTheClockWasSetBackIsSent() {
        outbox().stop();
        store("early", new Till.Sell(8, 100));
        sql.update("update event_publication set publication_date = dateadd(day, 30, publication_date)");

        outbox().start();

        awaitNoRows();
        assertThat(SalesNodes.sold(node)).containsExactly(8L);
    }

    @Test
    void aCallThatRanOutOfResourcesSucceedsOnceTheLimitIsRaised() {
        long usual = ledger().parameters().maxResourceLimit();
        limitResources(100_000);
        long height = ledger().head().height();
        store("count", new Depot.Count(500_000));
        await().atMost(Hosts.TIMEOUT).until(() -> ledger().head().height() > height);
        assertThat(runs()).isZero();

        limitResources(usual);

        awaitNoRows();
        assertThat(runs()).isOne();
    }

    private void limitResources(long units) {
        SalesNodes.decide(
                node,
                new Change.SetParameters(ledger().parameters().toBuilder()
                        .maxResourceLimit(units)
                        .build()));
        await().atMost(Hosts.TIMEOUT)
                .during(Duration.ofSeconds(1))
                .until(() -> ledger().parameters().maxResourceLimit() == units);
    }

    private static Depot.Deliver delivery(int bytes) {
        Random random = new Random(bytes);
        byte[] first = new byte[bytes / 2];
        byte[] second = new byte[bytes - first.length];
        random.nextBytes(first);
        random.nextBytes(second);
        return new Depot.Deliver(Bytes.wrap(first), Bytes.wrap(second));
    }

    private void store(String key, Call<?> call) {
        service.getBean(TransactionTemplate.class).executeWithoutResult(transaction -> outbox().call(key, call));
    }

    private void awaitNoRows() {
        await().atMost(Hosts.TIMEOUT)
                .until(() -> sql.queryForObject("select count(*) from event_publication", Long.class) == 0);
    }

    private long runs() {
        return ledger().query(new Depot.Runs()).join();
    }

    private Ledger ledger() {
        return node.getBean(Ledger.class);
    }

    private AccountClient account() {
        return node.getBean(AccountClient.class);
    }

    private ModulithOutbox outbox() {
        return service.getBean(ModulithOutbox.class);
    }
}
