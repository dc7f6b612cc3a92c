package org.tallystick.projection;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.tallystick.model.LedgerException;
import org.tallystick.projection.internal.H2Versions;

/**
 * A connection to PostgreSQL or H2 that hides their dialect differences. It keeps no server state beyond a transaction, so it
 * works with transaction pooling. Not thread-safe.
 */
final class SqlSession implements AutoCloseable {
    /** The SQL state for a database that does not match this node. The message is our own and safe to show in health reports. */
    static final String MISMATCH = "TS001";

    /** A writer's network timeout. */
    static final int WRITER_TIMEOUT_MS = 120_000;

    private static final int ROWS_PER_STATEMENT = 32;
    private static final int FIRST_POSTGRES_WITH_TRANSACTION_TIMEOUT = 17;

    /**
     * Overrides host settings. Short timeouts would repeatedly abort the copy of a large state. Row security would make deletes
     * skip rows silently; with it off, they fail. Deferred constraints would fail the commit instead of one row.
     */
    private static final String WRITER_SETTINGS = "set transaction isolation level read committed;"
            + " set local statement_timeout = '110s'; set local idle_in_transaction_session_timeout = '110s';"
            + " set local row_security = off; set constraints all immediate";

    private final Connection connection;
    private final String prefix;
    private final boolean postgres;
    private final boolean autoCommitBefore;
    private final int networkTimeoutBefore;

    /** Reads the current row of a result. */
    @FunctionalInterface
    interface RowReader<T> {
        T read(ResultSet row) throws SQLException;
    }

    /** Turns auto-commit off. The caller closes this session, then the connection. */
    SqlSession(Connection connection, String prefix, int networkTimeoutMillis) throws SQLException {
        this.connection = connection;
        this.prefix = prefix;
        String product = connection.getMetaData().getDatabaseProductName();
        this.postgres = product.equals("PostgreSQL");
        if (!postgres && !product.equals("H2")) {
            throw new SQLException("a projection needs PostgreSQL or H2, not " + product, MISMATCH);
        }
        try {
            H2Versions.requireSupported(connection.getMetaData());
        } catch (LedgerException e) {
            throw new SQLException(e.getMessage(), MISMATCH, e);
        }
        this.autoCommitBefore = connection.getAutoCommit();
        this.networkTimeoutBefore = connection.getNetworkTimeout();
        connection.setAutoCommit(false);
        connection.setNetworkTimeout(Runnable::run, networkTimeoutMillis);
        if (postgres && !autoCommitBefore) {
            keepSettingsOfPool();
        }
    }

    /**
     * A pool without auto-commit, such as HikariCP, may set its schema in a transaction that it leaves open. A rollback would
     * undo that for the application too, so the transaction is committed unless it has written data.
     */
    private void keepSettingsOfPool() throws SQLException {
        try {
            if (finds("select 1 where txid_current_if_assigned() is null")) {
                commit();
            }
        } catch (SQLException e) { // e.g. in an aborted transaction; a broken connection fails again
            rollback();
        }
    }

    Connection connection() {
        return connection;
    }

    boolean isPostgres() {
        return postgres;
    }

    /** Prepends the projection's prefix to a name. */
    String prefixed(String name) {
        return prefix + name;
    }

    /** Fails fast if the database cannot store arbitrary Unicode text. */
    void requireUnicode() throws SQLException {
        if (!postgres) {
            return; // H2 always can
        }
        String encoding = query("show server_encoding", row -> row.getString(1)).get(0);
        if (!encoding.equals("UTF8") && !encoding.equals("SQL_ASCII")) { // the latter stores UTF-8 bytes unchanged
            throw new SQLException(
                    "the database's encoding " + encoding
                            + " cannot hold every text; create one with the encoding UTF8",
                    MISMATCH);
        }
    }

    /**
     * Rejects a connection that corrupts binary parameters. In simple query mode, the PostgreSQL driver inlines them as
     * {@code '\x4142'} regardless of how the server treats backslashes. A configuration reload can change that, so every
     * transaction checks.
     *
     * <p>Overriding the setting per transaction would be unsafe: an error reverts it while the rest of a batch, quoted for that
     * setting, is still in flight.
     */
    void requireIntactBytes() throws SQLException {
        if (postgres && !finds("select 1 where octet_length(?) = 2", (Object) new byte[] {'A', 'B'})) {
            throw new SQLException(
                    "bytes are garbled on their way to the database; remove preferQueryMode=simple from the URL,"
                            + " or set standard_conforming_strings to on",
                    MISMATCH);
        }
    }

