package org.tallystick.storage.rocksdb;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.ReadOnlyStore;
import org.tallystick.spi.storage.Storage;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.storage.internal.DirectoryLock;
import org.tallystick.support.AtomicFiles;
import org.tallystick.support.Experimental;
import org.tallystick.support.GitIgnore;
import org.tallystick.support.internal.Interrupts;
import org.tallystick.support.internal.LocalPaths;

/**
 * RocksDB storage backend. Stores the ledger under {@code db} and the vote journal under {@code votes} in one directory. It
 * touches no other files there, except {@code probe.tmp}, {@code space.reserve} and, after corruption, {@code db.*} and
 * {@code logs.damaged}. Opening restricts {@code db} and {@code votes} to their owner.
 *
 * <p>One store at a time may have the directory open, in this process or another. The file system must be a local one
 * that honours a sync. Opening the first store of a process loads RocksDB's native library, which stays loaded, with
 * its few background threads, until its class loader is collected.
 */
public final class RocksDbStorage implements Storage {
    private static final long MIN_QUOTA = 4L << 20;

    private final Path directory;
    private final RocksDbOptions options;
    private final Optional<StoreMarker> marker;
    private final RocksDbMemory memory;
    private final DiskQuota.Limit quota;
    private final WriteCounter writeCounter = new WriteCounter();
    private volatile boolean opened;

    private RocksDbStorage(
            Path directory,
            RocksDbOptions options,
            Optional<StoreMarker> marker,
            RocksDbMemory memory,
            DiskQuota.Limit quota) {
        this.memory = memory;
        this.quota = quota;
        this.marker = marker;
        this.directory = LocalPaths.absolute(directory).normalize();
        this.options = Objects.requireNonNull(options, "options");
    }

    /** Creates a storage in a directory, which is created on opening if it does not exist. */
    public static RocksDbStorage at(Path directory) {
        return at(directory, RocksDbOptions.defaults());
    }

    /** Creates a storage in a directory, with the given options. */
    @Experimental
    public static RocksDbStorage at(Path directory, RocksDbOptions options) {
        return new RocksDbStorage(
                directory,
                options,
                Optional.empty(),
                RocksDbMemory.ofOneStore(options.blockCacheBytes()),
                DiskQuota.Limit.NONE);
    }

    /**
     * Loads RocksDB's native library ahead of the first store, for example on another thread. Does nothing unless RocksDB is on the
     * JVM's own class path or module path. Thread-safe.
     *
     * @throws StorageException if it cannot be loaded; opening a store then tries again
     */
    @Experimental
    public static void preloadNativeLibrary() {
        NativeLibrary.preload();
    }

    /**
     * Returns a copy that detects a lost database with a store marker, a small file written on first opening. If the marker
     * exists and the database is missing, empty, or a copy from before its last opening, opening fails with
     * {@link StorageException.Kind#LOST}. A restored backup is accepted.
     *
     * @param file the marker, outside the directory and its volume, such as next to the node's keys
     * @param declaredLosses codes from that failure's message; the matching code permits, once, creating an empty store or
     *     opening the stale copy
     */
    public RocksDbStorage withMarker(Path file, Set<String> declaredLosses) {
        StoreMarker storeMarker = new StoreMarker(LocalPaths.absolute(file), Set.copyOf(declaredLosses));
        return new RocksDbStorage(directory, options, Optional.of(storeMarker), memory, quota);
    }

    /** Returns a copy that shares memory with other stores. The block cache size in its options is then ignored. */
    @Experimental
    public RocksDbStorage sharing(RocksDbMemory shared) {
        return new RocksDbStorage(directory, options, marker, Objects.requireNonNull(shared, "shared"), quota);
    }

    /**
     * Returns a copy with a disk quota, so that one ledger cannot fill a shared disk. At the limit, the node behaves as on a
     * full disk: it serves reads, stops voting, and reports the quota in its health. The last block and a compaction can exceed
     * the quota.
     *
     * @param bytes at least 4 MiB; the logs of a busy ledger alone can take 100 MiB
     */
    public RocksDbStorage quota(long bytes) {
        return quota(bytes, () -> 0);
    }

    /**
     * Like {@link #quota(long)}, for the store and the ledger's other files together.
     *
     * @param otherBytes supplies the size of those files, such as attachments and the projection. Called before each commit, on
     *     any thread, so it should be fast
     */
    public RocksDbStorage quota(long bytes, LongSupplier otherBytes) {
        if (bytes < MIN_QUOTA) {
            throw new IllegalArgumentException("a disk quota must be at least " + MIN_QUOTA + " bytes, not " + bytes);
        }
        return new RocksDbStorage(
                directory,
                options,
                marker,
                memory,
                new DiskQuota.Limit(bytes, Objects.requireNonNull(otherBytes, "otherBytes")));
    }

