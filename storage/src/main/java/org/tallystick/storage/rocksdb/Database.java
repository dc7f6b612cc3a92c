package org.tallystick.storage.rocksdb;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Semaphore;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.StoreReader.Range;

/**
 * An open RocksDB with a column family for each {@link ColumnFamily}, and its native resources. Not synchronized: use during or
 * after {@link #close} would crash the process, which {@link RocksDbStore} prevents.
 */
final class Database implements AutoCloseable {
    private static final String DEFAULT_COLUMN_FAMILY = "default";
    private static final long MIN_CACHE = 1L << 20;
    private static final int MIN_FILES = 32;

    /** The key of the {@link CommitLog}'s salt, in the default column family. */
    private static final byte[] LOG_SALT = "commit-log".getBytes(UTF_8);

    /** Small, because an idle store keeps its buffer. */
    private static final int SHARED_LOG_CAPACITY = 64 << 10;

    private final Natives natives = new Natives();
    private final Map<ColumnFamily, ColumnFamilyHandle> columns = new EnumMap<>(ColumnFamily.class);
    private final Map<ColumnFamily, Integer> families = new EnumMap<>(ColumnFamily.class);
    private final Path directory;
    private final NativePath nativePath;
    private final RocksDbOptions options;
    private final RocksDbMemory memory;
    private final Cache cache;
    private RocksDB rocks;
    private WriteOptions synced;
    private boolean isForPruning;
    private ColumnFamilyHandle defaultColumn;
    private boolean closed;

    private Database(Path directory, RocksDbOptions options, RocksDbMemory memory) {
        this.directory = directory;
        this.nativePath = NativePath.of(directory);
        this.options = options;
        this.memory = memory;
        this.cache = memory.acquire();
    }

    /**
     * Opens or creates the database, and rejects one with an unexpected format. That already rewrites files, so check an
     * existing database with {@link #openReadOnly} first.
     *
     * @param isForPruning whether the caller only deletes and compacts, on one thread
     */
    static Database open(
            Path directory, RocksDbOptions options, RocksDbMemory memory, Format expected, boolean isForPruning) {
        return open(directory, options, memory, database -> {
            database.isForPruning = isForPruning;
            database.open(expected);
        });
    }

    /** Opens a database read-only, with as little memory as possible. */
    static Database openReadOnly(Path directory, RocksDbOptions options, Format expected) {
        RocksDbOptions small = new RocksDbOptions(options.writeBufferBytes(), MIN_CACHE, MIN_FILES, 1);
        return openReadOnly(directory, small, RocksDbMemory.ofOneStore(MIN_CACHE), expected);
    }

    /** Opens a database read-only, with the memory for reading all of it. */
    static Database openReadOnly(Path directory, RocksDbOptions options, RocksDbMemory memory, Format expected) {
        return open(directory, options, memory, database -> database.openReadOnly(expected));
    }

    /** Opens a database. */
    @FunctionalInterface
    private interface Opening {
        void run(Database database) throws RocksDBException;
    }

    private static Database open(Path directory, RocksDbOptions options, RocksDbMemory memory, Opening opening) {
        NativeLibrary.load();
        Database database = new Database(directory, options, memory);
        try {
            opening.run(database);
            return database;
        } catch (RocksDBException e) {
            database.close();
            throw Failures.of("cannot open", directory, e);
        } catch (RuntimeException | Error e) {
            database.close();
            throw e;
        }
    }

    private void openReadOnly(Format expected) throws RocksDBException {
        Map<String, ColumnFamilyHandle> found =
                openExisting(new RocksDbTuning(options, false, cache, natives), RocksDB::openReadOnly);
        checkFormat(found, expected);
        for (ColumnFamily column : ColumnFamily.values()) {
            ColumnFamilyHandle handle = found.get(column.name());
            if (handle != null) {
                columns.put(column, handle);
                families.put(column, handle.getID());
            }
        }
    }

    private void open(Format expected) throws RocksDBException {
        RocksDbTuning tuning = new RocksDbTuning(options, isForPruning, cache, natives);
        Map<String, ColumnFamilyHandle> found = openExisting(tuning, RocksDB::open);
        boolean hasFormat = checkFormat(found, expected);
        takeColumns(found, tuning);
        synced = natives.own(new WriteOptions()).setSync(true);
        if (!hasFormat) {
            rocks.put(defaultColumn, synced, Format.key(), expected.encode());
        }
    }

    /** Takes the default column family, and checks its format record. Returns false for an empty database without one. */
    private boolean checkFormat(Map<String, ColumnFamilyHandle> found, Format expected) throws RocksDBException {
        defaultColumn = found.get(DEFAULT_COLUMN_FAMILY);
        byte[] record = rocks.get(defaultColumn, Format.key());
        if (record != null) {
            Format.decode(record, directory).requireSame(expected, directory);
        } else {
            requireEmpty(found);
        }
        Set<String> unknown = new TreeSet<>(found.keySet());
        unknown.remove(DEFAULT_COLUMN_FAMILY);
        Arrays.stream(ColumnFamily.values()).map(ColumnFamily::name).forEach(unknown::remove);
        if (!unknown.isEmpty()) {
            throw new StorageException(
                    StorageException.Kind.WRONG_SCHEMA,
                    directory + " has columns that this version does not know: " + unknown
                            + ". Nothing was changed. Open it with the version that wrote it");
        }
        return record != null;
    }

