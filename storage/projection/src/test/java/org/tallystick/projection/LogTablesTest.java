package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.codec.JsonText;
import org.tallystick.contract.store.Content;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.store.StoreRecords;
import org.tallystick.fixtures.Postgres;
import org.tallystick.fixtures.Town;
import org.tallystick.model.Bytes;

/** Runs the guide's queries for one row per log entry, on a single entry and a batch of the maximum size. */
@Tag("slow")
@Timeout(240)
class LogTablesTest {
    private static final Path GUIDE = Path.of("../../ledger-core/docs/start/log-and-key-value-store.md");
    private static final Pattern QUERY = Pattern.compile("```sql\\R(.*?)```", Pattern.DOTALL);
    private static final int ENTRY_BYTES = StoreRecords.MAX_BATCH_BYTES / LogContract.MAX_BATCH_SIZE;

    @TempDir
    private Path directory;

    @Test
    void postgresqlGivesTheTextOfEachEntry() throws Exception {
        assumeTrue(Postgres.programs().isPresent(), "needs the programs of PostgreSQL");
        try (Postgres postgres = new Postgres()) {
            checkQuery(0, postgres.source(), text -> text);
        }
    }

    @Test
    void h2GivesEachEntryAsAJsonString() throws Exception {
        checkQuery(1, SqlProjection.embedded(directory).dataSource(), JsonText::compact);
    }

    /** Quotes double their size in JSON. */
    private static String textOf(int index) {
        return (index + "\"".repeat(ENTRY_BYTES)).substring(0, ENTRY_BYTES);
    }

    private void checkQuery(int position, DataSource source, UnaryOperator<String> asShown) throws Exception {
        String query = QUERY.matcher(Files.readString(GUIDE))
                .results()
                .toList()
                .get(position)
                .group(1);
        List<LogContract.NewEntry> batch = IntStream.rangeClosed(1, LogContract.MAX_BATCH_SIZE)
                .mapToObj(index -> new LogContract.NewEntry(Content.of(textOf(index)), Optional.empty()))
                .toList();
        try (Ledger ledger = Town.node(directory, genesis -> genesis.contract(LogContract.ID, LogContract.VERSION))
                .service(SqlProjection.into(source))
                .open()) {
            Town.call(ledger, new LogContract.Append("audit", textOf(0)));
            Bytes nonce = Bytes.wrap(new byte[StoreRecords.NONCE_SIZE]);
            Town.call(ledger, new LogContract.AppendAll("audit", batch, nonce, Optional.empty()));
            ProjectionContract.inStep(ledger);

            assertThat(Town.sql(source, query))
                    .isEqualTo(IntStream.rangeClosed(0, batch.size())
                            .mapToObj(index -> "audit " + index + " " + asShown.apply(textOf(index)))
                            .toList());
            assertThat(Town.sql(
                            source,
                            "select s.sender from ledger_log_entries e join ledger_log_segments s"
                                    + " on s.log = e.log and s.index = e.index"))
                    .hasSize(2)
                    .containsOnly(Town.id(Town.MUNICIPALITY).toString());
        }
    }
}
