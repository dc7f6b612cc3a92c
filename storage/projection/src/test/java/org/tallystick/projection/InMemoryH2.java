package org.tallystick.projection;

import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.TestInfo;

/** Gives each test a database of its own, which lasts while a connection to it is open. */
final class InMemoryH2 {
    /** For a {@link SqlSession}. */
    static final int TIMEOUT_MS = 60_000;

    private InMemoryH2() {}

    static DataSource of(TestInfo test) {
        JdbcDataSource source = new JdbcDataSource();
        source.setURL("jdbc:h2:mem:" + test.getTestMethod().orElseThrow().getName());
        return source;
    }
}