    /** Begins a write transaction. */
    void begin() throws SQLException {
        connection.rollback(); // a pool may hand out a connection with an open transaction
        if (postgres) {
            boolean timesTransactions =
                    connection.getMetaData().getDatabaseMajorVersion() >= FIRST_POSTGRES_WITH_TRANSACTION_TIMEOUT;
            try (Statement statement = connection.createStatement()) {
                statement.execute(WRITER_SETTINGS + (timesTransactions ? "; set local transaction_timeout = 0" : ""));
            }
            requireIntactBytes();
        }
    }

    /** Begins a transaction with a short lock timeout, which H2 has by default. */
    void beginBrief() throws SQLException {
        begin();
        if (postgres) {
            execute("set local lock_timeout = '500ms'");
        }
    }

    /** Sets a five-second lock timeout for this transaction. Otherwise PostgreSQL keeps waiting even after the client gives up. */
    void limitLockWaits() throws SQLException {
        if (postgres) {
            execute("set local lock_timeout = '5s'");
        }
    }

    /**
     * Limits the wait for an exclusive lock, since all readers of the table queue behind it and a dump can take hours.
     * Autovacuum yields after one second.
     */
    void limitExclusiveLockWaits() throws SQLException {
        if (postgres) {
            execute("set local lock_timeout = '2s'");
        }
    }

    /**
     * Prevents other instances, which may start concurrently, from creating objects in this schema until the transaction ends.
     * The lock is per schema, so that one blocked tenant does not block the others.
     */
    void lockCatalog() throws SQLException {
        if (postgres) {
            execute("select pg_advisory_xact_lock(?)", (long)
                    (connection.getSchema() + "." + prefixed("names")).hashCode());
        }
    }

    void commit() throws SQLException {
        connection.commit();
    }

    /** Blocks until the commit is durable. H2, and PostgreSQL with {@code synchronous_commit} off, normally flush it later. */
    void commitDurably() throws SQLException {
        if (postgres) {
            execute("select set_config('synchronous_commit', 'local', true)"
                    + " where current_setting('synchronous_commit') = 'off'");
            commit();
        } else {
            commit();
            execute("checkpoint sync");
        }
    }

    void rollback() throws SQLException {
        connection.rollback();
    }

    /** Whether the name resolves to a database object. Ignores case in H2's catalog, which works in all H2 modes. */
    boolean exists(String name) throws SQLException {
        return postgres
                ? finds("select 1 where to_regclass(?) is not null or to_regtype(?) is not null", name, name)
                : findsName(
                        name, "select TABLE_NAME from INFORMATION_SCHEMA.TABLES where TABLE_SCHEMA = current_schema");
    }

    /** Whether an application table exists; the name may be schema-qualified and in any case. */
    boolean hasTable(String name) throws SQLException {
        if (postgres) {
            return exists(name);
        }
        String wanted = name.contains(".") ? name : connection.getSchema() + "." + name;
        return findsName(wanted, "select TABLE_SCHEMA || '.' || TABLE_NAME from INFORMATION_SCHEMA.TABLES");
    }

