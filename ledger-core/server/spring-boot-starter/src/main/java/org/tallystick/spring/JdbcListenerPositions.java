package org.tallystick.spring;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.postgresql.PGConnection;
import org.postgresql.jdbc.AutoSave;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.SqlParameterValue;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.function.SingletonSupplier;
import org.tallystick.api.ChainCursor;
import org.tallystick.model.Hash;
import org.tallystick.projection.internal.H2Versions;

/** Stores listener positions in the application's database. A separate class, because Spring JDBC is optional. */
final class JdbcListenerPositions implements ListenerPositions {
    private static final String CREATE = "create table listener_positions (chain_id varchar(64), listener varchar(100),"
            + " block_height bigint not null, event_index integer not null, block_hash varchar(64),"
            + " block_time_ms bigint not null, scanned_height bigint, scanned_hash varchar(64),"
            + " primary key (chain_id, listener))";

    private static final String SELECT =
            "select block_height, event_index, block_hash, block_time_ms, scanned_height, scanned_hash"
                    + " from listener_positions where chain_id = ? and listener = ?";

    /** Fails if the table is missing, or the transaction has been aborted. */
    private static final String PROBE = "select 1 from listener_positions where 1 = 0";

    /** PostgreSQL's SQLSTATE for any statement in an aborted transaction. */
    private static final String ABORTED = "25P02";

    /** SQLSTATE for a serialisation failure: above read committed, another transaction has changed the row to be locked. */
    private static final String CONFLICT = "40001";

    private final DataSource database;
    private final JdbcTemplate sql;
    private final Supplier<TransactionTemplate> transactions;
    private final String chain;

    /** Listeners that have continued after a failed SQL statement. */
    private final Set<String> needSavepoints = ConcurrentHashMap.newKeySet();

    private boolean hasTable; // guarded by this
    private volatile boolean isSerializablePostgres;

    /** The outcome of an attempt to advance a listener. */
    private enum Outcome {
        OVERTAKEN,
        SAVED,
        SAVED_BEFORE_CALLBACKS,
        ABORTED
    }

    private JdbcListenerPositions(DataSource database, Supplier<PlatformTransactionManager> manager, Hash chain) {
        this.database = database;
        this.sql = new JdbcTemplate(database);
        this.transactions = SingletonSupplier.of(() -> new TransactionTemplate(manager.get()));
        this.chain = chain.toHex();
    }

    /** Stores positions in the unique or primary data source; empty if there is none. */
    static Optional<ListenerPositions> of(BeanFactory beans, Hash chain) {
        return Optional.ofNullable(beans.getBeanProvider(DataSource.class).getIfUnique())
                .map(HostBeans::withoutTransactionProxy)
                .map(H2Versions::requireSupported)
                .map(PoolSchema::requireStableSchema)
                .map(found -> new JdbcListenerPositions(found, TransactionManagers.of(found, beans), chain));
    }

    @Override
    public Cursor load(String listener, Cursor first) {
        createTable();
        try {
            return transactions.get().execute(status -> {
                isSerializablePostgres = Boolean.TRUE.equals(
                        sql.execute((ConnectionCallback<Boolean>) JdbcListenerPositions::isSerializablePostgres));
                return select(SELECT, listener).orElseGet(() -> insert(listener, first));
            });
        } catch (BadSqlGrammarException e) {
            synchronized (this) {
                hasTable = false; // a database restore may have removed it
            }
            throw e;
        }
    }

    private static boolean isSerializablePostgres(Connection connection) throws SQLException {
        return connection.getMetaData().getDatabaseProductName().equals("PostgreSQL")
                && connection.getTransactionIsolation() == Connection.TRANSACTION_SERIALIZABLE;
    }

    private Cursor insert(String listener, Cursor first) {
        sql.update(
                "insert into listener_positions (chain_id, listener, block_height, event_index, block_time_ms)"
                        + " values (?, ?, ?, 0, 0)",
                chain,
                listener,
                first.handled().height());
        return first;
    }

    private synchronized void createTable() {
        if (hasTable) {
            return;
        }
        try {
            transactions.get().executeWithoutResult(status -> sql.execute(PROBE));
        } catch (
                BadSqlGrammarException
                        e) { // create only if missing, as the user may lack the privilege to create tables
            transactions.get().executeWithoutResult(status -> sql.execute(CREATE));
        }
        hasTable = true;
    }

    @Override
    public boolean advance(String listener, Cursor from, Cursor next, Runnable work) {
        Outcome outcome;
        try {
            outcome = attempt(listener, from, next, work);
        } catch (RuntimeException e) {
            if (!hasState(e, ABORTED)) {
                throw e;
            }
            outcome = Outcome.ABORTED;
        }
        if (outcome != Outcome.ABORTED) {
            return outcome != Outcome.OVERTAKEN;
        } else if (needSavepoints.add(listener)) {
            return advance(listener, from, next, work); // retry with savepoints
        }
        throw new ListenerException("it continued after a failed SQL statement, which aborted its transaction");
    }

    private Outcome attempt(String listener, Cursor from, Cursor next, Runnable work) {
        Outcome outcome = transactions.get().execute(status -> {
            if (!lockAt(listener, from)) {
                status.setRollbackOnly(); // the lock may have failed
                return Outcome.OVERTAKEN;
            }
            if (needSavepoints.contains(listener)) {
                runWithSavepoints(work);
            } else {
                work.run();
            }
            // Save last, because saving fails if the work aborted the transaction. A commit would not report that.
            save(listener, next);
            if (!hasCallbacks()) {
                return Outcome.SAVED;
            }
            checkAfterCallbacks();
            return Outcome.SAVED_BEFORE_CALLBACKS;
        });
        boolean mayBeUndone =
                outcome == Outcome.SAVED_BEFORE_CALLBACKS && !next.handled().equals(from.handled());
        return mayBeUndone && isStillAt(listener, from) ? Outcome.ABORTED : outcome;
    }

