package org.tallystick.storage.rocksdb;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.tallystick.internal.common.runtime.DedicatedThread;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.StoreCompactor;
import org.tallystick.spi.storage.VoteJournal;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.storage.internal.DirectoryLock;
import org.tallystick.support.ThrottledLogger;

/**
 * Ledger store backed by an open {@link Database}. Every native call holds the read lock, and closing takes the write lock, to
 * prevent use after free.
 */
final class RocksDbStore implements LedgerStore {
    private static final ThrottledLogger LOG = ThrottledLogger.of(RocksDbStore.class);

    private static final int MAX_LOCK_ATTEMPTS = 500;
    private static final long LOCK_PAUSE_NANOS = 2_000_000;

    private final Path directory;
    private final DirectoryLock directoryLock;
    private final Database database;
    private final SegmentedJournal journal;
    private final DiskQuota quota;
    private final WriteBufferBudget.Share writeBuffers;
    private final RocksDbCompactor compactor;
    private final Natives natives = new Natives();
    private final ReadOptions current;
    private final CommitWriter writer;
    private final Set<RocksDbSnapshot> snapshots = ConcurrentHashMap.newKeySet();
    private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
    private final Optional<DamagedLogs> damagedLogs; // empty if there were none at opening
    private volatile boolean closing;

    RocksDbStore(
            Path directory,
            DirectoryLock directoryLock,
            Database database,
            SegmentedJournal journal,
            DiskQuota quota,
            WriteCounter counter) {
        this.quota = quota;
        this.directory = directory;
        this.directoryLock = directoryLock;
        this.database = database;
        this.journal = journal;
        this.damagedLogs = Optional.of(DamagedLogs.in(directory)).filter(DamagedLogs::exists);
        this.current = natives.own(new ReadOptions());
        this.writeBuffers = database.joinWriteBuffers(this::startFlush);
        int logCapacity = (int) Math.min(database.logCapacity(), quota.maxLogBytes());
        this.writer = new CommitWriter(directory, database, logCapacity, counter, writeBuffers);
        this.compactor = new RocksDbCompactor(this, database, writer, directory);
    }

