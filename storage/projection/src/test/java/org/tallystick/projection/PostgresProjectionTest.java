package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.tallystick.api.Ledger;

@EnabledIf(value = "isInstalled", disabledReason = "needs the programs of PostgreSQL")
class PostgresProjectionTest extends ProjectionContract {
    private static Postgres postgres;

    static boolean isInstalled() {
        return Postgres.programs().isPresent();
    }

    @BeforeAll
    static void start() throws Exception {
        postgres = new Postgres();
    }

    @AfterAll
    static void stop() throws Exception {
        postgres.close();
    }

    @BeforeEach
    void empty() throws SQLException {
        sql("drop schema public cascade; create schema public");
    }

    @Override
    DataSource source() {
        return postgres.source();
    }

    @Test
    void aDatabaseThatIsKilledOrEmptiedIsFilledAgain() throws Exception {
        try (Ledger ledger = open()) {
            Town.call(ledger, Town.grant(1, 1, ""));
            postgres.kill();
            Town.call(ledger, Town.grant(2, 1, ""));
            await().until(() -> ledger.health().describe().contains("no connection"));
            postgres.start();
            inStep(ledger);
            assertThat(sql("select 1 from ledger_grants_given_events")).hasSize(2);
            empty();
            await().atMost(Duration.ofSeconds(60))
                    .ignoreExceptions()
                    .until(() -> sql("select 1 from ledger_grants_given_events").size() == 2);
            assertThat(sql("select indexdef from pg_indexes where tablename = 'ledger_grants_given'")
                            .toString())
                    .contains("(id)", "(to_)");
        }
    }

    @Test
    void aDatabaseThatHangsDelaysNeitherBlocksNorClosing() throws Exception {
        try (var host = source().getConnection();
                Ledger ledger = open()) {
            inStep(ledger);
            host.setAutoCommit(false);
            host.createStatement().execute("lock table ledger_grants_given");
            Town.call(ledger, Town.grant(1, 1, ""));
            await().until(() -> !sql("select 1 from pg_locks where not granted").isEmpty());
            Town.call(ledger, Town.grant(2, 1, ""));
            ledger.close();
            assertThat(Thread.getAllStackTraces().keySet())
                    .noneMatch(thread -> thread.getName().endsWith("/projection"));
        }
    }
}
