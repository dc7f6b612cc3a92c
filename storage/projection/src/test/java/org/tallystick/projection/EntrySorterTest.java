package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerState.StateEntry;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.fixtures.Town;
import org.tallystick.model.Bytes;

class EntrySorterTest {
    private static final List<StateEntry> SORTED = IntStream.range(0, 1_000)
            .mapToObj(i -> new StateEntry(
                    i < 500 ? "a" : "b",
                    Bytes.utf8("key " + (1_000 + i % 500)),
                    Optional.of(Bytes.utf8("v".repeat(i % 100 == 7 ? 60_000 : i % 3)))))
            .toList();

    @TempDir
    private Path directory;

    private List<StateEntry> sortShuffled(int runBytes, int runs) throws IOException {
        List<StateEntry> shuffled = new ArrayList<>(SORTED);
        Collections.shuffle(shuffled, new Random(1));
        List<StateEntry> result = new ArrayList<>();
        try (EntrySorter sorter = new EntrySorter(directory, new EntrySorter.Limits(runBytes, runs), result::add)) {
            shuffled.forEach(sorter::add);
            sorter.finish();
        }
        assertThat(directory).isEmptyDirectory();
        return result;
    }

    @Test
    void entriesAreSortedWhetherOrNotTheyFitInMemory() throws IOException {
        for (int runBytes : new int[] {1, 5_000, 100_000, 1 << 20}) {
            assertThat(sortShuffled(runBytes, 2_000)).isEqualTo(SORTED);
        }
    }

    @Test
    void anH2DatabaseOnDiskGetsTheWholeStateInTheOrderOfItsKeys() throws SQLException {
        LedgerBuilder node =
                Town.node(directory, genesis -> genesis.contract(KeyValueContract.ID, KeyValueContract.VERSION));
        List<String> keys = IntStream.range(10, 30).mapToObj(i -> "key " + i).toList();
        try (Ledger ledger = node.open()) {
            keys.forEach(key -> Town.call(ledger, new KeyValueContract.Put("stock", key, "value")));
        }
        SqlProjection projection = SqlProjection.embedded(directory);

        try (Ledger ledger = node.service(projection).open()) {
            ProjectionContract.inStep(ledger);

            assertThat(Town.sql(projection.dataSource(), "select key_ from ledger_kv_entries order by _rowid_"))
                    .isEqualTo(keys);
        }
    }

    @Test
    void tooManyRunsGiveSeveralSortedSequences() throws IOException {
        List<StateEntry> result = sortShuffled(1, 300);

        List<Integer> ranks = result.stream().map(SORTED::indexOf).toList();
        assertThat(ranks).hasSameSizeAs(SORTED).doesNotHaveDuplicates().doesNotContain(-1);
        assertThat(IntStream.range(1, ranks.size()).filter(i -> ranks.get(i) < ranks.get(i - 1)))
                .containsExactly(300, 600, 900);
    }
}
