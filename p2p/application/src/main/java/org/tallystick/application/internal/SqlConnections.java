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
import org.tallystick.application.Lists;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/**
 * Runs SQL in transactions. The database, or its pool, also serves the projection, the host and other tenants. So lists and lookups
 * take turns on a few connections, and idle ones are kept only until {@link #closeIdle}. Safe for use by several threads.
 */
final class SqlConnections implements AutoCloseable {
    private static final int MAX_IDLE = 4;
    private static final int MAX_LISTS = 4;
    private static final int MAX_READS = 4;
    private static final int QUERY_TIMEOUT_SECONDS = 30;

    /** A database that the network has cut off never answers. Longer than a query, and than emptying a large index. */
    static final int NETWORK_TIMEOUT_MILLIS = 120_000;

    /** What one transaction does. */
    @FunctionalInterface
    interface Work<T> {
        T run(Connection connection) throws SQLException;
    }

    /** A connection with the settings that it had, since not every pool restores them. */
    private record Borrowed(Connection connection, boolean autoCommit, int networkTimeoutMillis) {}

    private final DataSource source;
    private final Object definitions = new Object();
    private final Semaphore lists = new Semaphore(MAX_LISTS, /* fair= */ true);
    private final Semaphore reads = new Semaphore(MAX_READS, /* fair= */ true);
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
     * Rolls the work back, so it changes nothing whatever its SQL says. The work must not read again.
     *
     * @throws LedgerBusyException if no turn comes in the time of one query
     */
    <T> T read(Work<T> work) throws SQLException {
        return inTurn(reads, work);
    }

    /** As {@link #read}, for SQL that may be slow. It has turns of its own, so the index of dossiers does not wait for it. */
    <T> T list(Work<T> work) throws SQLException {
        return inTurn(lists, work);
    }

    private <T> T inTurn(Semaphore turns, Work<T> work) throws SQLException {
        try {
            if (!turns.tryAcquire(QUERY_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new LedgerBusyException("too many queries wait for the database");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LedgerBusyException("the application is closing");
        }
        try {
            return run(work, false);
        } finally {
            turns.release();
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
            if (!isReusable || !keep(borrowed)) {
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

    /** The lock for creating tables. An auditor's node has two indexes, and no database lets both create one table at once. */
    Object definitions() {
        return definitions;
    }

    private synchronized boolean keep(Borrowed borrowed) {
        return !isClosed && idle.size() < MAX_IDLE && idle.offerFirst(borrowed);
    }

    private static void drop(Borrowed borrowed) {
        try (Connection connection = borrowed.connection()) {
            connection.rollback();
            connection.setAutoCommit(borrowed.autoCommit());
            connection.setNetworkTimeout(Runnable::run, borrowed.networkTimeoutMillis());
        } catch (SQLException broken) {
            // It is closed all the same, and the database undoes its transaction.
        }
    }

    static <T> List<T> select(Connection connection, String sql, Lists.RowMapper<T> mapper, Object... arguments)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, arguments);
            statement.setQueryTimeout(QUERY_TIMEOUT_SECONDS);
            statement.setMaxRows(Lists.MAX_ROWS + 1);
            List<T> rows = new ArrayList<>();
            try (ResultSet row = statement.executeQuery()) {
                while (row.next()) {
                    rows.add(mapper.map(row));
                }
            } finally {
                statement.setQueryTimeout(0); // H2 keeps it for the connection, which may be the host's next
            }
            if (rows.size() > Lists.MAX_ROWS) {
                throw new IllegalStateException("a list has at most " + Lists.MAX_ROWS + " rows; page through it");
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

    /** A value as the projection writes it. */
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

    /** The message of a database may quote a value, so only its state is passed on. */
    static LedgerBusyException busy(SQLException fault) {
        return new LedgerBusyException("the database does not answer (SQL state " + fault.getSQLState() + ")");
    }

    /** Gives the idle connections back. */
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