    /** Returns whether the directory contains a ledger, even a quarantined one. Unlike {@link #open}, it creates nothing. */
    public boolean hasDatabase() {
        return !Files.notExists(directory.resolve("db").resolve("CURRENT"))
                || Files.exists(quarantineArea().directory());
    }

    /** The absolute path of the ledger's directory. */
    public Path directory() {
        return directory;
    }

    /** Returns the totals of all stores that this instance has opened. Thread-safe; never blocks. */
    @Experimental
    public WriteCounts writeCounts() {
        return writeCounter.counts();
    }

    @Override
    public Optional<Path> location() {
        return Optional.of(directory);
    }

    @Override
    public LedgerStore open(Hash chainId, int schemaVersion) {
        return open(new Format(Format.LAYOUT, schemaVersion, chainId), /* isForPruning= */ false);
    }

    /** Also checks both write-ahead logs and the vote journal. Neither reads nor updates the marker. */
    @Override
    public ReadOnlyStore openReadOnly(Hash chainId, int schemaVersion) {
        Path database = directory.resolve("db");
        if (Files.notExists(database.resolve("CURRENT"))) {
            boolean hasRemains = hasDatabase() || Files.exists(database);
            throw new StorageException(
                    hasRemains ? StorageException.Kind.CORRUPT : StorageException.Kind.IO,
                    "there is no ledger in " + directory + Directories.describeMissingCurrent(database)
                            + "; mount its volume, or restore a backup");
        }
        Runnable unlock;
        try {
            unlock = Interrupts.shield(() -> DirectoryLock.acquireForReading(directory));
        } catch (IOException e) {
            throw Failures.of("cannot open the ledger in", directory, e);
        }
        try {
            Optional<String> ofVotes = journalCorruption(chainId);
            Format expected = new Format(Format.LAYOUT, schemaVersion, chainId);
            ReadOnlyDatabase records =
                    ReadOnlyDatabase.of(database, Database.openReadOnly(database, options, memory, expected));
            return new ReadOnlyStore(
                    records,
                    Stream.concat(records.losses().stream(), ofVotes.stream()).toList(),
                    unlock);
        } catch (RuntimeException | Error e) {
            unlock.run();
            throw e;
        }
    }

    private Optional<String> journalCorruption(Hash chainId) {
        try {
            SegmentedJournal.check(directory.resolve("votes"), chainId);
            return Optional.empty();
        } catch (StorageException e) {
            e.requireCorrupt();
            return Optional.of(e.getMessage());
        }
    }

    /** Releases the file {@code space.reserve} until the store is closed, and ignores the quota. */
    @Override
    public LedgerStore openForPruning(Hash chainId, int schemaVersion) {
        return open(new Format(Format.LAYOUT, schemaVersion, chainId), /* isForPruning= */ true);
    }

    private LedgerStore open(Format expected, boolean isForPruning) {
        NativeLibrary.load();
        try {
            DirectoryLock lock = Interrupts.shield(() -> {
                if (marker.isPresent() && !hasDatabase()) {
                    marker.get().requireNoneOrDeclared(directory);
                }
                createStoreDirectories();
                return DirectoryLock.acquire(directory);
            });
            try {
                return isForPruning ? openWithReserve(expected, lock) : open(expected, lock, false);
            } catch (IOException | RuntimeException | Error e) {
                lock.close();
                throw e;
            }
        } catch (IOException e) {
            throw Failures.of("cannot open the ledger in", directory, e);
        }
    }

    /** RocksDB creates files with the process umask, which a library cannot set, so directory permissions protect them. */
    private void createStoreDirectories() throws IOException {
        if (!Files.isDirectory(directory)) { // a directory created by the host may have other uses
            AtomicFiles.createDirectories(directory);
            AtomicFiles.restrictToOwner(directory);
            GitIgnore.ifInRepository(directory);
        }
        for (String name : List.of("db", "votes")) {
            AtomicFiles.createDirectories(directory.resolve(name));
            AtomicFiles.restrictToOwner(directory.resolve(name));
            GitIgnore.ifInRepository(directory.resolve(name));
        }
    }

    private LedgerStore openWithReserve(Format expected, DirectoryLock lock) throws IOException {
        SpaceReserve reserve = SpaceReserve.in(directory);
        long reservedBytes = reserve.sizeInBytes();
        reserve.release();
        try {
            return open(expected, lock, true);
        } catch (IOException | RuntimeException | Error e) {
            reserve.resize(reservedBytes, 0);
            throw e;
        }
    }

