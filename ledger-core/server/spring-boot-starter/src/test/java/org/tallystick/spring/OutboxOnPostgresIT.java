package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import brave.handler.MutableSpan;
import example.sales.Sales;
import example.sales.SalesApplication;
import example.sales.SalesProcess;
import example.sales.Till;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.modulith.events.IncompleteEventPublications;
import org.springframework.modulith.events.core.EventPublicationRepository;
import org.springframework.transaction.support.TransactionTemplate;
import org.tallystick.api.AccountClient;
import org.tallystick.api.CallBatch;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerClient;
import org.tallystick.api.Metrics;
import org.tallystick.api.SubmitResult;
import org.tallystick.contract.Call;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.QuotaRecords.Quota;
import org.tallystick.contract.members.QuotaRecords.SetAccountQuota;
import org.tallystick.contract.store.LogContract;
import org.tallystick.fixtures.Postgres;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** The guide's sales service on PostgreSQL, as a remote client of a real node. */
@Timeout(300)
@EnabledIf(value = "org.tallystick.spring.SpringOnPostgresIT#isInstalled", disabledReason = "needs PostgreSQL")
class OutboxOnPostgresIT {
    private static final AtomicInteger DATABASES = new AtomicInteger();
    private static Postgres postgres;

    @TempDir
    private Path directory;

    private PGSimpleDataSource database;
    private JdbcTemplate sql;
    private ConfigurableApplicationContext node;
    private ConfigurableApplicationContext service;

    @BeforeAll
    static void startPostgres() throws Exception {
        postgres = new Postgres();
    }

    @AfterAll
    static void stopPostgres() throws Exception {
        postgres.close();
    }

    @BeforeEach
    void start() throws Exception {
        String name = "shop" + DATABASES.incrementAndGet();
        Town.sql(postgres.source(), "create database " + name);
        database = postgres.source(name, "test");
        sql = new JdbcTemplate(database);
        startNode(0);
    }

    @AfterEach
    void stop() {
        if (service != null) {
            service.close();
        }
        node.close();
    }

    private void startNode(int gatewayPort) {
        node = SalesNodes.start(directory, gatewayPort);
    }

    private Ledger ledger() {
        return node.getBean(Ledger.class);
    }

    private void startService() {
        service = SalesApplication.start(
                SalesProcess.arguments(database, ledger(), directory).toArray(String[]::new));
    }

    private void sell(long id, long cents) {
        service.getBean(Sales.class).sell(id, cents);
    }

    private long count(String rows) {
        return sql.queryForObject("select count(*) from " + rows, Long.class);
    }

