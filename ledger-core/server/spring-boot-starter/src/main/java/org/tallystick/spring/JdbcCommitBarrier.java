package org.tallystick.spring;

import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.function.SingletonSupplier;
import org.tallystick.model.LedgerException;
import org.tallystick.projection.internal.H2Versions;

/**
 * The commit barrier for the SQL databases that Spring Modulith supports. Each saves its commits in order, so one durable commit
 * or checkpoint covers all earlier ones, whichever session has made them and with whatever setting. It changes no setting of the
 * database. A separate class, because Spring JDBC is optional.
 */
final class JdbcCommitBarrier implements CommitBarrier {
    private static final String H2_NEEDS_ADMIN = "90040";
    private static final String HSQLDB_NEEDS_ADMIN = "42507";

    private final JdbcTemplate sql;
    private final Supplier<TransactionTemplate> transactions;
    private final Supplier<Product> product = SingletonSupplier.of(this::readProduct);
    private final Runnable write;

    private record Product(String name, boolean isInMemory, String user) {
        static Product of(DatabaseMetaData database) throws SQLException {
            boolean isInMemory = String.valueOf(database.getURL()).matches("jdbc:(h2|hsqldb):(.*/)?mem:.*");
            return new Product(database.getDatabaseProductName(), isInMemory, database.getUserName());
        }
    }

    /** @param write changes a row of the database in the current transaction, without a lasting effect */
    JdbcCommitBarrier(DataSource database, Supplier<PlatformTransactionManager> manager, Runnable write) {
        this.sql = new JdbcTemplate(database);
        this.transactions = SingletonSupplier.of(() -> new TransactionTemplate(manager.get()));
        this.write = write;
    }

    /** Covers the database that Modulith uses: that of the {@code JdbcTemplate}, or else the primary one, or else any. */
    static CommitBarrier of(BeanFactory beans, Runnable write) {
        ObjectProvider<DataSource> all = beans.getBeanProvider(DataSource.class);
        List<DataSource> databases = Optional.ofNullable(
                        beans.getBeanProvider(JdbcTemplate.class).getIfUnique())
                .map(JdbcTemplate::getDataSource)
                .or(() -> Optional.ofNullable(all.getIfUnique()))
                .map(List::of)
                .orElseGet(() -> all.stream().toList());
        List<JdbcCommitBarrier> barriers = databases.stream()
                .map(HostBeans::withoutTransactionProxy)
                .map(H2Versions::requireSupported)
                .map(database -> new JdbcCommitBarrier(database, TransactionManagers.of(database, beans), write))
                .toList();
        return () -> {
            List<BooleanSupplier> flushes =
                    barriers.stream().map(CommitBarrier::flush).toList();
            return () -> flushes.stream().allMatch(BooleanSupplier::getAsBoolean);
        };
    }

    private Product readProduct() {
        return sql.execute((ConnectionCallback<Product>) connection -> Product.of(connection.getMetaData()));
    }

    @Override
    public BooleanSupplier flush() {
        if (product.get().isInMemory()) {
            return REACHED;
        }
        switch (product.get().name()) {
            case "PostgreSQL" -> inTransaction(this::commitSynchronously);
            case "H2" -> checkpointH2();
            case "HSQL Database Engine" -> inTransaction(this::checkpointHsqldb);
            case "Microsoft SQL Server" -> inTransaction(this::flushDelayedDurability);
            case "Oracle" -> inTransaction(this::commitAndWait);
            case "MySQL", "MariaDB" -> {
                return awaitInnoDb();
            }
            default -> {
                // Modulith has no JDBC schema for any other, and we know no way to flush it.
            }
        }
        return REACHED;
    }

    private void inTransaction(Runnable work) {
        transactions.get().executeWithoutResult(status -> work.run());
    }

    /** PostgreSQL waits for its log, and for synchronous standbys, only if the transaction has written. */
    private void commitSynchronously() {
        sql.execute("set local synchronous_commit = on");
        write.run();
    }

    /** Before H2 2.6, a checkpoint that has nothing to save does not wait for a background save. */
    private void checkpointH2() {
        inTransaction(write);
        inTransaction(() -> executeAsAdmin("checkpoint sync", H2_NEEDS_ADMIN, "alter user %s admin true"));
    }

    private void checkpointHsqldb() {
        List<String> isDelayed = sql.queryForList(
                "select property_value from information_schema.system_properties"
                        + " where property_name = 'hsqldb.write_delay'",
                String.class);
        if (!isDelayed.equals(List.of("false"))) {
            executeAsAdmin("checkpoint", HSQLDB_NEEDS_ADMIN, "grant dba to %s");
        }
    }

    private void executeAsAdmin(String statement, String deniedState, String remedy) {
        try {
            sql.execute(statement);
        } catch (DataAccessException e) {
            if (e.getCause() instanceof SQLException cause && deniedState.equals(cause.getSQLState())) {
                throw new LedgerException(
                        "the outbox sends nothing, since the database delays its commits and only an administrator may"
                                + " flush them; run: "
                                + remedy.replace("%s", '"' + product.get().user() + '"'),
                        e);
            }
            throw e;
        }
    }

    private void flushDelayedDurability() {
        sql.execute("if exists (select 1 from sys.databases where database_id = db_id() and delayed_durability <> 0)"
                + " exec sys.sp_flush_log");
    }

    /** A global transaction cannot be committed in SQL, and always waits for the log. */
    private void commitAndWait() {
        write.run();
        if (!TransactionManagers.isGlobal(transactions.get().getTransactionManager())) {
            sql.execute("commit write immediate wait");
        }
    }

    /**
     * InnoDB flushes its log about once per second, and a session cannot ask for more. With a binary log that is not synced,
     * recovery also rolls back the commits that InnoDB has not flushed.
     */
    private BooleanSupplier awaitInnoDb() {
        Boolean isSynchronous = transactions
                .get()
                .execute(status -> sql.queryForObject(
                        "select @@innodb_flush_log_at_trx_commit = 1 and (@@log_bin = 0 or @@sync_binlog = 1)",
                        Boolean.class));
        if (Boolean.TRUE.equals(isSynchronous)) {
            return REACHED;
        }
        Optional<Long> end = innoDbLogEnd();
        if (end.isEmpty()) { // older servers do not report it
            inTransaction(() -> sql.execute("flush no_write_to_binlog engine logs"));
            return REACHED;
        }
        return () -> {
            long target = Math.min(end.get(), innoDbLogEnd().orElseThrow()); // a crash shortens the log
            return innoDbStatus("Innodb_lsn_flushed", "Innodb_redo_log_flushed_to_disk_lsn")
                            .orElseThrow()
                    >= target;
        };
    }

    private Optional<Long> innoDbLogEnd() {
        return innoDbStatus("Innodb_lsn_current", "Innodb_redo_log_current_lsn");
    }

    private Optional<Long> innoDbStatus(String inMariaDb, String inMySql) {
        String query = "show global status where variable_name in ('" + inMariaDb + "', '" + inMySql + "')";
        return transactions
                .get()
                .execute(status -> sql.query(query, (row, number) -> row.getLong(2)).stream()
                        .findFirst());
    }
}
