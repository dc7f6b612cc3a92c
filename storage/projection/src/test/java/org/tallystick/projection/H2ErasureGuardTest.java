package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.model.Hash;
import org.tallystick.projection.DerivedRows.Reference;

/** The guard alone; {@link DerivedRowsContract} has it together with a node. */
class H2ErasureGuardTest {
    private static final String ERASED = "ab".repeat(Hash.SIZE);
    private static final String KEPT = "cd".repeat(Hash.SIZE);
    private static final Reference CHILDREN = new Reference("care.children", "bill");
    private static final String CREATE_CHILDREN = "create table care.children (name varchar, bill varchar)";

    private SqlSession sql;
    private Connection host;
    private ErasureGuard guard;

    @BeforeEach
    void guardTheHostsTable(TestInfo test) throws SQLException {
        DataSource source = InMemoryH2.of(test);
        host = source.getConnection();
        sql = new SqlSession(source.getConnection(), "ledger_", InMemoryH2.TIMEOUT_MS);
        guard = ErasureGuard.of(sql);
        asHost("create schema care; " + CREATE_CHILDREN);
        DerivedRows.prepare(sql, List.of(CHILDREN, new Reference("not_migrated_yet", "bill")));
        asHost("insert into ledger_erased values ('" + ERASED + "')");
    }

    @AfterEach
    void dropDatabase() throws SQLException {
        sql.connection().close();
        host.close();
    }

    private void asHost(String statements) throws SQLException {
        try (Statement statement = host.createStatement()) {
            statement.execute(statements);
        }
    }

    private void insert(String bill) throws SQLException {
        asHost("insert into care.children (bill) values ('" + bill + "')");
    }

    private void assertRejected(String bill) {
        assertThatThrownBy(() -> insert(bill)).hasMessageContaining(ErasureGuard.REJECTION);
    }

    @ParameterizedTest
    @ValueSource(ints = {Connection.TRANSACTION_READ_COMMITTED, Connection.TRANSACTION_SERIALIZABLE})
    void onlyAnErasedCommitmentIsRejectedInAnyCaseOrPadding(int isolation) throws SQLException {
        host.setTransactionIsolation(isolation);

        assertRejected(ERASED);
        assertRejected(ERASED.toUpperCase(Locale.ROOT) + "  ");
        insert(KEPT);
        insert("no commitment");
        asHost("insert into care.children (name) values ('without a bill')");

        assertThat(sql.query("select bill from care.children", row -> true)).hasSize(3);
        assertThat(sql.query("select commitment from ledger_erased", row -> row.getString(1)))
                .containsExactly(ERASED);
    }

    @Test
    void theGuardFollowsItsColumnThroughMigrationsAndHindersNone() throws SQLException {
        asHost("alter table care.children add column age int first");
        assertRejected(ERASED);

        asHost("alter table care.children drop column bill");

        assertThatCode(() -> asHost("insert into care.children (name) values ('" + ERASED + "')"))
                .doesNotThrowAnyException();
    }

    @Test
    void aTableKeepsItsDescriptionUntilAnotherReplacesIt() throws SQLException {
        String first = guard.install(CHILDREN);
        assertThat(guard.install(CHILDREN)).isEqualTo(first);

        asHost("drop table care.children; " + CREATE_CHILDREN);

        assertThat(guard.install(CHILDREN)).isNotEqualTo(first);
        assertRejected(ERASED);
    }

    @Test
    void anotherTransactionIsAnOpenWriterFromItsFirstRowToItsEnd() throws SQLException {
        host.setAutoCommit(false);
        sql.execute("insert into care.children (name) values ('of the projection itself')");
        assertThat(guard.openWriters(CHILDREN)).isEmpty();

        insert(KEPT);
        assertThat(guard.openWriters(CHILDREN)).hasSize(1);

        host.commit();
        assertThat(guard.openWriters(CHILDREN)).isEmpty();
    }

    @Test
    void aColumnThatHasNoTextCannotBeGuarded() throws SQLException {
        asHost("create table scans (bill bytea)");

        assertThatThrownBy(() -> DerivedRows.prepare(sql, List.of(new Reference("scans", "bill"))))
                .hasMessage("the table scans (column bill) must have text there");
    }
}