    /** Replays the commit log, before any other use. Closes the store if that fails. */
    RocksDbStore recover() {
        try {
            writer.recover();
            return this;
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    @Override
    public void commit(WriteBatch batch) {
        enter();
        try {
            writer.requireNoFailure();
            directoryLock.requireHeld();
            if (!batch.changes().isEmpty()) {
                quota.charge(batch);
                writer.commit(batch);
            }
        } finally {
            leave();
        }
    }

    /** Runs on the thread of any store that shares the memory budget, so it must not block that store or propagate failures to it. */
    private void startFlush() {
        if (lock.readLock().tryLock()) {
            try {
                if (!closing) {
                    database.startFlush();
                }
            } catch (RocksDBException e) {
                LOG.warn("the write buffers of {} cannot be flushed", directory, e); // its next commit fails too
            } finally {
                leave();
            }
        }
    }

    @Override
    public byte[] get(ColumnFamily column, byte[] key) {
        Objects.requireNonNull(key, "key");
        return get(column, key, writer.buffer().get(database.family(column), key), current);
    }

    byte[] get(ColumnFamily column, byte[] key, CommitBuffer.View view, ReadOptions options) {
        Objects.requireNonNull(key, "key");
        return get(column, key, view.get(database.family(column), key), options);
    }

    private byte[] get(ColumnFamily column, byte[] key, byte[] buffered, ReadOptions options) {
        enter();
        try {
            return buffered != CommitBuffer.UNCHANGED
                    ? buffered
                    : database.rocks().get(database.column(column), options, key);
        } catch (RocksDBException e) {
            throw Failures.of("cannot read", directory, e);
        } finally {
            leave();
        }
    }

    @Override
    public void scan(ColumnFamily column, byte[] from, byte[] to, Visitor visitor) {
        try (Snapshot snapshot = snapshot()) {
            snapshot.scan(column, from, to, visitor);
        }
    }

    @Override
    public void scanAll(ColumnFamily column, List<Range> ranges, RangeVisitor visitor) {
        try (Snapshot snapshot = snapshot()) {
            snapshot.scanAll(column, ranges, visitor);
        }
    }

    /** Called between {@link #enter} and {@link #leave}. */
    void scan(ColumnFamily column, Range range, Visitor visitor, CommitBuffer.View view, ReadOptions options) {
        try (RocksIterator iterator = database.rocks().newIterator(database.column(column), options)) {
            view.cursor(database.family(column)).scanOver(iterator, range.from(), range.to(), (key, value) -> {
                if (!visitor.visit(key, value)) {
                    return false;
                }
                requireNotClosing();
                return true;
            });
        } catch (RocksDBException e) {
            throw Failures.of("cannot scan", directory, e);
        }
    }

    /** Like {@link #scan}. Uses one iterator for all ranges, as creating one costs about as much as a seek. */
    void scanAll(
            ColumnFamily column,
            List<Range> ranges,
            RangeVisitor visitor,
            CommitBuffer.View view,
            ReadOptions options) {
        BufferCursor cursor = view.cursor(database.family(column));
        try (RocksIterator iterator = database.rocks().newIterator(database.column(column), options)) {
            for (int i = 0; i < ranges.size(); i++) {
                int index = i;
                cursor.scanOver(iterator, ranges.get(i).from(), ranges.get(i).to(), (key, value) -> {
                    visitor.visit(index, key, value);
                    requireNotClosing();
                    return true;
                });
            }
        } catch (RocksDBException e) {
            throw Failures.of("cannot scan", directory, e);
        }
    }

    @Override
    public Snapshot snapshot() {
        enter();
        try {
            RocksDbSnapshot snapshot = new RocksDbSnapshot(this, database.rocks(), writer.buffer());
            snapshots.add(snapshot);
            return snapshot;
        } finally {
            leave();
        }
    }

    void unregister(RocksDbSnapshot snapshot) {
        snapshots.remove(snapshot);
    }

    @Override
    public VoteJournal journal() {
        requireNotClosing();
        return journal;
    }

    @Override
    public long sizeInBytes() {
        requireNotClosing();
        return quota.usedBytes();
    }

    @Override
    public List<String> warnings() {
        return damagedLogs.filter(DamagedLogs::exists).map(DamagedLogs::warning).stream()
                .toList();
    }

    @Override
    public Optional<StoreCompactor> compactor() {
        return Optional.of(compactor);
    }

    @Override
    public void close() {
        if (lock.getReadHoldCount() > 0) {
            throw new IllegalStateException("a store cannot be closed from inside a scan of it");
        }
        closing = true;
        compactor.cancel();
        lock.writeLock().lock();
        try {
            journal.close();
            DedicatedThread.call("close", () -> {
                snapshots.forEach(RocksDbSnapshot::free);
                closeWriter();
                compactor.close();
                natives.close();
                database.close();
                return null;
            });
            directoryLock.close();
        } finally {
            writeBuffers.close();
            lock.writeLock().unlock();
        }
    }

    /** A store that was closed properly has no commit log. Otherwise nothing is lost: the next opening replays it. */
    private void closeWriter() {
        try (writer) {
            if (database.isOpen() && !writer.hasFailed() && directoryLock.isHeld()) {
                writer.drain();
            }
        } catch (StorageException | IOException e) {
            LOG.warn("the commit log of {} remains until the store is opened again: {}", directory, e.getMessage());
        }
    }

    /** Work on the database and its files. */
    @FunctionalInterface
    interface Work<T> {
        T run() throws RocksDBException, IOException;
    }

    /** Runs work that may change files, and keeps the store from being closed meanwhile. */
    <T> T whileOpen(Work<T> work) throws RocksDBException, IOException {
        enter();
        try {
            directoryLock.requireHeld();
            return work.run();
        } finally {
            leave();
        }
    }

    /**
     * Runs brief work between all other calls, or not at all if there is no gap within a second. It never queues for the lock,
     * because commits would then wait for a long scan.
     */
    void ifUnused(Work<?> work) throws RocksDBException, IOException {
        for (int attempt = 0; attempt < MAX_LOCK_ATTEMPTS && !closing; attempt++) {
            if (lock.writeLock().tryLock()) {
                try {
                    whileOpen(work);
                    return;
                } finally {
                    lock.writeLock().unlock();
                }
            }
            LockSupport.parkNanos(LOCK_PAUSE_NANOS);
        }
    }

    /** Keeps the store from being closed until {@link #leave}. */
    void enter() {
        lock.readLock().lock();
        if (closing) {
            lock.readLock().unlock();
            throw Failures.closed("the store in " + directory);
        }
    }

    /** Like {@link #enter}, for operations that must also run while the store is closing or closed. */
    void holdEvenIfClosing() {
        lock.readLock().lock();
    }

    void leave() {
        lock.readLock().unlock();
    }

    private void requireNotClosing() {
        if (closing) {
            throw Failures.closed("the store in " + directory);
        }
    }
}
