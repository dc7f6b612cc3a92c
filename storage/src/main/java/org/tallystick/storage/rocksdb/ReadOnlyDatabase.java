package org.tallystick.storage.rocksdb;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.support.AtomicFiles;
import org.tallystick.support.ThrottledLogger;

/**
 * A database and its commit log as recovery would leave them, without a change to any file. Native calls are serialized; closing
 * waits for the current call.
 */
final class ReadOnlyDatabase implements LedgerStore.Snapshot {
    private static final ThrottledLogger LOG = ThrottledLogger.of(ReadOnlyDatabase.class);

    private final Path directory;
    private final Database database;
    private final CommitBuffer.View logged;
    private final List<String> losses = new ArrayList<>();
    private boolean closed; // guarded by this

    private ReadOnlyDatabase(Path directory, Database database, boolean isQuarantined)
            throws RocksDBException, IOException {
        this.directory = directory;
        this.database = database;
        CommitBuffer buffer = new CommitBuffer(database.familyBound());
        try {
            replayInto(buffer);
        } catch (RocksDBException | IOException e) {
            if (!isQuarantined) {
                throw e;
            }
            LOG.warn("the last blocks in {} cannot be read: {}", directory, e.toString());
        }
        this.logged = buffer.view();
    }

    private void replayInto(CommitBuffer buffer) throws RocksDBException, IOException {
        long recovered = database.rocks().getLatestSequenceNumber();
        byte[] salt = database.logSalt();
        Optional<DurabilityMark> stored = DurabilityMark.read(directory);
        if (stored.isEmpty() && salt != null) {
            losses.add("the file " + directory.resolve(DurabilityMark.FILE)
                    + " is missing or corrupt: the latest commits may be lost too");
        }
        DurabilityMark mark = stored.orElseGet(() -> new DurabilityMark(directory));
        long durable = mark.sequence();
        if (recovered < durable) {
            losses.add("the write-ahead log in " + directory + " is corrupt or incomplete: the changes after number "
                    + recovered + " are lost, up to at least number " + durable);
        }
        CommitLog.replay(directory, salt, mark.logEnd(salt), buffer::addIfWellFormed)
                .ifPresent(offset -> losses.add(describeLoss(directory.resolve(CommitLog.FILE), offset)));
    }

    private static String describeLoss(Path commitLog, long offset) {
        return Files.notExists(commitLog)
                ? "the commit log " + commitLog + " is missing: its commits are lost"
                : "the commit log " + commitLog + " is corrupt or incomplete at offset " + offset
                        + ": the commits from there on are lost";
    }

    /** Takes ownership of a database that is open read-only. */
    static ReadOnlyDatabase of(Path directory, Database database) {
        return of(directory, database, /* isQuarantined= */ false);
    }

    /** Like {@link #of}, but leaves out a commit log that the disk cannot read. */
    static ReadOnlyDatabase ofQuarantined(Path directory, Database database) {
        return of(directory, database, /* isQuarantined= */ true);
    }

    private static ReadOnlyDatabase of(Path directory, Database database, boolean isQuarantined) {
        try {
            return new ReadOnlyDatabase(directory, database, isQuarantined);
        } catch (RocksDBException e) {
            database.close();
            throw Failures.of("cannot read", directory, e);
        } catch (IOException e) {
            database.close();
            throw Failures.of("cannot read the logs in", directory, e);
        } catch (RuntimeException | Error e) {
            database.close();
            throw e;
        }
    }

    /** Describes the commits that were durable, and that recovery cannot replay. */
    List<String> losses() {
        return List.copyOf(losses);
    }

    /** Returns the files that recovery may delete: the logs, the manifest, and the SST files that it does not list. */
    synchronized List<Path> filesAtRisk() throws IOException {
        requireOpen();
        Set<String> live = database.rocks().getLiveFilesMetaData().stream()
                .map(file -> new File(file.fileName()).getName())
                .collect(Collectors.toSet());
        return AtomicFiles.namesIn(directory).stream()
                .filter(name -> name.equals(CommitLog.FILE) || name.matches("\\d+\\.(log|sst)|MANIFEST-\\d+"))
                .filter(name -> !live.contains(name))
                .sorted()
                .map(directory::resolve)
                .toList();
    }

    /** Reads all table files; throws {@link StorageException} unless their checksums are valid. */
    synchronized void verifyChecksums() {
        requireOpen();
        try {
            database.rocks().verifyChecksum();
        } catch (RocksDBException e) {
            throw Failures.of("cannot read", directory, e);
        }
    }

    @Override
    public synchronized byte[] get(ColumnFamily column, byte[] key) {
        requireOpen();
        ColumnFamilyHandle family = database.column(column);
        if (family == null) {
            return null;
        }
        byte[] buffered = logged.get(database.family(column), key);
        try {
            return buffered != CommitBuffer.UNCHANGED
                    ? buffered
                    : database.rocks().get(family, key);
        } catch (RocksDBException e) {
            throw Failures.of("cannot read", directory, e);
        }
    }

    @Override
    public synchronized void scan(ColumnFamily column, byte[] from, byte[] to, Visitor visitor) {
        requireOpen();
        ColumnFamilyHandle family = database.column(column);
        if (family == null) {
            return;
        }
        try (RocksIterator iterator = database.rocks().newIterator(family)) {
            logged.cursor(database.family(column)).scanOver(iterator, from, to, (key, value) -> {
                if (!visitor.visit(key, value)) {
                    return false;
                }
                requireOpen(); // the visitor may have closed it
                return true;
            });
        } catch (RocksDBException e) {
            throw Failures.of("cannot scan", directory, e);
        }
    }

    private void requireOpen() {
        if (closed) {
            throw Failures.closed("the ledger in " + directory);
        }
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            database.close();
        }
    }
}