    /** Claims the known column families, and creates any that are missing. */
    private void takeColumns(Map<String, ColumnFamilyHandle> found, RocksDbTuning tuning) throws RocksDBException {
        List<ColumnFamily> missing = new ArrayList<>();
        List<ColumnFamilyDescriptor> descriptors = new ArrayList<>();
        for (ColumnFamily column : ColumnFamily.values()) {
            ColumnFamilyHandle handle = found.remove(column.name());
            if (handle != null) {
                columns.put(column, handle);
            } else {
                missing.add(column);
                descriptors.add(new ColumnFamilyDescriptor(column.name().getBytes(UTF_8), tuning.column(column)));
            }
        }
        if (!missing.isEmpty()) {
            List<ColumnFamilyHandle> made = rocks.createColumnFamilies(descriptors); // one call, one options file
            for (int i = 0; i < made.size(); i++) {
                columns.put(missing.get(i), natives.own(made.get(i)));
            }
        }
        columns.forEach((column, handle) -> families.put(column, handle.getID()));
    }

    /** One of RocksDB's open methods. */
    @FunctionalInterface
    private interface Opener {
        RocksDB open(
                DBOptions options, String path, List<ColumnFamilyDescriptor> families, List<ColumnFamilyHandle> handles)
                throws RocksDBException;
    }

    /** Opens the database with its existing column families only; a new database has just the default family. */
    private Map<String, ColumnFamilyHandle> openExisting(RocksDbTuning tuning, Opener opener) throws RocksDBException {
        List<ColumnFamilyDescriptor> descriptors = new ArrayList<>();
        for (String name : columnFamilyNames()) {
            descriptors.add(new ColumnFamilyDescriptor(name.getBytes(UTF_8), optionsFor(name, tuning)));
        }
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        DBOptions settings = tuning.database();
        if (memory.isShared()) {
            settings.setLogger(natives.own(new ErrorLog()));
        }
        rocks = natives.own(opener.open(settings, nativePath.name(), descriptors, handles));
        Map<String, ColumnFamilyHandle> found = new HashMap<>();
        for (int i = 0; i < handles.size(); i++) {
            ColumnFamilyHandle handle = natives.own(handles.get(i));
            found.put(new String(descriptors.get(i).getName(), UTF_8), handle);
        }
        return found;
    }

    private List<String> columnFamilyNames() throws RocksDBException {
        List<String> names = new ArrayList<>();
        if (!Files.notExists(directory.resolve("CURRENT"))) {
            try (Options options = new Options()) {
                for (byte[] name : RocksDB.listColumnFamilies(options, nativePath.name())) {
                    names.add(new String(name, UTF_8));
                }
                if (!names.contains(DEFAULT_COLUMN_FAMILY)) {
                    // The listing hides its error, which may be anything from damage to a lack of file descriptors.
                    RocksDB.openReadOnly(options, nativePath.name()).close();
                    throw new StorageException(StorageException.Kind.IO, "cannot read the manifest in " + directory);
                }
            }
        } else {
            names.add(DEFAULT_COLUMN_FAMILY);
        }
        return names;
    }

    private static org.rocksdb.ColumnFamilyOptions optionsFor(String name, RocksDbTuning tuning) {
        for (ColumnFamily column : ColumnFamily.values()) {
            if (column.name().equals(name)) {
                return tuning.column(column);
            }
        }
        return tuning.plain();
    }

    /** A database whose creation was interrupted has no format record and no data. */
    private void requireEmpty(Map<String, ColumnFamilyHandle> found) throws RocksDBException {
        for (Map.Entry<String, ColumnFamilyHandle> entry : found.entrySet()) {
            try (org.rocksdb.RocksIterator iterator = rocks.newIterator(entry.getValue())) {
                iterator.seekToFirst();
                iterator.status();
                if (iterator.isValid()) {
                    throw new StorageException(
                            StorageException.Kind.CORRUPT,
                            directory
                                    + " holds a RocksDB database that is not a ledger, or has lost its format record");
                }
            }
        }
    }

    /** Whether it holds no ledger, which always has a record in META. Corruption is left for readers to detect. */
    boolean isEmpty() {
        try (org.rocksdb.RocksIterator iterator = rocks.newIterator(column(ColumnFamily.META))) {
            iterator.seekToFirst();
            iterator.status();
            return !iterator.isValid();
        } catch (RocksDBException unreadable) {
            return false;
        }
    }

