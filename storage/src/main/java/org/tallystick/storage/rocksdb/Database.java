package org.tallystick.storage.rocksdb;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StorageException;

/**
 * An open RocksDB with a column family for each {@link ColumnFamily}, and its native resources. Not synchronized: use during or
 * after {@link #close} would crash the process, which {@link RocksDbStore} prevents.
 */
final class Database implements AutoCloseable {
    private static final String DEFAULT_COLUMN_FAMILY = "default";
    private static final long MIN_CACHE = 1L << 20;
    private static final int MIN_FILES = 32;

    private final Natives natives = new Natives();
    private final Map<ColumnFamily, ColumnFamilyHandle> columns = new EnumMap<>(ColumnFamily.class);
    private final Map<ColumnFamily, Integer> families = new EnumMap<>(ColumnFamily.class);
    private final Path directory;
    private final RocksDbOptions options;
    private final RocksDbMemory memory;
    private final Cache cache;
    private RocksDB rocks;
    private boolean closed;

    private Database(Path directory, RocksDbOptions options, RocksDbMemory memory) {
        this.directory = directory;
        this.options = options;
        this.memory = memory;
        this.cache = memory.acquire();
    }

    /** Opens or creates the database, and rejects one with an unexpected format. */
    static Database open(Path directory, RocksDbOptions options, RocksDbMemory memory, Format expected) {
        return open(directory, options, memory, database -> database.open(expected));
    }

    /** Opens a database read-only, with as little memory as possible. */
    static Database openReadOnly(Path directory, RocksDbOptions options, Format expected) {
        RocksDbOptions small = new RocksDbOptions(options.writeBufferBytes(), MIN_CACHE, MIN_FILES, 1);
        return open(directory, small, RocksDbMemory.ofOneStore(MIN_CACHE), database -> database.openReadOnly(expected));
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
                openExisting(new RocksDbTuning(options, cache, natives), RocksDB::openReadOnly);
        byte[] record = rocks.get(found.get(DEFAULT_COLUMN_FAMILY), Format.key());
        if (record == null) {
            throw new StorageException(StorageException.Kind.CORRUPT, directory + " has lost its format record");
        }
        Format.decode(record, directory).requireSame(expected, directory);
        for (ColumnFamily column : ColumnFamily.values()) {
            ColumnFamilyHandle handle = found.get(column.name());
            if (handle != null) {
                columns.put(column, handle);
            }
        }
    }

    private void open(Format expected) throws RocksDBException {
        RocksDbTuning tuning = new RocksDbTuning(options, cache, natives);
        Map<String, ColumnFamilyHandle> found = openExisting(tuning, RocksDB::open);
        ColumnFamilyHandle ours = found.get(DEFAULT_COLUMN_FAMILY);
        byte[] record = rocks.get(ours, Format.key());
        if (record != null) {
            Format.decode(record, directory).requireSame(expected, directory);
        } else {
            requireEmpty(found);
        }
        takeColumns(found, tuning);
        found.remove(DEFAULT_COLUMN_FAMILY);
        if (!found.isEmpty()) {
            throw new StorageException(
                    StorageException.Kind.CORRUPT,
                    directory + " has columns that this version does not know: " + found.keySet());
        }
        if (record == null) {
            try (WriteOptions synced = new WriteOptions().setSync(true)) {
                rocks.put(ours, synced, Format.key(), expected.encode());
            }
        }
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
        rocks = natives.own(opener.open(settings, directory.toString(), descriptors, handles));
        Map<String, ColumnFamilyHandle> found = new HashMap<>();
        for (int i = 0; i < handles.size(); i++) {
            ColumnFamilyHandle handle = natives.own(handles.get(i));
            found.put(new String(descriptors.get(i).getName(), UTF_8), handle);
        }
        return found;
    }

    private List<String> columnFamilyNames() throws RocksDBException {
        List<String> names = new ArrayList<>();
        if (Files.exists(directory.resolve("CURRENT"))) {
            try (Options options = new Options()) {
                for (byte[] name : RocksDB.listColumnFamilies(options, directory.toString())) {
                    names.add(new String(name, UTF_8));
                }
            }
            if (!names.contains(DEFAULT_COLUMN_FAMILY)) {
                throw new StorageException(
                        StorageException.Kind.CORRUPT,
                        directory + " names a manifest in CURRENT that is missing or corrupt");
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

    /** Registers the write buffers with their memory budget; see {@link WriteBufferBudget#join}. */
    WriteBufferBudget.Share joinWriteBuffers(Runnable flush) {
        return memory.writeBuffers().join(options.writeBufferBytes(), flush);
    }

    /** Starts an asynchronous flush of all write buffers. */
    void startFlush() throws RocksDBException {
        try (FlushOptions inBackground =
                new FlushOptions().setWaitForFlush(false).setAllowWriteStall(true)) {
            rocks.flush(inBackground, List.copyOf(columns.values()));
        }
    }

    /** Frees all native resources; idempotent. */
    @Override
    public void close() {
        if (!closed) {
            closed = true;
            natives.close();
            memory.release();
        }
    }
}
