package org.tallystick.benchmarks.cluster.counters;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.ReadOnlyStore;
import org.tallystick.spi.storage.Storage;
import org.tallystick.spi.storage.StoreCompactor;
import org.tallystick.spi.storage.VoteJournal;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.storage.rocksdb.RocksDbStorage;
import org.tallystick.storage.rocksdb.WriteCounts;

/**
 * A storage decorator that counts syncs, writes and reads. A sync is a call that the SPI requires to be durable; the occasional
 * syncs for new files and compaction are not included. Thread-safe.
 */
public final class MeteredStorage implements Storage {
    private final Storage storage;
    private final Map<Counter, LongAdder> counts = new EnumMap<>(Counter.class);

    /** Decorates a storage. The counters cover all stores that it opens. */
    public MeteredStorage(Storage storage) {
        this.storage = storage;
        EnumSet.range(Counter.JOURNAL_SYNCS, Counter.STORE_READS)
                .forEach(counter -> counts.put(counter, new LongAdder()));
    }

    /** Returns the current values. */
    public List<CounterReading> readings() {
        Map<Counter, Long> values = new EnumMap<>(Counter.class);
        counts.forEach((counter, count) -> values.put(counter, count.sum()));
        if (storage instanceof RocksDbStorage rocksDb) { // it coalesces batches
            WriteCounts written = rocksDb.writeCounts();
            values.put(Counter.STORE_SYNCS, written.logAppends() + written.databaseWrites());
            values.put(Counter.STORE_BATCHES, written.databaseWrites());
            values.put(Counter.STORE_ROWS, written.databaseRows());
        }
        return values.entrySet().stream()
                .map(entry -> CounterReading.of(entry.getKey(), entry.getValue()))
                .toList();
    }

    private void add(Counter counter, long amount) {
        counts.get(counter).add(amount);
    }

    @Override
    public LedgerStore open(Hash chainId, int schemaVersion) {
        return new MeteredStore(storage.open(chainId, schemaVersion));
    }

    @Override
    public LedgerStore openForPruning(Hash chainId, int schemaVersion) {
        return new MeteredStore(storage.openForPruning(chainId, schemaVersion));
    }

    @Override
    public void probe() {
        storage.probe();
    }

    @Override
    public Optional<Path> location() {
        return storage.location();
    }

    @Override
    public ReadOnlyStore openReadOnly(Hash chainId, int schemaVersion) {
        return storage.openReadOnly(chainId, schemaVersion);
    }

    @Override
    public Optional<String> quarantine(Hash chainId) {
        return storage.quarantine(chainId);
    }

    @Override
    public Optional<LedgerStore.Snapshot> openQuarantined(Hash chainId, int schemaVersion) {
        return storage.openQuarantined(chainId, schemaVersion);
    }

    private final class MeteredStore implements LedgerStore {
        private final LedgerStore store;
        private final VoteJournal journal;

        MeteredStore(LedgerStore store) {
            this.store = store;
            this.journal = new MeteredJournal(store.journal());
        }

        @Override
        public void commit(WriteBatch batch) {
            store.commit(batch);
            if (!batch.changes().isEmpty()) {
                add(Counter.STORE_SYNCS, 1);
                add(Counter.STORE_BATCHES, 1);
                add(Counter.STORE_ROWS, batch.changes().size());
                add(Counter.STORE_BYTES, batch.sizeInBytes());
            }
        }

        @Override
        public byte[] get(ColumnFamily column, byte[] key) {
            add(Counter.STORE_READS, 1);
            return store.get(column, key);
        }

        @Override
        public void scan(ColumnFamily column, byte[] from, byte[] to, Visitor visitor) {
            add(Counter.STORE_READS, 1);
            store.scan(column, from, to, visitor);
        }

        @Override
        public void scanAll(ColumnFamily column, List<Range> ranges, RangeVisitor visitor) {
            add(Counter.STORE_READS, ranges.size());
            store.scanAll(column, ranges, visitor);
        }

        @Override
        public Snapshot snapshot() {
            return store.snapshot();
        }

        @Override
        public VoteJournal journal() {
            return journal;
        }

        @Override
        public List<String> warnings() {
            return store.warnings();
        }

        @Override
        public long sizeInBytes() {
            return store.sizeInBytes();
        }

        @Override
        public Optional<StoreCompactor> compactor() {
            return store.compactor();
        }

        @Override
        public void close() {
            store.close();
        }
    }

    private final class MeteredJournal implements VoteJournal {
        private final VoteJournal journal;

        MeteredJournal(VoteJournal journal) {
            this.journal = journal;
        }

        @Override
        public List<Entry> replay() {
            return journal.replay();
        }

        @Override
        public void append(List<Entry> entries) {
            journal.append(entries);
            add(Counter.JOURNAL_SYNCS, entries.isEmpty() ? 0 : 1);
            for (Entry entry : entries) {
                add(Counter.JOURNAL_BYTES, entry.data().length);
            }
        }

        @Override
        public void discardBelow(long position) {
            journal.discardBelow(position);
        }
    }
}
