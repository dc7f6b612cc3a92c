package org.tallystick.application;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.tallystick.api.LedgerBusyException;

/** Reads the tables of the SQL projection, which {@code ledger-core/docs/start/sql.md} names. Safe for use by several threads. */
public interface Lists {
    /** The most rows of an answer. */
    int MAX_ROWS = 100_000;

    /** Makes a value of the present row. */
    @FunctionalInterface
    interface RowMapper<T> {
        /** Reads the row, and does not move on. */
        T map(ResultSet row) throws SQLException;
    }

    /**
     * Runs a query once the tables have every block that the node has now. Blocks for up to 10 seconds for that, and 30 for the query.
     * The logs lack the events of blocks that the node does not keep; health then warns, and {@code ledger_position} counts them.
     *
     * @param sql that H2 and PostgreSQL both understand
     * @param arguments for its question marks: texts, numbers, booleans, enums, {@code Hash}, {@code AccountId}, {@code Amount},
     *     {@code Instant} or {@code LocalDate}. Never personal data, since a database may log them.
     * @throws LedgerBusyException if the database is behind or away
     * @throws IllegalStateException if the query is wrong, or has more than {@link #MAX_ROWS} rows
     */
    <T> List<T> select(String sql, RowMapper<T> mapper, Object... arguments);
}
