package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.tallystick.fixtures.Town.call;
import static org.tallystick.fixtures.Town.grant;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.fixtures.Grants;
import org.tallystick.fixtures.Postgres;
import org.tallystick.fixtures.Town;

/** Tenants whose schemas in PostgreSQL are locked, and their neighbour. One ledger feeds them all, which spares starting ten. */
@EnabledIf(value = "isInstalled", disabledReason = "needs the programs of PostgreSQL")
class BlockedTenantsIT {
    /** Less than the time after which a blocked statement fails by itself. */
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @TempDir
    private static Path directory;

    private static Postgres postgres;
    private static Ledger ledger;
    private static long orders;

    private final SqlProjection all = SqlProjection.into(postgres.source());
    private final List<SqlProjection> started = new ArrayList<>();

    static boolean isInstalled() {
        return Postgres.programs().isPresent();
    }

    @BeforeAll
    static void start() throws Exception {
        postgres = new Postgres();
        ledger = Town.node(directory).open();
    }

    @AfterEach
    void closeTenants() {
        started.parallelStream().forEach(SqlProjection::close);
    }

    @AfterAll
    static void stop() throws Exception {
        ledger.close();
        postgres.close();
    }

    private SqlProjection tenant(String name) {
        SqlProjection tenant = all.tenant(name);
        started.add(tenant);
        tenant.start(ledger);
        return tenant;
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(200)).until(condition);
    }

    private static void awaitInStep(SqlProjection tenant) {
        until(() -> tenant.lag().blocks() == 0 && tenant.lag().problem().isEmpty());
    }

    private static void makeBlock() {
        call(ledger, grant(++orders, 100, "a grant"));
    }

    /** The locks last until the connection is closed. */
    private static Connection lock(List<String> tables) throws SQLException {
        Connection connection = postgres.source().getConnection();
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            statement.execute("lock table " + String.join(", ", tables));
        }
        return connection;
    }

    private static int blockedSessions() throws SQLException {
        return Town.sql(postgres.source(), "select 1 from pg_stat_activity where wait_event_type = 'Lock'")
                .size();
    }

    @Test
    void blockedWritersInAllSlotsHoldUpNoOtherTenantAndCatchUpAfterwards() throws SQLException {
        List<String> names = IntStream.range(0, WriterScheduler.MAX_WRITERS)
                .mapToObj(i -> "t" + i)
                .toList();
        List<SqlProjection> blocked = names.stream().map(this::tenant).toList();
        blocked.forEach(BlockedTenantsIT::awaitInStep);

        try (Connection locks = lock(names.stream()
                .map(name -> "ledger_" + name + ".ledger_grants_given")
                .toList())) {
            makeBlock();
            until(() -> blockedSessions() == WriterScheduler.MAX_WRITERS);

            SqlProjection neighbour = tenant("neighbour");
            awaitInStep(neighbour);
            makeBlock();
            awaitInStep(neighbour);

            until(() -> blocked.stream()
                    .anyMatch(tenant -> tenant.lag().problem().orElse("").contains("look for a lock")));
            until(() -> blockedSessions()
                    < WriterScheduler.MAX_WRITERS); // a writer that has made way leaves no session behind
            locks.rollback();
        }

        blocked.forEach(BlockedTenantsIT::awaitInStep);
        assertThat(Town.sql(postgres.source(), "select 1 from ledger_t7.ledger_grants_given"))
                .hasSize((int) orders);
    }

    @Test
    void aTenantThatIsBlockedInItsCatalogHoldsUpNoOtherAndCannotBeDroppedMeanwhile() throws SQLException {
        all.tenant("locked").createTables(List.of(new Grants()));

        try (Connection locks = lock(List.of("ledger_locked.ledger_names"))) {
            tenant("locked");
            until(() -> blockedSessions() == 1);

            awaitInStep(tenant("free"));

            assertThatThrownBy(() -> all.tenant("locked").dropSchema(ledger.chainId()))
                    .hasMessageContaining("holds a lock");
            locks.rollback();
        }
    }
}
