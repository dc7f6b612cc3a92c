package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import org.h2.engine.Database;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@link LargeRowsIT} shows what the limit saves. */
class H2HeapTest {
    @ParameterizedTest
    @CsvSource({"40000, 200", "50, 50"})
    void theLimitOfTheHostIsLoweredForAWhileAndNeverRaised(int ofHost, int lowered, TestInfo test) throws SQLException {
        try (Connection connection = InMemoryH2.of(test).getConnection()) {
            Database database =
                    ((SessionLocal) connection.unwrap(JdbcConnection.class).getSession()).getDatabase();
            database.setMaxMemoryRows(ofHost);

            Runnable restore = H2Heap.limitRows(connection);
            assertThat(database.getMaxMemoryRows()).isEqualTo(lowered);

            restore.run();
            assertThat(database.getMaxMemoryRows()).isEqualTo(ofHost);
        }
    }
}
