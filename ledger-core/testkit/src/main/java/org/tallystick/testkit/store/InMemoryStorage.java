package org.tallystick.testkit.store;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.Storage;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.VoteJournal;
import org.tallystick.spi.storage.WriteBatch;

/**
 * In-memory storage that behaves like a disk: it outlives the stores opened on it, one at a time, and a test can crash,
 * corrupt, copy or roll it back. Deterministic, without threads or clocks, and cheap enough to create thousands in a
 * simulation. Thread-safe.
 */
public final class InMemoryStorage implements Storage {
    private final Map<ColumnFamily, VersionedColumn> columns = new EnumMap<>(ColumnFamily.class);
    private final List<VoteJournal.Entry> records = new ArrayList<>();
    private final Map<ColumnFamily, Set<Bytes>> unreadable = new EnumMap<>(ColumnFamily.class);
    private StorageFaults faults;
    private Hash chainId;
    private int schemaVersion;
    private long version;
    private InMemoryStore open;
    private int recordsSinceOpen;
    private boolean journalCorrupt;
    private boolean isQuarantined;
    private InMemoryStorage quarantined;

    /** Creates an empty medium without faults. */
    public InMemoryStorage() {
        this(StorageFaults.NONE);
    }

    /** Creates an empty medium with fault injection. */
    public InMemoryStorage(StorageFaults faults) {
        this.faults = Objects.requireNonNull(faults, "faults");
    }

    @Override
    public synchronized LedgerStore open(Hash expectedChain, int expectedSchema) {
        Objects.requireNonNull(expectedChain, "chainId");
        if (open != null) {
            throw new StorageException(
                    StorageException.Kind.LOCKED, "this in-memory ledger is already open: close the other store first");
        }
        if (chainId != null && !chainId.equals(expectedChain)) {
            throw new StorageException(
                    StorageException.Kind.WRONG_CHAIN,
                    "this in-memory ledger holds chain " + chainId + ", not " + expectedChain);
        }
        if (chainId != null && schemaVersion != expectedSchema) {
            throw new StorageException(
                    StorageException.Kind.WRONG_SCHEMA,
                    "this in-memory ledger was written with schema " + schemaVersion + ", and this program writes "
                            + expectedSchema);
        }
        chainId = expectedChain;
        schemaVersion = expectedSchema;
        recordsSinceOpen = 0;
        open = new InMemoryStore(this);
        return open;
    }

    @Override
    public synchronized void probe() {
        if (faults.onProbe()) {
            throw new StorageException(StorageException.Kind.IO, "the test lets this medium take no writes");
        }
    }

    @Override
    public synchronized Optional<String> quarantine(Hash chain) {
        requireClosed();
        if (isQuarantined || journalCorrupt) {
            return Optional.empty();
        }
        isQuarantined = true;
        quarantined = copy();
        unreadable.forEach((column, keys) -> quarantined.unreadable.put(column, new HashSet<>(keys)));
        columns.clear();
        unreadable.clear();
        return Optional.of("memory");
    }

    @Override
    public synchronized Optional<LedgerStore.Snapshot> openQuarantined(Hash chain, int schema) {
        return quarantined == null ? Optional.empty() : Optional.of(new InMemoryStore(quarantined).snapshot());
    }

    /** Replaces the injected faults. */
    public synchronized void faults(StorageFaults replacement) {
        faults = Objects.requireNonNull(replacement, "faults");
    }

    /**
     * Simulates a process crash: any open store is closed, and only durable data remains. Completed commits and appends are
     * durable, unless the faults simulate an ignored fsync.
     */
    public synchronized void crash() {
        if (open == null) {
            return;
        }
        int lost = Math.min(faults.journalRecordsLostInCrash(recordsSinceOpen), recordsSinceOpen);
        open.close();
        dropNewestRecords(Math.min(lost, records.size()));
    }

    /**
     * Silently corrupts a record, even while the store is open.
     *
     * @param change maps the current value to the new one; null means absent
     */
    public synchronized void corrupt(ColumnFamily column, byte[] key, UnaryOperator<byte @Nullable []> change) {
        byte[] value = column(column).get(key, VersionedColumn.LATEST);
        byte[] corruptKeys = change.apply(value == null ? null : value.clone());
        column(column).set(key.clone(), corruptKeys, version, -1);
    }

    /** Makes a record unreadable until it is rewritten: reads and scans report corruption. */
    public synchronized void makeUnreadable(ColumnFamily column, byte[] key) {
        unreadable.computeIfAbsent(column, unused -> new HashSet<>()).add(Bytes.copyOf(key));
    }

