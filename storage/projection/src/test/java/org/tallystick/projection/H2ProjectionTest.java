package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Field;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.h2.util.ParserUtil;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Ledger;
import org.tallystick.api.Retention;

class H2ProjectionTest extends ProjectionContract {
    @Override
    DataSource source() {
        return SqlProjection.embedded(directory).dataSource();
    }

    @Override
    List<String> keywords() {
        return Stream.of(ParserUtil.class.getFields()).map(Field::getName).toList();
    }

    @Test
    void eventsOfPrunedBlocksAreReportedAsSkipped() throws Exception {
        long calls = 0;
        try (Ledger ledger =
                Town.node(directory).retention(Retention.ofBlocks(256)).open()) {
            while (ledger.firstKept() < 2 && calls < 2_000) {
                Town.call(ledger, Town.grant(calls++, 1, ""));
            }
        }
        try (Ledger ledger = open()) {
            long skipped = inStep(ledger).lag().skippedBlocks();
            assertThat(skipped).isPositive().isEqualTo(ledger.firstKept() - 1);
            assertThat(sql("select 1 from ledger_grants_given")).hasSize((int) calls);
            assertThat(sql("select min(block_height) from ledger_grants_given_events"))
                    .containsExactly("" + (skipped + 1));
        }
    }

    @Test
    void theTablesOfAnotherLedgerAreLeftAloneAndThoseOfAnotherHistoryRebuilt() throws Exception {
        try (Ledger ledger = open()) {
            Town.call(ledger, Town.grant(1, 1, "first"));
            inStep(ledger);
        }
        try (Ledger other = Town.node(directory.resolve("other"), new Pets())
                .service(SqlProjection.into(source()))
                .open()) {
            awaitHealth(other, "of another ledger");
        }
        assertThat(sql("select note from ledger_grants_given")).containsExactly("first");
        try (Ledger fork = Town.node(directory.resolve("fork")).open()) {
            Town.call(fork, Town.grant(2, 1, "second"));
        }
        try (Ledger fork = Town.node(directory.resolve("fork"))
                .service(SqlProjection.into(source()))
                .open()) {
            inStep(fork); // at the same height as the database
        }
        assertThat(sql("select note from ledger_grants_given")).containsExactly("second");
        assertThat(sql("select note from ledger_grants_given_events")).containsExactly("second");
    }

    @Test
    void aDatabaseThatIgnoresCaseGivesTheSameAnswers() throws Exception {
        JdbcDataSource lenient = new JdbcDataSource();
        lenient.setURL("jdbc:h2:mem:lenient;IGNORECASE=TRUE;MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE");

        for (int seed = 0; seed < 4; seed++) {
            new RoundTrip(seed).check(lenient, false);
        }
    }

    @Test
    void aNodeTakesNoSecondProjectionSinceErasuresWouldNotWaitForIt() {
        assertThatThrownBy(() -> Town.node(directory)
                        .service(SqlProjection.into(source()))
                        .service(SqlProjection.into(source()).prefix("other_")))
                .hasMessageContaining("one projection");
    }
}
