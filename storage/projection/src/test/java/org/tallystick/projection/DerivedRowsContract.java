package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.tallystick.projection.ProjectionContract.TIMEOUT;
import static org.tallystick.projection.ProjectionContract.awaitHealth;
import static org.tallystick.projection.ProjectionContract.deposit;
import static org.tallystick.projection.ProjectionContract.inStep;
import static org.tallystick.projection.ProjectionContract.isConfirmed;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.contract.attachments.AttachmentRecords.Erase;
import org.tallystick.fixtures.Town;
import org.tallystick.model.Hash;
import org.tallystick.testkit.store.InMemoryAttachments;

/** What holds for derived rows in every database. */
interface DerivedRowsContract {
    DataSource source();

    /** Creates the table {@code children} with the column {@code bill}. */
    default String createChildren() {
        return "create table children (name varchar, bill varchar)";
    }

    @Test
    default void noTransactionCommitsADerivedRowPastAReceipt(@TempDir Path directory) throws Exception {
        InMemoryAttachments files = new InMemoryAttachments();
        Town.sql(source(), createChildren());
        SqlProjection lists = SqlProjection.into(source()).erasing("children", "bill");
        lists.createTables(List.of());
        Town.sql(source(), "alter table children drop column name"); // the trigger hinders no migration
        try (Ledger ledger = Town.node(directory)
                        .attachments(files, files)
                        .service(lists)
                        .open();
                Connection early = source().getConnection();
                Connection stale = source().getConnection()) {
            Hash bill = deposit(ledger);
            String insert = "insert into children (bill) values ('" + bill + "')";
            early.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
            early.setAutoCommit(false);
            run(early, insert);
            stale.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
            stale.setAutoCommit(false);
            run(stale, "insert into children (bill) values ('" + Hash.ZERO + "')");
            stale.commit();
            run(stale, "select count(*) from children");

            Town.decide(ledger, new Erase(List.of(bill)));

            awaitHealth(ledger, "is still open");
            assertThat(isConfirmed(ledger)).isFalse();
            early.commit();
            await().atMost(TIMEOUT).until(() -> isConfirmed(ledger));
            assertThatThrownBy(() -> run(stale, insert)).hasMessageContaining("has been erased");
            stale.rollback();
            String upper = bill.toHex().toUpperCase(Locale.ROOT);
            assertThatThrownBy(() -> run(early, "update children set bill = '" + upper + "'"))
                    .hasMessageContaining("has been erased");
            early.rollback();
            inStep(ledger);
            assertThat(Town.sql(source(), "select bill from children")).containsExactly(Hash.ZERO.toHex());
            assertThat(Town.sql(source(), "select commitment from ledger_erased"))
                    .containsExactly(bill.toHex());
        }
    }

    private static void run(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
