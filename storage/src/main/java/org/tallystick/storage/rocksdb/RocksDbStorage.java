package org.tallystick.storage.rocksdb;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.tallystick.internal.crypto.OwnerOnlyFile;
import org.tallystick.internal.files.Interrupts;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.Storage;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.storage.internal.DirectoryLock;

/**
 * Keeps a ledger in a directory: the ledger itself in a RocksDB under {@code db}, the vote journal in files under
 * {@code votes}. Other files in the directory are left alone, but for {@code probe.tmp}
 * and, after damage, {@code db.damaged}. Opening closes {@code db} and {@code votes} to other users of the machine.
 *
 * <p>One store at a time may have the directory open, in this process or another. The file system must be a local one
 * that honours a sync. Opening the first store of a process loads RocksDB's native library, which stays loaded, with
 * its few background threads, until its class loader is collected.
 */
public final class RocksDbStorage implements Storage {
    private static final long MIN_QUOTA = 4L << 20;

    private final Path directory;
    private final RocksDbOptions options;
    private final Optional<StoreWitness> witness;
    private final RocksDbMemory memory;
    private final DiskQuota.Limit quota;
    private volatile boolean opened;

    private RocksDbStorage(
            Path directory,
            RocksDbOptions options,
            Optional<StoreWitness> witness,
            RocksDbMemory memory,
            DiskQuota.Limit quota) {
        this.memory = memory;
        this.quota = quota;
        this.witness = witness;
        this.directory = directory.toAbsolutePath().normalize();
        this.options = Objects.requireNonNull(options, "options");
    }

    /** Keeps the ledger in a directory, which is made when it is opened if it is not there. */
    public static RocksDbStorage at(Path directory) {
        return at(directory, RocksDbOptions.defaults());
    }

    /** Keeps the ledger in a directory, with the given limits. */
    public static RocksDbStorage at(Path directory, RocksDbOptions options) {
        return new RocksDbStorage(
                directory,
                options,
                Optional.empty(),
                RocksDbMemory.ofOneStore(options.blockCacheBytes()),
                DiskQuota.Limit.NONE);
    }

    /**
     * The same storage, which does not take a directory that has disappeared for a new one. The first opening writes a small file.
     * While that file exists and the database does not, opening fails as {@link StorageException.Kind#LOST}. So it does for a copy of
     * the database from before its last opening, and for an empty one, but not for a restored backup.
     *
     * @param file outside the directory and its volume, such as beside the node's keys
     * @param declaredLosses codes from the message of that failure; with the right one an empty store is made, or the copy is
     *     opened, once
     */
    public RocksDbStorage witnessedBy(Path file, Set<String> declaredLosses) {
        StoreWitness noted = new StoreWitness(file.toAbsolutePath(), Set.copyOf(declaredLosses));
        return new RocksDbStorage(directory, options, Optional.of(noted), memory, quota);
    }

    /** The same storage with memory that other stores use too. The size of the block cache in its options is then ignored. */
    public RocksDbStorage sharing(RocksDbMemory shared) {
        return new RocksDbStorage(directory, options, witness, Objects.requireNonNull(shared, "shared"), quota);
    }

    /**
     * The same storage with a bound on the size of its files, so that one ledger cannot fill the disk of others. At the bound the
     * node acts as on a full disk: it answers reads, stops voting, and names the quota in its health. The last block and a
     * compaction can exceed the bound.
     *
     * @param bytes at least 4 MiB; the logs of a busy ledger alone can take 100 MiB
     */
    public RocksDbStorage quota(long bytes) {
        return quota(bytes, () -> 0);
    }

    /**
     * As {@link #quota(long)}, for the store and the ledger's other files together.
     *
     * @param otherBytes gives the size of those, such as attachments and lists. It is asked before each commit, on any thread, so it
     *     should be quick
     */
    public RocksDbStorage quota(long bytes, LongSupplier otherBytes) {
        if (bytes < MIN_QUOTA) {
            throw new IllegalArgumentException("a disk quota must be at least " + MIN_QUOTA + " bytes, not " + bytes);
        }
        return new RocksDbStorage(
                directory,
                options,
                witness,
                memory,
                new DiskQuota.Limit(bytes, Objects.requireNonNull(otherBytes, "otherBytes")));
    }

    /** Whether the directory has a ledger now, also a quarantined one. Changes nothing, whereas {@link #open} would make one. */
    public boolean hasDatabase() {
        return !Files.notExists(directory.resolve("db").resolve("CURRENT"))
                || Files.exists(directory.resolve("db.damaged"));
    }

