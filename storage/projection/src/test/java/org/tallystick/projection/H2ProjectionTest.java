package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Ledger;
import org.tallystick.api.Retention;

class H2ProjectionTest extends ProjectionContract {
    @Override
    DataSource source() {
        return SqlProjection.embedded(directory).dataSource();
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
    void theTablesOfAnotherLedgerOrHistoryAreLeftAlone() throws Exception {
        try (Ledger ledger = open()) {
            Town.call(ledger, Town.grant(1, 1, "first"));
            inStep(ledger);
        }
        try (Ledger other = Town.node(directory.resolve("other"), new Pets())
                .service(SqlProjection.into(source()))
                .open()) {
            await().until(() -> other.health().describe().contains("of another ledger"));
        }
        try (Ledger fork = Town.node(directory.resolve("fork"))
                .service(SqlProjection.into(source()))
                .open()) {
            Town.call(fork, Town.grant(1, 1, "second"));

            await().until(() -> fork.health().describe().contains("has another block 1"));
        }
        assertThat(sql("select note from ledger_grants_given")).containsExactly("first");
    }
}