    /** Whether a column has a text type. H2 would silently compare other types with text and match nothing. */
    boolean holdsText(String table, String column) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet none = statement.executeQuery("select " + column + " from " + table + " where false")) {
            return none.getMetaData().getColumnClassName(1).equals(String.class.getName());
        }
    }

    /** The names of a table's columns, in lower case. */
    Set<String> columnsOf(String table) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet none = statement.executeQuery("select * from " + table + " where false")) {
            ResultSetMetaData columns = none.getMetaData();
            Set<String> names = new HashSet<>();
            for (int i = 1; i <= columns.getColumnCount(); i++) {
                names.add(columns.getColumnName(i).toLowerCase(Locale.ROOT));
            }
            return names;
        }
    }

    void execute(String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, Arrays.asList(values));
            statement.execute();
        }
    }

    /** Runs a statement that copies or indexes all rows of a table, which can be larger than the heap. */
    void executeOnAllRows(String sql) throws SQLException {
        Runnable restore = postgres ? () -> {} : limitRowsInHeap();
        try {
            execute(sql);
        } finally {
            restore.run();
        }
    }

    private Runnable limitRowsInHeap() throws SQLException {
        try {
            return H2Heap.limitRows(connection);
        } catch (LinkageError e) {
            return () -> {}; // a server does not expose H2's classes
        }
    }

    <T> List<T> query(String sql, RowReader<T> reader, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, Arrays.asList(values));
            try (ResultSet rows = statement.executeQuery()) {
                List<T> all = new ArrayList<>();
                while (rows.next()) {
                    all.add(reader.read(rows));
                }
                return all;
            }
        }
    }

    <T> Optional<T> queryFirst(String sql, RowReader<T> reader, Object... values) throws SQLException {
        return query(sql, reader, values).stream().findFirst();
    }

    /** Whether a query returns any rows. */
    boolean finds(String sql, Object... values) throws SQLException {
        return !query(sql, row -> true, values).isEmpty();
    }

    /**
     * Returns the last column of the rows whose first column is the name, in any case. SQL cannot compare them, since its case
     * mapping follows the default locale: in Turkish, the lower case of {@code I} is not {@code i}.
     */
    static List<String> lookUp(Connection connection, String name, String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, Arrays.asList(values));
            try (ResultSet rows = statement.executeQuery()) {
                List<String> found = new ArrayList<>();
                while (rows.next()) {
                    if (name.equalsIgnoreCase(rows.getString(1))) {
                        found.add(rows.getString(rows.getMetaData().getColumnCount()));
                    }
                }
                return found;
            }
        }
    }

    /** Whether a query's first column has the name, in any case. */
    boolean findsName(String name, String sql) throws SQLException {
        return !lookUp(connection, name, sql).isEmpty();
    }

    /**
     * Inserts rows, replacing existing rows with the same keys.
     *
     * @param columns the column names, primary key first
     * @param rows the rows, which must have distinct keys
     */
    void upsert(String table, List<String> columns, List<List<Object>> rows) throws SQLException {
        // Only two statement sizes are used, to limit query planning. Leftover rows are written individually.
        int grouped = rows.size() - rows.size() % ROWS_PER_STATEMENT;
        List<List<Object>> groups = new ArrayList<>();
        for (int from = 0; from < grouped; from += ROWS_PER_STATEMENT) {
            groups.add(rows.subList(from, from + ROWS_PER_STATEMENT).stream()
                    .flatMap(List::stream)
                    .toList());
        }
        batch(upsertStatement(table, columns, ROWS_PER_STATEMENT), groups);
        batch(upsertStatement(table, columns, 1), rows.subList(grouped, rows.size()));
    }

    /** A no-op that requires the same table, columns and privileges as {@link #upsert}. */
    void upsertNothing(String table, List<String> columns) throws SQLException {
        String noRows = " select " + String.join(", ", columns) + " from " + table + " where false";
        execute(upsertStatement(table, columns, noRows));
    }

    private String upsertStatement(String table, List<String> columns, int rows) {
        String row = "(" + String.join(", ", Collections.nCopies(columns.size(), "?")) + ")";
        return upsertStatement(table, columns, " values " + String.join(", ", Collections.nCopies(rows, row)));
    }

    private String upsertStatement(String table, List<String> columns, String values) {
        String into = " into " + table + " (" + String.join(", ", columns) + ")";
        if (!postgres) {
            return "merge" + into + " key (" + columns.get(0) + ")" + values;
        }
        String updates = columns.stream()
                .skip(1)
                .map(column -> column + " = excluded." + column)
                .collect(Collectors.joining(", "));
        return "insert" + into + values + " on conflict (" + columns.get(0) + ") do update set " + updates;
    }

    /** Runs a statement once for each list of values. */
    void batch(String sql, List<List<Object>> runs) throws SQLException {
        if (runs.isEmpty()) {
            return;
        }
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (List<Object> values : runs) {
                bind(statement, values);
                statement.addBatch();
            }
            statement.executeBatch();
        }
    }

    static void bind(PreparedStatement statement, List<Object> values) throws SQLException {
        for (int i = 0; i < values.size(); i++) {
            statement.setObject(i + 1, values.get(i));
        }
    }

    /**
     * Rolls back any open transaction, which a pool might commit, and restores the connection settings, which not every pool
     * does.
     */
    @Override
    public void close() throws SQLException {
        connection.rollback();
        connection.setAutoCommit(autoCommitBefore);
        connection.setNetworkTimeout(Runnable::run, networkTimeoutBefore);
    }
}
