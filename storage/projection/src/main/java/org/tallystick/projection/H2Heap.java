package org.tallystick.projection;

import java.sql.Connection;
import java.sql.SQLException;
import org.h2.engine.Database;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;

/**
 * Bounds the rows that a statement keeps in the heap of an H2 in this process. H2 allows 40,000 for each GiB, whatever their size, and
 * any account can make a row as large as its schema allows. A class of its own, so that a host can leave H2 out.
 */
final class H2Heap {
    private static final int MAX_ROWS = 200;

    private H2Heap() {}

    /**
     * Lowers the limit, and returns what restores it. It does not use {@code SET MAX_MEMORY_ROWS}, which needs an administrator, commits,
     * and stays in the database for good.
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
