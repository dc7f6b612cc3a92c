package org.tallystick.projection;

import java.sql.Connection;
import java.sql.SQLException;
import org.h2.engine.Database;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;

/**
 * Limits the rows that a statement holds on the heap in an in-process H2 database. H2 allows 40,000 rows per GiB regardless of
 * size, and any account can create a row as large as its schema allows. This is a separate class so that H2 remains optional.
 */
final class H2Heap {
    private static final int MAX_ROWS = 200;

    private H2Heap() {}

    /**
     * Lowers the limit and returns an action that restores it. Avoids {@code SET MAX_MEMORY_ROWS}, which requires admin rights,
     * commits, and is persisted in the database.
     */
    static Runnable limitRows(Connection connection) throws SQLException {
        if (connection.isWrapperFor(JdbcConnection.class)
                && connection.unwrap(JdbcConnection.class).getSession() instanceof SessionLocal session) {
            Database database = session.getDatabase();
            int before = database.getMaxMemoryRows();
            if (before > MAX_ROWS) {
                database.setMaxMemoryRows(MAX_ROWS);
                return () -> database.setMaxMemoryRows(before);
            }
        }
        return () -> {};
    }
}