    /** The absolute path of the ledger's directory. */
    public Path directory() {
        return directory;
    }

    @Override
    public LedgerStore open(Hash chainId, int schemaVersion) {
        Format expected = new Format(Format.LAYOUT, schemaVersion, chainId);
        try {
            DirectoryLock lock = Interrupts.shield(() -> {
                if (witness.isPresent() && !hasDatabase()) {
                    witness.get().requireNoneOrDeclared(directory);
                }
                makeDirectories();
                return DirectoryLock.acquire(directory);
            });
            try {
                return open(expected, lock);
            } catch (IOException | RuntimeException | Error e) {
                lock.close();
                throw e;
            }
        } catch (IOException e) {
            throw Failures.of("cannot open the ledger in", directory, e);
        }
    }

    /** RocksDB makes its files by the process's umask, which a library cannot set; so the directories protect them. */
    private void makeDirectories() throws IOException {
        if (!Files.isDirectory(directory)) { // one that the host made may have other uses
            Directories.makeDurably(directory);
            OwnerOnlyFile.restrict(directory);
        }
        for (String name : List.of("db", "votes")) {
            Directories.makeDurably(directory.resolve(name));
            OwnerOnlyFile.restrict(directory.resolve(name));
        }
    }

    private LedgerStore open(Format expected, DirectoryLock lock) throws IOException {
        Path databaseDirectory = directory.resolve("db");
        Directories.requireDatabaseOrNothing(databaseDirectory);
        if (witness.isPresent()) {
            Interrupts.shield(() -> {
                witness.get().requireLatestOrDeclared(databaseDirectory);
                return null;
            });
        }
        Database database = Database.open(databaseDirectory, options, memory, expected);
        try {
            if (witness.isPresent()) {
                tell(witness.get(), database, databaseDirectory);
            }
            SegmentedJournal journal = SegmentedJournal.open(
                    directory.resolve("votes"), expected.chainId(), SegmentedJournal.Sizes.DEFAULT, lock::requireHeld);
            opened = true;
            return new RocksDbStore(directory, lock, database, journal, new DiskQuota(directory, quota));
        } catch (IOException | RuntimeException | Error e) {
            database.close();
            throw e;
        }
    }

    /** Records an opening. Only a database that replaces a quarantined one may be empty without the operator's word. */
    private void tell(StoreWitness noted, Database database, Path databaseDirectory) throws IOException {
        if (database.isEmpty()) {
            Interrupts.shield(() -> {
                if (!noted.awaitsReplacement(directory.resolve("db.damaged"))) {
                    noted.requireOwnOrDeclared(databaseDirectory);
                }
                return null;
            });
        }
        noted.record(databaseDirectory);
    }

    @Override
    public void probe() {
        if (opened && !hasDatabase()) { // or the node would reopen on an empty mount point
            throw new StorageException(
                    StorageException.Kind.IO,
                    "the ledger in " + directory + " has disappeared; mount its volume again");
        }
        if (opened) {
            new DiskQuota(directory, quota).requireRoom();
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

    @Override
    public Optional<String> quarantine(Hash chainId) {
        Path database = directory.resolve("db");
        Path aside = directory.resolve("db.damaged");
        if (!Files.isDirectory(database) || Files.exists(aside)) {
            return Optional.empty();
        }
        try (DirectoryLock lock = Interrupts.shield(() -> DirectoryLock.acquire(directory))) {
            if (!SegmentedJournal.isSound(directory.resolve("votes"), chainId)) {
                return Optional.empty();
            }
            lock.requireHeld();
            Files.move(database, aside, StandardCopyOption.ATOMIC_MOVE);
            Directories.sync(directory);
            return Optional.of(aside.toString());
        } catch (IOException e) {
            throw Failures.of("cannot quarantine the ledger in", directory, e);
        }
    }

    @Override
    public Optional<LedgerStore.Snapshot> openQuarantined(Hash chainId, int schemaVersion) {
        Path aside = directory.resolve("db.damaged");
        if (!Files.isRegularFile(aside.resolve("CURRENT"))) {
            return Optional.empty();
        }
        try {
            Format expected = new Format(Format.LAYOUT, schemaVersion, chainId);
            return Optional.of(new QuarantinedDatabase(aside, Database.openToRead(aside, options, expected)));
        } catch (StorageException e) {
            if (e.kind() == StorageException.Kind.IO) {
                throw e;
            }
            return Optional.empty(); // damaged as a whole, or something else
        }
    }

    @Override
    public String toString() {
        return "RocksDB in " + directory;
    }
}
