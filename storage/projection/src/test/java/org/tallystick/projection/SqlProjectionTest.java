package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.LedgerService;
import org.tallystick.api.Projection;
import org.tallystick.api.Projection.Selection;
import org.tallystick.fixtures.Town;
import org.tallystick.model.ContractId;
import org.tallystick.model.LedgerException;
import org.tallystick.testkit.store.InMemoryAttachments;
import org.tallystick.testkit.store.InMemoryStorage;

/** Arguments and life cycle; {@link ProjectionContract} has what is written. */
@Timeout(240)
class SqlProjectionTest {
    @TempDir
    Path directory;

    private DataSource source;
    private SqlProjection lists;

    @BeforeEach
    void createProjection(TestInfo test) {
        source = InMemoryH2.of(test);
        lists = SqlProjection.into(source);
    }

    private static Selection all(String name) {
        return new Selection(new ContractId("grants"), name, List.of(), Optional.empty(), false, Optional.empty(), 1);
    }

    /** A standalone node checks its health four times a second, which would keep the writer from batching. */
    @Test
    void healthAndMetricsDoNotCountAsReaders() {
        List<String> calls = new CopyOnWriteArrayList<>();
        Projection recording = (Projection) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Projection.class}, (proxy, method, arguments) -> {
                    calls.add(method.getName());
                    return method.invoke(lists, arguments);
                });

        try (Ledger ledger = Town.node(directory)
                .storage(new InMemoryStorage())
                .service(recording)
                .open()) {
            ledger.ready().join();
            ledger.operations().metrics();
        }

        assertThat(calls).contains("peekLag").doesNotContain("lag");
    }

    /** The attachments start after the projection, and so after every service. */
    @Test
    void aCustodianIsNotRunningWhileItsServicesLackTheAttachments() {
        AtomicReference<Health> whileStarting = new AtomicReference<>();
        LedgerService early = new LedgerService() {
            @Override
            public void start(Ledger node) {
                Town.call(node, Town.grant(1, 1, ""));
                whileStarting.set(node.health());
            }

            @Override
            public void close() {}
        };
        InMemoryAttachments files = new InMemoryAttachments();

        try (Ledger ledger = Town.node(directory)
                .storage(new InMemoryStorage())
                .attachments(files, files)
                .service(early)
                .open()) {
            ledger.ready().join();
        }

        assertThat(whileStarting).hasValue(Health.of(Health.State.STARTING));
    }

    @Test
    void anEmbeddedDatabaseWithoutH2NamesTheDependency() throws Exception {
        URL projectionClasses =
                SqlProjection.class.getProtectionDomain().getCodeSource().getLocation();
        try (URLClassLoader host = new URLClassLoader(new URL[] {projectionClasses}, new WithoutH2AndProjection())) {
            Method embedded = host.loadClass(SqlProjection.class.getName()).getMethod("embedded", Path.class);

            assertThatThrownBy(() -> embedded.invoke(null, directory))
                    .cause()
                    .isInstanceOf(LedgerException.class)
                    .hasMessageContaining("add the dependency com.h2database:h2");
        }
        assertThat(directory).isEmptyDirectory();
    }

    /** Hides H2, and the projection too, so that a loader below this one loads its own copy of that. */
    private static final class WithoutH2AndProjection extends ClassLoader {
        WithoutH2AndProjection() {
            super(SqlProjectionTest.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.startsWith("org.h2.") || name.startsWith(SqlProjection.class.getPackageName())) {
                throw new ClassNotFoundException(name);
            }
            return super.loadClass(name, resolve);
        }
    }

    @Test
    void noNameCanCarrySqlOrSettingsOfH2() {
        assertThatIllegalArgumentException().isThrownBy(() -> lists.prefix("a; drop table b"));
        assertThatIllegalArgumentException().isThrownBy(() -> lists.erasing("children", "bill or true"));
        assertThatIllegalArgumentException().isThrownBy(() -> SqlProjection.embedded(directory.resolve("a;INIT=b")));
    }

    @Test
    void beforeItsStartAProjectionVouchesForNothingButNamesItsPlaces() {
        try (SqlProjection erasing = lists.erasing("children", "bill")) {
            assertThat(erasing.erased())
                    .isEqualTo(new Projection.Erased(-1, Set.of("the table children (column bill)")));
            assertThatIllegalStateException().isThrownBy(erasing::lag);
            assertThatThrownBy(() -> erasing.list(all("given"))).isInstanceOf(LedgerBusyException.class);
        }
    }

    @Test
    @Tag("slow")
    void aProjectionServesOneNodeItsOwnTablesAndNothingAfterItIsClosed() throws SQLException {
        try (Connection keepsTheDatabaseOpen = source.getConnection();
                Ledger ledger = Town.node(directory)
                        .storage(new InMemoryStorage())
                        .service(lists)
                        .open()) {
            Town.call(ledger, Town.grant(1, 1, ""));
            ProjectionContract.inStep(ledger);

            assertThat(lists.list(all("given")).rows()).hasSize(1);
            assertThat(lists.list(all("Given")).block()).isEqualTo(ledger.head().hash());
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> lists.list(all("taken")))
                    .withMessage("grants has no table or event taken");
            assertThatIllegalStateException().isThrownBy(() -> lists.start(ledger));

            lists.close();
            assertThatThrownBy(() -> lists.list(all("given"))).isInstanceOf(LedgerBusyException.class);
        }
    }

    @Test
    void aServiceMakesItsTableBeforeTheProjectionLooksForIt() throws SQLException {
        try (Connection host = source.getConnection();
                Statement statement = host.createStatement()) {
            AtomicLong tablesBefore = new AtomicLong(-1);
            lists.alsoErase("terms", "commitment", () -> {
                try (ResultSet count = statement.executeQuery(
                        "select count(*) from INFORMATION_SCHEMA.TABLES where TABLE_SCHEMA = current_schema")) {
                    count.next();
                    tablesBefore.set(count.getLong(1));
                }
                return statement.execute("create table terms (commitment varchar(64))");
            });
            try (Ledger ledger = Town.node(directory)
                    .storage(new InMemoryStorage())
                    .service(lists)
                    .open()) {
                Town.call(ledger, Town.grant(1, 1, ""));
                ProjectionContract.inStep(ledger);
                assertThat(tablesBefore).hasValue(0);
                assertThat(lists.warnings()).isEmpty();
                assertThatIllegalStateException().isThrownBy(() -> lists.alsoErase("late", "commitment", () -> null));
            }
        }
    }
}