    private static void awaitThat(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(2)).ignoreExceptions().until(condition);
    }

    private void awaitIncompleteRows(long rows) {
        awaitThat(() -> count("event_publication where completion_date is null") == rows);
    }

    private double metric(String name) {
        return service.getBean(ModulithOutbox.class).series().stream()
                .filter(series -> series.family().equals(name))
                .mapToDouble(Metrics.Series::value)
                .sum();
    }

    private List<Long> soldOnLedger() {
        return SalesNodes.sold(node);
    }

    @Test
    void committedSalesReachTheLedgerOnceAlthoughTheServiceIsKilled(@TempDir Path logs) throws Exception {
        Process process =
                SalesProcess.start(SalesProcess.arguments(database, ledger(), directory), 300, logs.resolve("log"));
        try {
            awaitThat(() -> count("event_publication where completion_date is not null") > 0);
            process.destroyForcibly().waitFor();
            process =
                    SalesProcess.start(SalesProcess.arguments(database, ledger(), directory), 300, logs.resolve("log"));
            awaitThat(() -> count("sale") == 270);
            awaitIncompleteRows(0);
        } finally {
            process.destroyForcibly().waitFor();
        }

        assertThat(soldOnLedger())
                .containsExactlyInAnyOrderElementsOf(LongStream.rangeClosed(1, 300)
                        .filter(id -> id % 10 != 0)
                        .boxed()
                        .toList());
    }

    @Test
    void aCallWhoseCompletionWasLostIsRepeatedWithoutEffect() {
        startService();
        sell(1, 100);
        awaitIncompleteRows(0);
        long height = ledger().head().height();

        sql.update("update event_publication set completion_date = null");
        service.getBean(IncompleteEventPublications.class).resubmitIncompletePublications(publication -> true);
        awaitIncompleteRows(0);

        assertThat(ledger().head().height()).isGreaterThan(height);
        assertThat(soldOnLedger()).containsExactly(1L);
    }

    @Test
    void aServiceWithAnEmbeddedNodeSendsWhatWasLeftAtItsLastStop() {
        List<String> arguments = new ArrayList<>(SalesProcess.arguments(database, ledger(), directory));
        arguments.removeIf(argument -> argument.startsWith("--tallystick.client."));
        arguments.addAll(List.of("--tallystick.development=true", "--tallystick.listen=127.0.0.1:0"));
        node.close();
        node = service = SalesApplication.start(arguments.toArray(String[]::new));
        sell(1, 100);
        awaitIncompleteRows(0);
        service.getBean(ModulithOutbox.class).stop();
        sell(2, 100);
        service.close();

        node = service = SalesApplication.start(arguments.toArray(String[]::new));

        awaitIncompleteRows(0);
        assertThat(soldOnLedger()).containsExactly(1L, 2L);
    }

    @Test
    void aSaleCommitsWhileTheLedgerIsDown() {
        startService();
        sell(1, 100);
        awaitIncompleteRows(0);
        int port = ledger().service(HttpGateway.class).orElseThrow().uri().getPort();
        node.close();
        sell(2, 100);
        awaitThat(() -> metric("tallystick_outbox_pending") == 1);

        startNode(port);

        awaitIncompleteRows(0);
        assertThat(soldOnLedger()).containsExactly(1L, 2L);
    }

    @Test
    void aCallWithAnUnknownOutcomeIsRetried() {
        startService();
        service.getBean(ModulithOutbox.class).stop();
        AtomicInteger attempts = new AtomicInteger();
        AccountClient account = losingFirstResult(service.getBean(AccountClient.class), attempts);
        ModulithOutbox outbox = new ModulithOutbox(
                service.getBean(LedgerClient.class),
                () -> account,
                new OutboxTable(service.getBean(EventPublicationRepository.class)),
                () -> CommitBarrier.REACHED,
                service.getBean(TransactionTemplate.class),
                service,
                () -> Runnable::run);
        sell(1, 100);

        outbox.start();
        try {
            awaitIncompleteRows(0);
        } finally {
            outbox.stop();
        }

        assertThat(attempts).hasValue(2);
        assertThat(soldOnLedger()).containsExactly(1L);
    }

    private static AccountClient losingFirstResult(AccountClient real, AtomicInteger attempts) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            Object returned = method.invoke(real, arguments);
            if (returned instanceof CompletableFuture<?> result && attempts.incrementAndGet() == 1) {
                return result.thenApply(lost -> new SubmitResult.Indeterminate(Hash.ZERO, "no response"));
            }
            return returned instanceof AccountClient derived ? losingFirstResult(derived, attempts) : returned;
        };
        return (AccountClient) Proxy.newProxyInstance(
                AccountClient.class.getClassLoader(), new Class<?>[] {AccountClient.class}, handler);
    }

    @Test
    void theCallIsPartOfTheTraceThatHasStoredIt() {
        try (Traces traces = new Traces()) {
            service = SalesApplication.builder()
                    .initializers(context -> context.getBeanFactory().registerSingleton("traces", traces.registry))
                    .run(SalesProcess.arguments(database, ledger(), directory).toArray(String[]::new));

            traces.request(
                    "checkout",
                    () -> service.getBean(TransactionTemplate.class)
                            .executeWithoutResult(transaction ->
                                    service.getBean(LedgerOutbox.class).call("traced", new Till.Sell(1, 100))));

            awaitIncompleteRows(0);
            assertThat(traces.childrenOf("checkout"))
                    .extracting(MutableSpan::name)
                    .containsExactly("till.sell");
        }
    }

    @Test
    void aRevertIsReportedAndNotRetried() {
        startService();
        sell(1, 0);

        awaitIncompleteRows(0);

        assertThat(sql.queryForList("select problem from sale", String.class)).containsExactly("NoPrice");
        AccountClient lateAttempt = service.getBean(AccountClient.class).withIdempotencyKey("sale-1");
        assertThatThrownBy(lateAttempt.call(new Till.Sell(1, 100))::join)
                .as("an attempt that was still in flight")
                .hasMessageContaining("idempotency key");
        assertThat(soldOnLedger()).isEmpty();
    }

    private void decide(Call<?> call) {
        SalesNodes.decide(node, call);
    }

    @Test
    void aCallOutlastsAPauseOfItsContract() {
        startService();
        AccessContract.Veto veto = new AccessContract.Veto("till", "");
        decide(new AccessContract.Stop(
                veto, new AccessContract.Halt("", "drill", ledger().now().plusSeconds(3_600))));
        long height = ledger().head().height();
        sell(1, 100);
        awaitThat(() -> ledger().head().height() > height);

        decide(new AccessContract.Resume(veto));

        awaitIncompleteRows(0);
        assertThat(soldOnLedger()).containsExactly(1L);
    }

    @Test
    void aCallOutlastsAFullStateQuota() {
        startService();
        sell(1, 100);
        awaitIncompleteRows(0);
        AccountId account = service.getBean(AccountClient.class).id();
        String organisation = ledger().query(new MembersContract.OrganisationOf(account))
                .join()
                .orElseThrow();
        Optional<Quota> room = Optional.of(new Quota(1 << 30, 1 << 20));
        decide(new SetAccountQuota(organisation, Optional.of(account), Optional.of(new Quota(1 << 30, 200))));
        long height = ledger().head().height();
        sell(2, 100);
        awaitThat(() -> ledger().head().height() > height);

        decide(new SetAccountQuota(organisation, Optional.of(account), room));

        awaitIncompleteRows(0);
        assertThat(soldOnLedger()).containsExactly(1L, 2L);
    }

    @Test
    void anOldRowWaitsForAnOperatorOnlyIfItsKeyCouldExpireAndThatOfAnotherAccountIsLeftToIt() {
        startService();
        service.getBean(ModulithOutbox.class).stop();
        LongStream.rangeClosed(1, 4).forEach(id -> sell(id, 100));
        sql.update("update event_publication set publication_date = now() - interval '1 hour'");
        String age =
                "update event_publication set publication_date = now() - ?::interval where serialized_event like ?";
        sql.update(age, "85 hours", "%sale-1%");
        sql.update(age, "83 hours", "%sale-2%");
        sql.update(age, "400 days", "%sale-4%");
        sql.update( // as if they had been stored before the ledger was raised to protocol 3
                "update event_publication set serialized_event = replace(serialized_event, ?, ?)"
                        + " where serialized_event similar to '%sale-(1|2)%'",
                Long.toString(OutboxEntry.PERMANENT),
                Long.toString(Duration.ofDays(7).toMillis()));
        sql.update(
                "update event_publication set serialized_event = replace(serialized_event, ?, 'other')"
                        + " where serialized_event like '%sale-3%'",
                service.getBean(AccountClient.class).id().toString());

        service.getBean(ModulithOutbox.class).start();

        awaitIncompleteRows(2);
        assertThat(metric("tallystick_outbox_expired")).isEqualTo(1);
        assertThat(soldOnLedger()).containsExactlyInAnyOrder(2L, 4L);

        sql.update(age, "0 hours", "%sale-1%"); // the remedy in the log
        awaitIncompleteRows(1);
        assertThat(soldOnLedger()).containsExactlyInAnyOrder(1L, 2L, 4L);
    }

    @Test
    void onlyWhatCommitsIsSentBeItALogEntryOrABatch() {
        startService();
        LedgerOutbox outbox = service.getBean(LedgerOutbox.class);
        TransactionTemplate transactions = service.getBean(TransactionTemplate.class);

        transactions.executeWithoutResult(transaction -> {
            Object savepoint = transaction.createSavepoint();
            sell(1, 100);
            transaction.rollbackToSavepoint(savepoint);
            outbox.call("note", new LogContract.Append("notes", "two sales"));
            outbox.call("both", CallBatch.of(new Till.Sell(2, 100), new Till.Sell(3, 100)));
            assertThatIllegalArgumentException().isThrownBy(() -> outbox.call("", new Till.Sell(4, 100)));
        });
        assertThatIllegalStateException()
                .isThrownBy(() -> outbox.call("alone", new Till.Sell(5, 100)))
                .withMessageContaining("@Transactional");

        awaitIncompleteRows(0);
        assertThat(soldOnLedger()).containsExactly(2L, 3L);
        assertThat(ledger().log("notes").size().join()).isEqualTo(1);
    }
}
