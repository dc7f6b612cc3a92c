package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.application.internal.TermTable.Cursor;
import org.tallystick.application.internal.TermTable.TermRow;
import org.tallystick.application.internal.TermTable.TermUpdate;
import org.tallystick.model.Hash;
import org.tallystick.projection.SqlProjection;

class TermTableTest {
    private static final Cursor START = new Cursor(0, 5, "start");
    private static final Cursor LATER = new Cursor(2, 7, "later");

    private SqlConnections database;
    private TermTable table;

    @BeforeEach
    void create(@TempDir Path directory) throws SQLException {
        database = new SqlConnections(SqlProjection.embedded(directory).dataSource());
        table = new TermTable(database);
        table.create();
        table.reset("town", START);
        table.apply("town", START, LATER, adding(row("van", 1), row("dam", 1), row("van", 2)));
    }

    @AfterEach
    void close() {
        database.close();
    }

    private static TermRow row(String term, long filing) {
        return new TermRow(term, filing, Hash.ZERO, 1);
    }

    private static TermUpdate adding(TermRow... rows) {
        TermUpdate update = new TermUpdate();
        Stream.of(rows).forEach(row -> update.add(row, Hash.ofWords(row.filing(), 0, 0, 0), "town"));
        return update;
    }

    @Test
    void findsVersionsWithAllTermsAfterAPosition() throws SQLException {
        assertThat(table.rows("van", List.of("dam"), 0, 9)).containsExactly(row("van", 1));
        assertThat(table.rows("van", List.of(), 1, 9)).containsExactly(row("van", 2));
    }

    @Test
    void anUpdateFromAnOldCursorChangesNothingNorDoesAnotherScope() throws SQLException {
        table.apply("town", START, new Cursor(1, 6, "other"), adding(row("late", 1)));
        table.reset("village", START);

        assertThat(table.cursor("town")).contains(LATER);
        assertThat(table.rows(List.of("late", "dam"))).containsExactly(row("dam", 1));
    }

    @Test
    void aCursorDoesNotOutliveItsRows() throws SQLException {
        table.create();
        assertThat(table.cursor("town")).isPresent();

        database.write(sql -> SqlConnections.update(sql, "drop table " + TermTable.NAME));
        table.create();
        assertThat(table.cursor("town")).isEmpty();
    }

    @Test
    void cursorsWithoutABlockAreDropped() throws SQLException {
        database.write(sql -> SqlConnections.update(sql, "alter table kit_cursors drop column height"));
        table.create();
        assertThat(table.cursor("town")).isEmpty();
    }

    @Test
    void readingChangesNothingWhateverItsSql() throws SQLException {
        database.read(sql -> SqlConnections.update(sql, "delete from " + TermTable.NAME));
        assertThat(table.rows(List.of("van"))).hasSize(2);
    }

    @Test
    void findsTheNewestVersionsBeforeAPosition() throws SQLException {
        assertThat(table.rowsBefore("van", Long.MAX_VALUE, 9)).containsExactly(row("van", 2), row("van", 1));
        assertThat(table.rowsBefore("van", 2, 9)).containsExactly(row("van", 1));
    }

    /** The projection and both indexes of an auditor's node do this at startup. H2 alone would fail with a general error. */
    @Test
    void severalThreadsMayCreateTheTablesConcurrently() throws Exception {
        int threads = 3;
        CyclicBarrier together = new CyclicBarrier(threads);
        Callable<Void> creation = () -> {
            together.await();
            new TermTable(database).create();
            return null;
        };
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            for (int start = 0; start < 10; start++) {
                database.write(sql -> SqlConnections.update(sql, "drop table kit_cursors, " + TermTable.NAME));
                for (Future<Void> created : pool.invokeAll(Collections.nCopies(threads, creation))) {
                    created.get();
                }
            }
        } finally {
            pool.shutdownNow();
        }
        assertThat(table.cursor("town")).isEmpty();
    }
}
