package org.tallystick.benchmarks.cluster.counters;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.VoteJournal;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.testkit.store.InMemoryStorage;

class MeteredStorageTest {
    private final MeteredStorage storage = new MeteredStorage(new InMemoryStorage());

    @Test
    void countsSyncsRowsAndBytesButNotEmptyWrites() {
        try (LedgerStore store = storage.open(Hash.ZERO, 1)) {
            store.commit(new WriteBatch());
            store.commit(new WriteBatch()
                    .put(ColumnFamily.STATE, new byte[2], new byte[5])
                    .delete(ColumnFamily.STATE, new byte[3]));
            store.journal().append(List.of());
            store.journal()
                    .append(List.of(new VoteJournal.Entry(1, new byte[4]), new VoteJournal.Entry(2, new byte[7])));
            assertThat(store.get(ColumnFamily.STATE, new byte[2])).hasSize(5);
        }

        assertThat(storage.readings())
                .containsExactly(
                        CounterReading.of(Counter.JOURNAL_SYNCS, 1),
                        CounterReading.of(Counter.JOURNAL_BYTES, 11),
                        CounterReading.of(Counter.STORE_SYNCS, 1),
                        CounterReading.of(Counter.STORE_BATCHES, 1),
                        CounterReading.of(Counter.STORE_ROWS, 2),
                        CounterReading.of(Counter.STORE_BYTES, 10),
                        CounterReading.of(Counter.STORE_READS, 1));
    }

    /** An inherited default method would make the benchmark measure other code than users run. */
    @Test
    void everyMethodOfTheSpiIsForwarded() {
        try (LedgerStore store = storage.open(Hash.ZERO, 1)) {
            for (Object decorator : List.of(storage, store, store.journal())) {
                assertThat(decorator.getClass().getMethods()).noneMatch(Method::isDefault);
            }
        }
    }
}
