package org.tallystick.application.internal;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.Lists;
import org.tallystick.application.Lists.RowMapper;
import org.tallystick.internal.runtime.FaultLog;
import org.tallystick.projection.SqlProjection;

/** {@link Lists} over the projection's database. */
record SqlLists(
        ServiceLink link,
        SqlProjection projection,
        SqlConnections database,
        Queue<String> missingIndexes,
        FaultLog faults)
        implements Lists {
    private static final Duration POLL = Duration.ofMillis(10);
    private static final int MAX_POLLS = 1_000;

    /** The classes of SQL states for wrong data, wrong syntax or names, and H2's own for wrong arguments. */
    private static final List<String> AUTHORS_FAULTS = List.of("22", "42", "9001");

    SqlLists(ServiceLink link, SqlProjection projection, SqlConnections database) {
        this(link, projection, database, new ConcurrentLinkedQueue<>(), FaultLog.of(SqlLists.class));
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

    /** A list is right without its index, so one that cannot be made now waits for the next list. */
    private void makeIndexes() {
        for (int left = missingIndexes.size(); left > 0; left--) {
            Optional.ofNullable(missingIndexes.poll()).ifPresent(sql -> {
                try {
                    database.write(connection -> SqlConnections.update(connection, sql));
                } catch (SQLException e) {
                    faults.add("an index cannot be made (" + sql + ")", e.getMessage());
                    missingIndexes.add(sql);
                }
            });
        }
    }

    @Override
    public <T> List<T> select(String sql, RowMapper<T> mapper, Object... arguments) {
        awaitHeight(link.ledger().head().height());
        makeIndexes();
        try {
            return database.list(connection -> SqlConnections.select(connection, sql, mapper, arguments));
        } catch (SQLException e) {
            if (AUTHORS_FAULTS.stream().anyMatch(String.valueOf(e.getSQLState())::startsWith)) {
                // The message has only what the ledger has.
                faults.add("a query is wrong (SQL state " + e.getSQLState() + ")", e.getMessage());
                throw new IllegalStateException("the query is wrong (SQL state " + e.getSQLState() + ")", e);
            }
            throw SqlConnections.busy(e);
        }
    }

    /** The head is read before the lag, so their difference is never above the height that the database has. */
    private void awaitHeight(long height) {
        for (int poll = 0; poll < MAX_POLLS && !Thread.currentThread().isInterrupted(); poll++) {
            long head = link.ledger().head().height();
            if (head - projection.lag().blocks() >= height) {
                return;
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        throw new LedgerBusyException("the lists are behind the ledger");
    }

    /** An application's figures and histories can rest on the logs of events. */
    Optional<String> warning() {
        long skipped = projection.lag().skippedBlocks();
        return skipped == 0
                ? Optional.empty()
                : Optional.of(
                        "The application's lists lack the events of " + skipped
                                + " blocks that this node does not keep,"
                                + " so histories and totals can be incomplete. Restore a backup of a node that has all blocks.");
    }

    /** The name of a table of the projection, such as {@code approvals_orders}, with its prefix. */
    String table(String name) {
        return projection.prefix() + name;
    }
}