    private static boolean isAt(Cursor expected, Optional<Cursor> stored) {
        return stored.map(Cursor::handled).equals(Optional.of(expected.handled()));
    }

    /** Spring only logs a failure in {@code beforeCompletion}, so only the stored row shows whether the commit succeeded. */
    private boolean isStillAt(String listener, Cursor from) {
        return isAt(from, transactions.get().execute(status -> select(SELECT, listener)));
    }

    private static boolean hasState(Throwable fault, String state) {
        for (Throwable cause = fault; cause != null; cause = cause.getCause()) {
            if (cause instanceof SQLException failure && state.equals(failure.getSQLState())) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasCallbacks() {
        return TransactionSynchronizationManager.isSynchronizationActive()
                && !TransactionSynchronizationManager.getSynchronizations().isEmpty();
    }

    /** Callbacks registered by the work run between the save and the commit, and can also abort the transaction. */
    private void checkAfterCallbacks() {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) { // runs last, by both order value and registration order
                sql.execute(PROBE);
            }
        });
    }

    /**
     * Enables statement-level rollback for the rest of the transaction, as in other databases. Savepoints are costly, so they
     * are used only for listeners that need them.
     */
    private void runWithSavepoints(Runnable work) {
        TransactionSynchronization ending =
                sql.execute((ConnectionCallback<TransactionSynchronization>) Autosave::begin);
        try {
            work.run();
        } finally {
            TransactionSynchronizationManager.registerSynchronization(ending); // after the work's own callbacks
        }
    }

    @Override
    public Optional<Object> transaction() {
        return Optional.ofNullable(TransactionSynchronizationManager.getResource(database));
    }

    /** Locks a listener's row until the transaction ends, and returns whether it still has the expected cursor. */
    private boolean lockAt(String listener, Cursor expected) {
        try {
            return isAt(expected, select(SELECT + " for update", listener));
        } catch (RuntimeException e) {
            if (hasState(e, CONFLICT)) {
                return false;
            }
            throw e;
        }
    }

    private Optional<Cursor> select(String query, String listener) {
        List<Cursor> stored = byIndex(() -> sql.query(query, (row, number) -> read(row), chain, listener));
        if (transaction().isEmpty()) { // with JTA the first statement binds the connection
            throw new ListenerException(
                    "the transaction manager of its database does not share its connection with JDBC");
        }
        return stored.stream().findFirst();
    }

    /**
     * Forces an index scan. PostgreSQL would scan such a small table sequentially, so serialisable listeners would read each
     * other's rows and all but one would fail on each event.
     */
    private <T> T byIndex(Supplier<T> statement) {
        if (!isSerializablePostgres) {
            return statement.get();
        }
        String before = sql.queryForObject("show enable_seqscan", String.class);
        sql.execute("set local enable_seqscan = off");
        T result = statement.get();
        sql.execute("set local enable_seqscan = " + before); // for the listener's own statements
        return result;
    }

    private static Cursor read(ResultSet row) throws SQLException {
        long height = row.getLong("block_height");
        Optional<Hash> block = hashIn(row, "block_hash");
        ChainCursor handled = block.isEmpty()
                ? ChainCursor.startAt(height)
                : new ChainCursor(height, row.getInt("event_index"), block);
        long scannedHeight = row.getLong("scanned_height");
        Optional<ChainCursor> scanned = hashIn(row, "scanned_hash").map(hash -> ChainCursor.after(scannedHeight, hash));
        return new Cursor(handled, Instant.ofEpochMilli(row.getLong("block_time_ms")), scanned);
    }

    private static Optional<Hash> hashIn(ResultSet row, String column) throws SQLException {
        return Optional.ofNullable(row.getString(column)).map(Hash::fromHex);
    }

    private void save(String listener, Cursor cursor) {
        byIndex(() -> sql.update(
                "update listener_positions set block_height = ?, event_index = ?, block_hash = ?, block_time_ms = ?,"
                        + " scanned_height = ?, scanned_hash = ? where chain_id = ? and listener = ?",
                cursor.handled().height(),
                cursor.handled().index(),
                hex(cursor.handled().hash()),
                cursor.time().toEpochMilli(),
                new SqlParameterValue(
                        Types.BIGINT, cursor.scanned().map(ChainCursor::height).orElse(null)),
                hex(cursor.scanned().flatMap(ChainCursor::hash)),
                chain,
                listener));
    }

    private static SqlParameterValue hex(Optional<Hash> hash) {
        return new SqlParameterValue(Types.VARCHAR, hash.map(Hash::toHex).orElse(null));
    }

    /** A separate class, because the PostgreSQL driver is optional. */
    private static final class Autosave {
        /** Turns savepoints on, and returns the callback that turns them off. */
        static TransactionSynchronization begin(Connection connection) throws SQLException {
            PGConnection postgres = connection.unwrap(PGConnection.class);
            AutoSave before = postgres.getAutosave();
            postgres.setAutosave(AutoSave.ALWAYS);
            return new TransactionSynchronization() {
                @Override
                public void beforeCompletion() {
                    postgres.setAutosave(before);
                }
            };
        }
    }
}
