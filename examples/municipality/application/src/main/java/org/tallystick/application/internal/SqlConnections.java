package org.tallystick.application.internal;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.SqlTables;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/**
 * A small connection pool that runs SQL in transactions. The data source is shared with the projection, the host and other
 * tenants, so concurrent queries are limited and idle connections are retained only until {@link #closeIdle}. Thread-safe.
 */
final class SqlConnections implements AutoCloseable {
    private static final int MAX_IDLE = 4;
    private static final int MAX_LISTS = 4;
    private static final int MAX_READS = 4;
    private static final int QUERY_TIMEOUT_SECONDS = 30;

    /** A database behind a network partition never responds. Longer than a query, and than clearing a large index. */
    static final int NETWORK_TIMEOUT_MILLIS = 120_000;

    /** The body of a transaction. */
    @FunctionalInterface
    interface Work<T> {
        T run(Connection connection) throws SQLException;
    }

    /** A connection with its original settings, since not every pool restores them. */
    private record Borrowed(Connection connection, boolean autoCommit, int networkTimeoutMillis) {}

    private final DataSource source;
    private final Object ddlLock = new Object();
    private final Semaphore listPermits = new Semaphore(MAX_LISTS, /* fair= */ true);
    private final Semaphore readPermits = new Semaphore(MAX_READS, /* fair= */ true);
    private final Deque<Borrowed> idle = new ArrayDeque<>(); // guarded by this
    private boolean isClosed; // guarded by this

    SqlConnections(DataSource source) {
        this.source = source;
    }

    /** Commits the work. */
    <T> T write(Work<T> work) throws SQLException {
        return run(work, true);
    }

    /**
     * Runs the work and rolls it back, so it changes nothing regardless of its SQL. Must not be nested.
     *
     * @throws LedgerBusyException if no permit is available within the query timeout
     */
    <T> T read(Work<T> work) throws SQLException {
        return withPermit(readPermits, work);
    }

    /** Like {@link #read}, for potentially slow SQL. Uses separate permits, so it does not delay the dossier index. */
    <T> T list(Work<T> work) throws SQLException {
        return withPermit(listPermits, work);
    }

    private <T> T withPermit(Semaphore permits, Work<T> work) throws SQLException {
        try {
            if (!permits.tryAcquire(QUERY_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new LedgerBusyException("too many queries are waiting for a database connection");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LedgerBusyException("the application is closing");
        }
        try {
            return run(work, false);
        } finally {
            permits.release();
        }
    }

    private <T> T run(Work<T> work, boolean commit) throws SQLException {
        Borrowed borrowed = take();
        Connection connection = borrowed.connection();
        boolean isReusable = false;
        try {
            T result = work.run(connection);
            if (commit) {
                connection.commit();
            } else {
                connection.rollback();
            }
            isReusable = true;
            return result;
        } finally {
            if (!isReusable || !offerIdle(borrowed)) {
                drop(borrowed);
            }
        }
    }

    private Borrowed take() throws SQLException {
        Borrowed kept;
        synchronized (this) {
            kept = idle.pollFirst();
        }
        return kept != null ? kept : borrow();
    }

    private Borrowed borrow() throws SQLException {
        Connection connection = source.getConnection();
        try {
            Borrowed borrowed = new Borrowed(connection, connection.getAutoCommit(), connection.getNetworkTimeout());
            connection.setNetworkTimeout(Runnable::run, NETWORK_TIMEOUT_MILLIS);
            connection.setAutoCommit(false);
            return borrowed;
        } catch (SQLException | RuntimeException e) {
            try (connection) {
                throw e;
            }
        }
    }

    /** The DDL lock. An auditor's node has two indexes, which cannot create the same table concurrently. */
    Object ddlLock() {
        return ddlLock;
    }

    private synchronized boolean offerIdle(Borrowed borrowed) {
        return !isClosed && idle.size() < MAX_IDLE && idle.offerFirst(borrowed);
    }

    private static void drop(Borrowed borrowed) {
        try (Connection connection = borrowed.connection()) {
            connection.rollback();
            connection.setAutoCommit(borrowed.autoCommit());
            connection.setNetworkTimeout(Runnable::run, borrowed.networkTimeoutMillis());
        } catch (SQLException broken) {
            // The connection is closed anyway, and the database rolls back its transaction.
        }
    }

    static <T> List<T> select(Connection connection, String sql, SqlTables.RowMapper<T> mapper, Object... arguments)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, arguments);
            statement.setQueryTimeout(QUERY_TIMEOUT_SECONDS);
            statement.setMaxRows(SqlTables.MAX_ROWS + 1);
            List<T> rows = new ArrayList<>();
            try (ResultSet row = statement.executeQuery()) {
                while (row.next()) {
                    rows.add(mapper.map(row));
                }
            } finally {
                statement.setQueryTimeout(0); // H2 applies it to the connection, which the host may use next
            }
            if (rows.size() > SqlTables.MAX_ROWS) {
                throw new IllegalStateException(
                        "a query may return at most " + SqlTables.MAX_ROWS + " rows; use pagination");
            }
            return rows;
        }
    }

    static int update(Connection connection, String sql, Object... arguments) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, arguments);
            return statement.executeUpdate();
        }
    }

    /** Runs one statement for each list of arguments. */
    static void updateEach(Connection connection, String sql, List<List<Object>> rows) throws SQLException {
        if (rows.isEmpty()) {
            return;
        }
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (List<Object> row : rows) {
                bind(statement, row.toArray());
                statement.addBatch();
            }
            statement.executeBatch();
        }
    }

    private static void bind(PreparedStatement statement, Object[] arguments) throws SQLException {
        for (int i = 0; i < arguments.length; i++) {
            statement.setObject(i + 1, column(arguments[i]));
        }
    }

    /** Converts a value to the projection's column format. */
    private static Object column(Object value) {
        if (value instanceof Hash || value instanceof AccountId) {
            return value.toString();
        } else if (value instanceof Enum<?> constant) {
            return constant.name();
        } else if (value instanceof Amount amount) {
            return amount.units();
        }
        return value instanceof Instant time ? time.atOffset(ZoneOffset.UTC) : value;
    }

    /** Database error messages may contain values, so only the SQL state is passed on. */
    static LedgerBusyException busy(SQLException failure) {
        return new LedgerBusyException("the database is unavailable (SQL state " + failure.getSQLState() + ")");
    }

    /** Releases the idle connections. */
    void closeIdle() {
        List<Borrowed> unused;
        synchronized (this) {
            unused = List.copyOf(idle);
            idle.clear();
        }
        unused.forEach(SqlConnections::drop);
    }

    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        closeIdle();
    }
}
