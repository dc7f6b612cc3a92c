package org.tallystick.application.internal;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.SqlTables;
import org.tallystick.application.SqlTables.RowMapper;
import org.tallystick.application.internal.system.SystemAdapter;
import org.tallystick.model.SafeText;
import org.tallystick.projection.SqlProjection;
import org.tallystick.support.ThrottledLogger;

/** {@link SqlTables} over the projection's database. */
record ProjectedSqlTables(
        ServiceAccount link,
        SqlProjection projection,
        SqlConnections database,
        Queue<String> missingIndexes,
        ThrottledLogger errorLog)
        implements SqlTables {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
    private static final int MAX_POLLS = 1_000;

    /** SQL state classes that indicate a programming error: invalid data, syntax or names, and H2's class for invalid arguments. */
    private static final List<String> QUERY_ERROR_STATES = List.of("22", "42", "9001");

    ProjectedSqlTables(ServiceAccount link, SqlProjection projection, SqlConnections database) {
        this(
                link,
                projection,
                database,
                new ConcurrentLinkedQueue<>(),
                SystemAdapter.newLogger(ProjectedSqlTables.class));
    }

    void index(String table, List<String> columns) {
        if (!table.matches("\\w+")
                || columns.isEmpty()
                || !columns.stream().allMatch(name -> name.matches("\\w+( desc)?"))) {
            throw new IllegalArgumentException("an index needs the names of a table and of its columns");
        }
        String definition = table + " (" + String.join(", ", columns) + ")";
        String name = "kit_index_" + Integer.toHexString(definition.hashCode());
        missingIndexes.add("create index if not exists " + name + " on " + definition);
    }

    /** Queries are correct without their index, so a failed index creation is retried at the next query. */
    private void createIndexes() {
        for (int left = missingIndexes.size(); left > 0; left--) {
            Optional.ofNullable(missingIndexes.poll()).ifPresent(sql -> {
                try {
                    database.write(connection -> SqlConnections.update(connection, sql));
                } catch (SQLException e) {
                    errorLog.about(sql).warn("cannot create an index ({}): {}", sql, SafeText.line(e.getMessage()));
                    missingIndexes.add(sql);
                }
            });
        }
    }

    @Override
    public <T> List<T> select(String sql, RowMapper<T> mapper, Object... arguments) {
        awaitHeight(link.ledger().head().height());
        createIndexes();
        try {
            return database.list(connection -> SqlConnections.select(connection, sql, mapper, arguments));
        } catch (SQLException e) {
            if (QUERY_ERROR_STATES.stream().anyMatch(String.valueOf(e.getSQLState())::startsWith)) {
                // The message contains only on-chain data.
                errorLog.about(e.getSQLState())
                        .warn("invalid query (SQL state {}): {}", e.getSQLState(), SafeText.line(e.getMessage()));
                throw new IllegalStateException("invalid query (SQL state " + e.getSQLState() + ")", e);
            }
            throw SqlConnections.busy(e);
        }
    }

    /** The head is read before the lag, so their difference never exceeds the database's height. */
    private void awaitHeight(long height) {
        for (int poll = 0; poll < MAX_POLLS && !Thread.currentThread().isInterrupted(); poll++) {
            long head = link.ledger().head().height();
            if (head - projection.lag().blocks() >= height) {
                return;
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        throw new LedgerBusyException("the SQL projection is behind the ledger");
    }

    /** An application's statistics and histories can depend on the event logs. */
    Optional<String> warning() {
        long skipped = projection.lag().skippedBlocks();
        return skipped == 0
                ? Optional.empty()
                : Optional.of(
                        "The application's SQL tables lack the events of " + skipped
                                + " blocks that this node does not keep,"
                                + " so histories and totals can be incomplete. Restore a backup of a node that has all blocks.");
    }

    /** Returns the prefixed name of a projection table, such as {@code approvals_orders}. */
    String table(String name) {
        return projection.prefix() + name;
    }
}
