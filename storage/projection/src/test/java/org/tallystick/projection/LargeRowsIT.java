package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Projection;
import org.tallystick.api.Projection.RowPage;
import org.tallystick.api.Projection.Selection;
import org.tallystick.fixtures.Programs;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.schema.decoder.SchemaDecoder;

/** The embedded database shares the heap of its node, and a member's quota allows more rows than that holds. */
class LargeRowsIT {
    private static final int ROWS = 1_200;
    private static final int ROW_BYTES = 60_000;

    @Test
    void aTableThatIsLargerThanTheHeapGetsANewColumnAndIsListed(@TempDir Path directory) throws Exception {
        try (Connection connection = connect(directory)) {
            SqlSession sql = new SqlSession(connection, "ledger_", InMemoryH2.TIMEOUT_MS);
            String insert =
                    "insert into " + animals(sql).name() + " (row_key, row_value, block_height) values (?, ?, 1)";
            for (int row = 0; row < ROWS; row++) {
                sql.execute(insert, Bytes.utf8("row " + row).toArray(), new byte[ROW_BYTES]);
                sql.commit();
            }
            sql.execute("alter table " + animals(sql).name() + " drop column chip"); // as before the release of cats
        }
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Programs.run(new ProcessBuilder(
                java,
                "-Xmx64m",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                LargeRowsIT.class.getName(),
                directory.toString()));
    }

    /** Adds the missing column, and reads an ordered page and one by key. */
    public static void main(String[] directory) throws SQLException {
        try (Connection connection = connect(Path.of(directory[0]))) {
            SqlSession sql = new SqlSession(connection, "ledger_", InMemoryH2.TIMEOUT_MS);
            for (Optional<String> order : List.of(Optional.of("height"), Optional.<String>empty())) {
                Selection selection = new Selection(
                        ShelterTables.SHELTER.id(),
                        "animals",
                        List.of(),
                        order,
                        false,
                        Optional.empty(),
                        Projection.MAX_ROWS);

                RowPage page = new SqlSelect(sql, animals(sql), selection).read(1, Hash.ZERO);

                assertThat(page.rows()).hasSize((1 << 20) / ROW_BYTES + 1);
                assertThat(page.next()).isPresent();
            }
        }
    }

    private static Connection connect(Path directory) throws SQLException {
        return SqlProjection.embedded(directory).dataSource().getConnection();
    }

    private static SqlTable animals(SqlSession sql) throws SQLException {
        SchemaDecoder decoder = new SchemaDecoder(ShelterTables.SHELTER.codec().schema());
        return SqlCatalog.prepare(sql, List.of(decoder)).get(ShelterTables.ANIMALS.id());
    }
}