    /** Returns whether all rows in a range, including its end, can be read and have valid checksums. */
    boolean isReadable(ColumnFamily column, Range range) {
        try (ReadOptions uncached = new ReadOptions().setFillCache(false);
                org.rocksdb.RocksIterator iterator = rocks.newIterator(column(column), uncached)) {
            iterator.seek(range.from());
            while (iterator.isValid() && Arrays.compareUnsigned(iterator.key(), range.to()) < 0) {
                iterator.next();
            }
            iterator.status();
            return true;
        } catch (RocksDBException unreadable) {
            return false;
        }
    }

    RocksDB rocks() {
        return rocks;
    }

    /** Returns a column family handle; null if the database is read-only and lacks that family. */
    ColumnFamilyHandle column(ColumnFamily column) {
        return columns.get(column);
    }

    /** The id that RocksDB assigned to a column family. */
    int family(ColumnFamily column) {
        return families.get(column);
    }

    /** A number above the ids of all column families. */
    int familyBound() {
        return families.values().stream().mapToInt(id -> id + 1).max().orElse(0);
    }

    /** The size of the commit log and of its buffer, in bytes. */
    long logCapacity() {
        if (isForPruning) {
            return 0;
        }
        return memory.isShared() ? SHARED_LOG_CAPACITY : CommitLog.MAX_CAPACITY;
    }

    /** Returns the salt of the last {@link #write}, or null if there was none. */
    byte[] logSalt() throws RocksDBException {
        return rocks.get(defaultColumn, LOG_SALT);
    }

    /** Writes a {@link SerializedBatch} and the commit log's next salt, atomically and durably. Returns the batch's changes. */
    int write(byte[] serialized, byte[] logSalt) throws RocksDBException {
        try (org.rocksdb.WriteBatch batch = new org.rocksdb.WriteBatch(serialized)) {
            int changes = batch.count();
            batch.put(defaultColumn, LOG_SALT, logSalt);
            rocks.write(synced, batch);
            return changes;
        }
    }

    /** Registers the write buffers with their memory budget; see {@link WriteBufferBudget#join}. */
    WriteBufferBudget.Share joinWriteBuffers(Runnable flush) {
        return memory.writeBuffers().join(options.writeBufferBytes(), flush);
    }

    /** Starts an asynchronous flush of all write buffers. */
    void startFlush() throws RocksDBException {
        try (FlushOptions inBackground =
                new FlushOptions().setWaitForFlush(false).setAllowWriteStall(true)) {
            rocks.flush(inBackground, allColumns());
        }
    }

    /** Flushes all write buffers and waits for it. RocksDB starts a new log only after a write, so this repeats one. */
    void flushIntoNewLog() throws RocksDBException {
        try (FlushOptions waiting = new FlushOptions().setWaitForFlush(true).setAllowWriteStall(true)) {
            rocks.put(defaultColumn, synced, Format.key(), rocks.get(defaultColumn, Format.key()));
            rocks.flush(waiting, allColumns());
        }
    }

    private List<ColumnFamilyHandle> allColumns() {
        List<ColumnFamilyHandle> all = new ArrayList<>(columns.values());
        all.add(defaultColumn);
        return all;
    }

    /**
     * Deletes the files below level 0 that lie in a range. One of them may hold the deletion of a row in a file that remains, so
     * the range is first deleted in the write buffer, where it stays until this thread writes again.
     */
    void dropFiles(ColumnFamily column, Range range) throws RocksDBException {
        rocks.deleteRange(column(column), synced, range.from(), range.to());
        rocks.deleteFilesInRanges(column(column), List.of(range.from(), range.to()), /* includeEnd= */ false);
    }

    void enableAutoCompaction() throws RocksDBException {
        rocks.enableAutoCompaction(List.copyOf(columns.values()));
    }

    /** Returns the sequence number of the oldest open snapshot. */
    OptionalLong oldestSnapshot() throws RocksDBException {
        long sequence = rocks.getLongProperty("rocksdb.oldest-snapshot-sequence");
        return sequence == 0 ? OptionalLong.empty() : OptionalLong.of(sequence);
    }

    /** Returns the sum of a property over all column families. */
    long sum(String property) throws RocksDBException {
        return rocks.getAggregatedLongProperty(property);
    }

    /** Returns the size of the write buffers that have rows. */
    long bufferedBytes() throws RocksDBException {
        long bytes = 0;
        for (ColumnFamily column : ColumnFamily.values()) {
            bytes += bufferedBytes(column);
        }
        return bytes;
    }

    long bufferedBytes(ColumnFamily column) throws RocksDBException {
        boolean isEmpty = rocks.getLongProperty(column(column), "rocksdb.num-entries-active-mem-table") == 0;
        return isEmpty ? 0 : rocks.getLongProperty(column(column), "rocksdb.cur-size-active-mem-table");
    }

    long writeBufferBytes() {
        return options.writeBufferBytes();
    }

    boolean isForPruning() {
        return isForPruning;
    }

    Semaphore compactionPermit() {
        return memory.compactionPermit();
    }

    boolean isOpen() {
        return !closed;
    }

    /** Frees all native resources; idempotent. */
    @Override
    public void close() {
        if (!closed) {
            closed = true;
            natives.close();
            nativePath.close();
            memory.release();
        }
    }
}
