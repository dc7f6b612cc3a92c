package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import example.sales.Sales;
import example.sales.SalesApplication;
import example.sales.SalesProcess;
import example.sales.Till;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.Ledger;
import org.tallystick.fixtures.Postgres;
import org.tallystick.fixtures.Programs;
import org.tallystick.fixtures.Town;

/** Kills a database that delays its commits, as soon as the ledger has its sales. It must have them all afterwards. */
@Timeout(300)
class OutboxCrashIT {
    private static final int SALES = 9;

    @TempDir
    private Path directory;

    @TempDir
    private Path files;

    private ConfigurableApplicationContext node;

    @BeforeEach
    void startNode() {
        node = SalesNodes.start(directory, 0);
    }

    @AfterEach
    void stopNode() {
        node.close();
    }

    /** The first URL is the guide's. The longer delays make a loss certain, however slow the ledger is. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:h2:FILE;DB_CLOSE_ON_EXIT=FALSE",
                "jdbc:h2:FILE;DB_CLOSE_ON_EXIT=FALSE;WRITE_DELAY=600000",
                "jdbc:hsqldb:file:FILE;hsqldb.lock_file=false;hsqldb.write_delay_millis=10000"
            })
    void anEmbeddedDatabaseThatIsKilledWithItsService(String pattern) throws Exception {
        String url = pattern.replace("FILE", files.resolve("app").toString());
        Process service = SalesProcess.start(
                SalesProcess.arguments(url, "SA", "", ledger(), directory), SALES, files.resolve("log"));
        try {
            awaitSalesOnLedger();
        } finally {
            service.destroyForcibly().waitFor();
        }

        assertHasAllSales(
                new DriverManagerDataSource(url + (url.contains("hsqldb") ? ";shutdown=true" : ""), "SA", ""));
    }

    @Test
    void postgresWithoutSynchronousCommit() throws Exception {
        assumeTrue(Postgres.programs().isPresent(), "needs PostgreSQL");
        try (Postgres postgres = new Postgres()) {
            Town.sql(postgres.source(), "alter system set synchronous_commit = off");
            Town.sql(postgres.source(), "select pg_reload_conf()");
            suspendWalWriter(postgres);

            sell(SalesProcess.arguments(postgres.source(), ledger(), directory));
            postgres.kill();
            postgres.start();

            assertHasAllSales(postgres.source());
        }
    }

    @Test
    void mariaDbWithoutAFlushAtCommit() throws Exception {
        assumeTrue(MariaDb.program().isPresent(), "needs MariaDB");
        try (MariaDb maria =
                new MariaDb(files, "--innodb-flush-log-at-trx-commit=0", "--innodb-flush-log-at-timeout=10")) {
            maria.start();

            sell(SalesProcess.arguments(maria.url(), "test", "", ledger(), directory));
            maria.kill();
            maria.start();

            assertHasAllSales(new DriverManagerDataSource(maria.url(), "test", ""));
        }
    }

    /** It would write the log within moments, which is enough to survive a kill, though not a power failure. */
    private static void suspendWalWriter(Postgres postgres) throws Exception {
        List<String> idle = await().atMost(Hosts.TIMEOUT)
                .until(
                        () -> Town.sql(
                                postgres.source(),
                                "select pid from pg_stat_activity where wait_event = 'WalWriterMain'"),
                        pids -> !pids.isEmpty());
        Programs.run(new ProcessBuilder("sh", "-c", "kill -STOP " + idle.get(0)));
    }

    private Ledger ledger() {
        return node.getBean(Ledger.class);
    }

    private void sell(List<String> arguments) throws InterruptedException {
        try (ConfigurableApplicationContext service = SalesApplication.start(arguments.toArray(String[]::new))) {
            LongStream.rangeClosed(1, SALES)
                    .forEach(id -> service.getBean(Sales.class).sell(id, 100));
            awaitSalesOnLedger();
        }
    }

    private void awaitSalesOnLedger() throws InterruptedException {
        Semaphore sold = new Semaphore(0);
        var subscription = ledger().subscribe(Till.Sold.class, ChainCursor.START, sale -> sold.release());
        try (subscription) {
            assertThat(sold.tryAcquire(SALES, Hosts.TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                    .as("the ledger has all sales")
                    .isTrue();
        }
    }

    private void assertHasAllSales(DataSource database) {
        assertThat(new JdbcTemplate(database).queryForList("select id from sale", Long.class))
                .containsExactlyInAnyOrderElementsOf(SalesNodes.sold(node));
    }
}
