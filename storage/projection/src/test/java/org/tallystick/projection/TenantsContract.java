package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;
import static org.tallystick.fixtures.Town.call;
import static org.tallystick.fixtures.Town.grant;
import static org.tallystick.projection.ProjectionContract.TIMEOUT;
import static org.tallystick.projection.ProjectionContract.inStep;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.api.Projection.Selection;
import org.tallystick.fixtures.Town;
import org.tallystick.model.Hash;

/** Several ledgers in one database. */
interface TenantsContract {
    DataSource source();

    /** A database in which the user may create schemas. */
    DataSource sourceOfTenants() throws Exception;

    @Test
    default void eachTenantHasItsOwnSchemaAndNoConnectionWhileIdle(@TempDir Path directory) throws Exception {
        DataSource direct = sourceOfTenants();
        List<Connection> connections = new CopyOnWriteArrayList<>();
        DataSource database = recording(direct, connections);
        SqlProjection all = SqlProjection.into(database);
        SqlProjection ofDenHaag = all.tenant("den-haag");
        SqlProjection ofDelft = all.tenant("delft");
        Hash chain;

        try (Ledger denHaag =
                        Town.node(directory.resolve("1")).service(ofDenHaag).open();
                Ledger delft =
                        Town.node(directory.resolve("2")).service(ofDelft).open()) {
            call(denHaag, grant(1, 100, "of Den Haag"));
            inStep(denHaag);
            inStep(delft);
            await().atMost(TIMEOUT).until(() -> areClosed(connections));

            call(delft, grant(1, 100, "of Delft"));

            // Query the database directly, since querying the projection would wake it.
            await().atMost(TIMEOUT)
                    .untilAsserted(
                            () -> assertThat(Town.sql(database, "select note from ledger_delft.ledger_grants_given"))
                                    .containsExactly("of Delft"));
            assertThat(Town.sql(ofDenHaag.dataSource(), "select note from ledger_grants_given"))
                    .containsExactly("of Den Haag");
            assertThatIllegalStateException().isThrownBy(() -> ofDenHaag.dropSchema(Hash.ZERO));
            chain = denHaag.chainId();
        }
        ofDenHaag.dropSchema(chain);
        ofDenHaag.dropSchema(chain);
        ofDelft.dropSchema(Hash.ZERO); // another ledger that has had the same name

        assertThat(
                        Town.sql(
                                database,
                                "select lower(SCHEMA_NAME) from INFORMATION_SCHEMA.SCHEMATA where lower(SCHEMA_NAME) like 'ledger%'"))
                .containsExactly("ledger_delft");
        Town.sql(database, "drop schema ledger_delft cascade");
    }

    @Test
    default void theListsOfAllTenantsLeaveConnectionsToTheWriters(@TempDir Path directory) throws Exception {
        DataSource direct = sourceOfTenants();
        List<Thread> readers = new CopyOnWriteArrayList<>();
        AtomicInteger connecting = new AtomicInteger();
        CountDownLatch responses = new CountDownLatch(1);
        SqlProjection all = SqlProjection.into(proxy(DataSource.class, (self, method, arguments) -> {
            if (!readers.contains(Thread.currentThread())) {
                return direct.getConnection();
            }
            connecting.incrementAndGet();
            responses.await();
            throw new SQLException("made for the test");
        }));
        List<SqlProjection> tenants = List.of(all.tenant("assen"), all.tenant("breda"));
        Selection given = ProjectionContract.given("amount", /* descending= */ false, Optional.empty());
        Hash chain;
        try (Ledger ledger = Town.node(directory).open();
                SqlProjection assen = tenants.get(0);
                SqlProjection breda = tenants.get(1)) {
            chain = ledger.chainId();
            call(ledger, grant(1, 100, "a grant"));
            tenants.forEach(tenant -> tenant.start(ledger));
            await().atMost(TIMEOUT)
                    .until(() -> assen.lag().blocks() == 0 && breda.lag().blocks() == 0);
            for (int i = 0; i < 50; i++) {
                SqlProjection tenant = tenants.get(i % 2);
                readers.add(new Thread(new FutureTask<>(() -> tenant.list(given))));
            }
            readers.forEach(Thread::start);

            await().atMost(TIMEOUT)
                    .until(() -> connecting.get() >= 32
                            && readers.stream().noneMatch(reader -> reader.getState() == Thread.State.RUNNABLE));
            assertThat(connecting).hasValue(32);
        } finally {
            responses.countDown();
            for (Thread reader : readers) {
                reader.join();
            }
        }
        tenants.forEach(tenant -> tenant.dropSchema(chain));
    }

    @Test
    default void aStatementStaysInItsTenantsSchemaAfterACommit() throws Exception {
        SchemaView schema = SchemaView.ofTenant(source(), "information_schema");
        try (Connection connection = schema.getConnection()) {
            connection.setAutoCommit(false);
            try (PreparedStatement where = connection.prepareStatement("select current_schema")) {
                connection.commit();
                try (ResultSet row = where.executeQuery()) {
                    assertThat(row.next()).isTrue();
                    assertThat(row.getString(1)).isEqualToIgnoringCase("information_schema");
                }
                assertThat(where.getConnection()).isSameAs(connection);
            }
        }
    }

    @Test
    default void aPooledConnectionGetsItsOwnSchemaBack() throws Exception {
        try (Connection pooled = source().getConnection()) {
            pooled.setSchema(
                    pooled.getMetaData().storesUpperCaseIdentifiers() ? "INFORMATION_SCHEMA" : "information_schema");
            String before = pooled.getSchema();
            Connection lent = proxy(
                    Connection.class,
                    (self, method, arguments) ->
                            method.getName().equals("close") ? null : method.invoke(pooled, arguments));
            DataSource pool = proxy(DataSource.class, (self, method, arguments) -> lent);

            Town.sql(SchemaView.ofTenant(pool, "public"), "select 1");

            assertThat(pooled.getSchema()).isEqualTo(before);
        }
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(Town.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    @Test
    default void aTenantsNameCannotHoldSqlOrStandForAnother() throws Exception {
        SqlProjection all = SqlProjection.into(source());
        for (String name : List.of("", "a;drop schema public", "den_haag", "Delft", "a".repeat(48))) {
            assertThatIllegalArgumentException().isThrownBy(() -> all.tenant(name));
        }
        assertThatIllegalStateException().isThrownBy(() -> all.dropSchema(Hash.ZERO));
    }

    private static DataSource recording(DataSource database, List<Connection> connections) {
        return proxy(DataSource.class, (self, method, arguments) -> {
            Connection connection = database.getConnection();
            connections.add(connection);
            return connection;
        });
    }

    private static boolean areClosed(List<Connection> connections) throws SQLException {
        for (Connection connection : connections) {
            if (!connection.isClosed()) {
                return false;
            }
        }
        return true;
    }
}