    private LedgerStore open(Format expected, DirectoryLock lock, boolean isForPruning) throws IOException {
        Path databaseDirectory = directory.resolve("db");
        Interrupts.shield(() -> {
            if (marker.isPresent()) { // first, since a reinstated database has no mark
                boolean isReplaced = !Files.notExists(databaseDirectory.resolve("CURRENT"));
                Path latest = isReplaced ? databaseDirectory : quarantineArea().directory();
                marker.get().requireLatestOrDeclared(latest);
            }
            quarantineArea().reinstateIfIntact(expected);
            return null;
        });
        Directories.requireDatabaseOrNothing(databaseDirectory);
        keepCorruptLogs(databaseDirectory, expected);
        Database database = Database.open(databaseDirectory, options, memory, expected, isForPruning);
        try {
            if (marker.isPresent()) {
                recordOpening(marker.get(), database, databaseDirectory);
            }
            SegmentedJournal journal = SegmentedJournal.open(
                    directory.resolve("votes"), expected.chainId(), SegmentedJournal.Sizes.DEFAULT, lock::requireHeld);
            opened = true;
            DiskQuota.Limit limit = isForPruning ? DiskQuota.Limit.NONE : quota;
            return new RocksDbStore(directory, lock, database, journal, new DiskQuota(directory, limit), writeCounter)
                    .recover();
        } catch (IOException | RuntimeException | Error e) {
            database.close();
            throw e;
        }
    }

    /** Rehearses the recovery read-only, because the real one deletes what it cannot replay. Also rejects another format. */
    private void keepCorruptLogs(Path database, Format expected) throws IOException {
        if (Files.notExists(database.resolve("CURRENT"))) {
            return;
        }
        try (ReadOnlyDatabase recovered =
                ReadOnlyDatabase.of(database, Database.openReadOnly(database, options, expected))) {
            if (!recovered.losses().isEmpty()) {
                Interrupts.shield(() -> {
                    DamagedLogs.in(directory).keep(recovered.filesAtRisk(), recovered.losses());
                    DurabilityMark.reset(database);
                    return null;
                });
            }
        }
    }

    /** Records an opening in the marker. Only a database that replaces a quarantined one may be empty without a declared loss. */
    private void recordOpening(StoreMarker storeMarker, Database database, Path databaseDirectory) throws IOException {
        if (database.isEmpty()) {
            Interrupts.shield(() -> {
                if (!storeMarker.awaitsReplacement(quarantineArea().directory())) {
                    storeMarker.requireOwnOrDeclared(databaseDirectory);
                }
                return null;
            });
        }
        storeMarker.record(databaseDirectory);
    }

    @Override
    public void probe() {
        if (opened && !hasDatabase()) { // or the node would reopen on an empty mount point
            throw new StorageException(
                    StorageException.Kind.IO,
                    "the ledger in " + directory + " has disappeared; mount its volume again");
        }
        if (opened) {
            new DiskQuota(directory, quota).requireSpace();
        }
        try {
            Interrupts.shield(() -> {
                Directories.probe(directory.resolve("probe.tmp"), options.writeBufferBytes());
                return null;
            });
        } catch (IOException e) {
            throw Failures.of("cannot write to", directory, e);
        }
    }

    private Quarantine quarantineArea() {
        return new Quarantine(directory, options);
    }

    @Override
    public Optional<String> quarantine(Hash chainId) {
        Path database = directory.resolve("db");
        Path aside = quarantineArea().directory();
        if (!Directories.hasLedgerFiles(database) || Files.exists(aside)) {
            return Optional.empty();
        }
        try (DirectoryLock lock = Interrupts.shield(() -> DirectoryLock.acquire(directory))) {
            if (!SegmentedJournal.isIntact(directory.resolve("votes"), chainId)) {
                return Optional.empty();
            }
            lock.requireHeld();
            quarantineArea().moveIn();
            return Optional.of(aside.toString());
        } catch (IOException e) {
            throw Failures.of("cannot quarantine the ledger in", directory, e);
        }
    }

    @Override
    public Optional<LedgerStore.Snapshot> openQuarantined(Hash chainId, int schemaVersion) {
        Path aside = quarantineArea().directory();
        if (!Files.isRegularFile(aside.resolve("CURRENT"))) {
            return Optional.empty();
        }
        try {
            Format expected = new Format(Format.LAYOUT, schemaVersion, chainId);
            return Optional.of(ReadOnlyDatabase.ofQuarantined(aside, Database.openReadOnly(aside, options, expected)));
        } catch (StorageException e) {
            if (e.kind() == StorageException.Kind.IO) {
                throw e;
            }
            return Optional.empty(); // entirely corrupt, or not a ledger database
        }
    }

    @Override
    public String toString() {
        return "RocksDB in " + directory;
    }
}
