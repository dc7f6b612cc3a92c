package org.tallystick.application;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.tallystick.api.LedgerBusyException;

/** Queries the SQL projection, whose tables are described in {@code ledger-core/docs/start/sql.md}. Thread-safe. */
public interface SqlTables {
    /** The maximum number of rows in a result. */
    int MAX_ROWS = 100_000;

    /** Maps the current row to a value. */
    @FunctionalInterface
    interface RowMapper<T> {
        /** Maps the row without advancing the cursor. */
        T map(ResultSet row) throws SQLException;
    }

    /**
     * Runs a query once the projection has caught up with the node's current head. The timeouts are 10 seconds for catching up
     * and 30 for the query. The event logs lack blocks that the node does not retain; the health check then warns, and
     * {@code ledger_position} counts them.
     *
     * @param sql that H2 and PostgreSQL both understand
     * @param arguments bind parameters: strings, numbers, booleans, enums, {@code Hash}, {@code AccountId}, {@code Amount},
     *     {@code Instant} or {@code LocalDate}. Never personal data, since a database may log them.
     * @throws LedgerBusyException if the database is lagging or unreachable
     * @throws IllegalStateException if the query is wrong, or has more than {@link #MAX_ROWS} rows
     */
    <T> List<T> select(String sql, RowMapper<T> mapper, Object... arguments);
}
