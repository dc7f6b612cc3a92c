package org.tallystick.storage.rocksdb;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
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
import org.rocksdb.WriteOptions;
import org.tallystick.internal.runtime.DedicatedThread;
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

    /** Write buffer overhead per change, in bytes. */
    private static final int BUFFER_BYTES_PER_CHANGE = 32;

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
    private final WriteOptions synced;
    private final Set<RocksDbSnapshot> snapshots = ConcurrentHashMap.newKeySet();
    private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
    private volatile boolean closing;
    private volatile StorageException failedCommit;

    RocksDbStore(
            Path directory, DirectoryLock directoryLock, Database database, SegmentedJournal journal, DiskQuota quota) {
        this.quota = quota;
        this.directory = directory;
        this.directoryLock = directoryLock;
        this.database = database;
        this.journal = journal;
        this.current = natives.own(new ReadOptions());
        this.synced = natives.own(new WriteOptions()).setSync(true);
        this.writeBuffers = database.joinWriteBuffers(this::startFlush);
        this.compactor = new RocksDbCompactor(this, database, directory);
    }

    @Override
    public void commit(WriteBatch batch) {
        enter();
        try {
            requireNoFailedCommit();
            directoryLock.requireHeld();
            if (!batch.changes().isEmpty()) {
                quota.charge(batch);
                write(SerializedBatch.of(batch, database::family));
                if (!database.isForPruning()) { // or another store could start a flush that the disk has no space for
                    writeBuffers.written(batch.sizeInBytes()
                            + (long) BUFFER_BYTES_PER_CHANGE * batch.changes().size());
                }
            }
        } catch (RocksDBException e) {
            StorageException failure = Failures.of("cannot commit to", directory, e);
            failedCommit = failure;
            throw failure;
        } finally {
            leave();
        }
    }

    private void write(byte[] serialized) throws RocksDBException {
        try (org.rocksdb.WriteBatch changes = new org.rocksdb.WriteBatch(serialized)) {
            database.rocks().write(synced, changes);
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

    /** After a commit with an unknown outcome, further commits are unsafe even if the disk recovers. */
    void requireNoFailedCommit() {
        StorageException earlier = failedCommit;
        if (earlier != null) {
            throw new StorageException(
                    StorageException.Kind.IO,
                    "an earlier commit failed, so this store must be opened again: " + earlier.getMessage(),
                    earlier);
        }
    }

    @Override
    public byte[] get(ColumnFamily column, byte[] key) {
        return get(column, key, current);
    }

    @Override
    public void scan(ColumnFamily column, byte[] from, byte[] to, Visitor visitor) {
        enter();
        try (ReadOptions options = new ReadOptions()) {
            scan(column, from, to, visitor, options);
        } finally {
            leave();
        }
    }

    @Override
    public void scanAll(ColumnFamily column, List<Range> ranges, RangeVisitor visitor) {
        enter();
        try (ReadOptions options = new ReadOptions()) {
            scanAll(column, ranges, visitor, options);
        } finally {
            leave();
        }
    }

    byte[] get(ColumnFamily column, byte[] key, ReadOptions options) {
        Objects.requireNonNull(key, "key");
        enter();
        try {
            return database.rocks().get(database.column(column), options, key);
        } catch (RocksDBException e) {
            throw Failures.of("cannot read", directory, e);
        } finally {
            leave();
        }
    }

    void scan(ColumnFamily column, byte[] from, byte[] to, Visitor visitor, ReadOptions options) {
        enter();
        try (RocksIterator iterator = database.rocks().newIterator(database.column(column), options)) {
            for (iterator.seek(from); iterator.isValid(); iterator.next()) {
                byte[] key = iterator.key();
                if (to != null && Arrays.compareUnsigned(key, to) >= 0) {
                    return;
                }
                if (!visitor.visit(key, iterator.value())) {
                    return;
                }
                requireNotClosing();
            }
            iterator.status();
        } catch (RocksDBException e) {
            throw Failures.of("cannot scan", directory, e);
        } finally {
            leave();
        }
    }

    /** Uses one iterator for all ranges, as creating one costs about as much as a seek. */
    void scanAll(ColumnFamily column, List<Range> ranges, RangeVisitor visitor, ReadOptions options) {
        enter();
        try (RocksIterator iterator = database.rocks().newIterator(database.column(column), options)) {
            for (int i = 0; i < ranges.size(); i++) {
                byte[] to = ranges.get(i).to();
                for (iterator.seek(ranges.get(i).from()); iterator.isValid(); iterator.next()) {
                    byte[] key = iterator.key();
                    if (to != null && Arrays.compareUnsigned(key, to) >= 0) {
                        break;
                    }
                    visitor.visit(i, key, iterator.value());
                    requireNotClosing();
                }
                iterator.status();
            }
        } catch (RocksDBException e) {
            throw Failures.of("cannot scan", directory, e);
        } finally {
            leave();
        }
    }

    @Override
    public Snapshot snapshot() {
        enter();
        try {
            RocksDbSnapshot snapshot = new RocksDbSnapshot(this, database.rocks());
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
            writeBuffers.close();
            journal.close();
            DedicatedThread.call("close", () -> {
                snapshots.forEach(RocksDbSnapshot::free);
                compactor.close();
                natives.close();
                database.close();
                return null;
            });
            directoryLock.close();
        } finally {
            lock.writeLock().unlock();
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