    /** The keys of a column. */
    public synchronized List<byte[]> keys(ColumnFamily column) {
        List<byte[]> keys = new ArrayList<>();
        Map.Entry<byte[], byte[]> entry = column(column).next(new byte[0], true, VersionedColumn.LATEST);
        while (entry != null) {
            keys.add(entry.getKey().clone());
            entry = column(column).next(entry.getKey(), false, VersionedColumn.LATEST);
        }
        return keys;
    }

    /** Whether a store is open on this medium. */
    public synchronized boolean isOpen() {
        return open != null;
    }

    /** Removes the newest journal records, as restoring an old copy would. Only while closed. */
    public synchronized void rollBackJournal(int count) {
        requireClosed();
        dropNewestRecords(Math.min(count, records.size()));
    }

    /** Replaces the journal by the records of the given media, in order; this one may be among them. Only while closed. */
    public synchronized void joinJournals(InMemoryStorage first, InMemoryStorage second) {
        requireClosed();
        List<VoteJournal.Entry> joined = new ArrayList<>(first.copy().records);
        joined.addAll(second.copy().records);
        records.clear();
        records.addAll(joined);
    }

    /** Removes the entire journal. Only while closed. */
    public synchronized void loseJournal() {
        requireClosed();
        records.clear();
        journalCorrupt = false;
    }

    /** Makes the journal unreadable: a replay throws CORRUPT until the journal is lost. Only while closed. */
    public synchronized void corruptJournal() {
        requireClosed();
        journalCorrupt = true;
    }

    /** Erases the medium. Only while closed. */
    public synchronized void wipe() {
        requireClosed();
        columns.clear();
        unreadable.clear();
        records.clear();
        chainId = null;
        journalCorrupt = false;
    }

    /** Returns a backup that can replace this medium: closed, with the same durable contents and no faults. */
    public synchronized InMemoryStorage copy() {
        InMemoryStorage copy = new InMemoryStorage();
        columns.forEach((column, cells) -> copy.columns.put(column, cells.copy()));
        copy.records.addAll(records);
        copy.chainId = chainId;
        copy.schemaVersion = schemaVersion;
        copy.journalCorrupt = journalCorrupt;
        return copy;
    }

    // The methods below are for the open store, its snapshots and its journal, which hold this object's lock.

    StorageFaults faults() {
        return faults;
    }

    VersionedColumn column(ColumnFamily column) {
        return columns.computeIfAbsent(column, unused -> new VersionedColumn());
    }

    /** The total number of batches applied. */
    long version() {
        return version;
    }

    void requireReadable(ColumnFamily column, byte[] key) {
        Set<Bytes> corruptKeys = unreadable.get(column);
        if (corruptKeys != null && corruptKeys.contains(Bytes.copyOf(key))) {
            throw new StorageException(
                    StorageException.Kind.CORRUPT, "simulated fault: a record of " + column + " is corrupt");
        }
    }

    void apply(WriteBatch batch, long newestSnapshot) {
        version++;
        for (WriteBatch.Change change : batch.changes()) {
            readableAgain(change);
            byte[] value = change.value() == null ? null : change.value().clone();
            column(change.column()).set(change.key().clone(), value, version, newestSnapshot);
        }
    }

    private void readableAgain(WriteBatch.Change change) {
        Set<Bytes> corruptKeys = unreadable.get(change.column());
        if (corruptKeys != null) {
            corruptKeys.remove(Bytes.copyOf(change.key()));
        }
    }

    void discardHistory() {
        columns.values().forEach(VersionedColumn::discardHistory);
    }

    long sizeInBytes() {
        long sum = 0;
        for (VersionedColumn column : columns.values()) {
            sum += column.sizeInBytes();
        }
        for (VoteJournal.Entry entry : records) {
            sum += Long.BYTES + entry.data().length;
        }
        return sum;
    }

    void appendRecords(List<VoteJournal.Entry> entries) {
        records.addAll(entries);
        recordsSinceOpen += entries.size();
    }

    List<VoteJournal.Entry> records() {
        if (journalCorrupt) {
            throw new StorageException(StorageException.Kind.CORRUPT, "simulated fault: the journal is corrupt");
        }
        return records;
    }

    void released() {
        open = null;
    }

    private void dropNewestRecords(int count) {
        records.subList(records.size() - count, records.size()).clear();
    }

    private void requireClosed() {
        if (open != null) {
            throw new IllegalStateException("close or crash the store first");
        }
    }
}
