package org.tallystick.storage.rocksdb;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.rocksdb.RocksDBException;
import org.tallystick.internal.common.crypto.JdkProvider;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.WriteBatch;

/**
 * Makes batches durable. A small one is appended to the {@link CommitLog} and kept in the {@link CommitBuffer}. When the log is full,
 * RocksDB gets the newest change of each key in one synced write. A large batch is written to RocksDB directly.
 *
 * <p>A reader never sees a part of a batch, because a write to RocksDB either repeats what the buffer shows, or happens while the
 * buffer is empty. Thread-safe; the caller keeps the database open.
 */
final class CommitWriter implements AutoCloseable {
    /** Write buffer overhead per change, in bytes. */
    private static final int BUFFER_BYTES_PER_CHANGE = 32;

    /** Coalescing fewer batches saves less than writing them twice costs. */
    private static final int MIN_BATCHES_PER_LOG = 8;

    private final Path directory;
    private final Database database;
    private final CommitBuffer buffer;
    private final CommitLog log;
    private final DurabilityMark mark;
    private final int maxLoggedBytes;
    private final WriteCounter counter;
    private final WriteBufferBudget.Share writeBuffers;
    private final SecureRandom random = JdkProvider.random();
    private volatile StorageException failure;

    /** An operation after whose failure the content of the disk is unknown. */
    @FunctionalInterface
    private interface Write {
        void run() throws RocksDBException, IOException;
    }

    /** @param capacity the size of the log in bytes, or 0 to write every batch directly */
    CommitWriter(
            Path directory,
            Database database,
            int capacity,
            WriteCounter counter,
            WriteBufferBudget.Share writeBuffers) {
        this.directory = directory;
        this.database = database;
        this.buffer = new CommitBuffer(database.familyBound());
        this.log = new CommitLog(directory.resolve("db"), capacity);
        this.mark = new DurabilityMark(directory.resolve("db"));
        this.maxLoggedBytes = capacity / MIN_BATCHES_PER_LOG;
        this.counter = counter;
        this.writeBuffers = writeBuffers;
    }

    CommitBuffer buffer() {
        return buffer;
    }

    /** Moves the batches that a crash has left in the log to RocksDB. That also syncs a last one whose own sync did not complete. */
    synchronized void recover() {
        guarded("cannot replay the commit log of", () -> {
            if (database.isForPruning() && log.sizeInBytes() > 0) {
                // RocksDB has replayed its logs without a flush, and a killed process may not have synced the last
                // write.
                WriteAheadLogs.sync(directory.resolve("db"));
            }
            byte[] salt = database.logSalt();
            if (salt == null) {
                DurabilityMark.reset(directory.resolve("db"));
            }
            CommitLog.replay(directory.resolve("db"), salt, /* durableEnd= */ 0, buffer::addIfWellFormed);
            flushAndRelease();
        });
    }

    synchronized void commit(WriteBatch batch) {
        byte[] serialized = SerializedBatch.of(batch, database::family);
        guarded("cannot commit to", () -> {
            if (serialized.length > maxLoggedBytes || !log.isStarted()) {
                flushBuffer();
                write(serialized);
            } else {
                if (!log.hasSpaceFor(serialized.length)) {
                    flushBuffer();
                }
                mark.onAppend(log.append(serialized));
                buffer.add(serialized);
                counter.countAppend();
            }
        });
    }

    /** Writes all batches to RocksDB, and frees the log's file and the buffer's memory. */
    synchronized void drain() {
        guarded("cannot commit to", this::flushAndRelease);
    }

    private void flushAndRelease() throws RocksDBException, IOException {
        flushBuffer();
        buffer.shrink();
        log.delete();
    }

    private void flushBuffer() throws RocksDBException {
        if (!buffer.isEmpty()) {
            write(buffer.coalesce());
            buffer.clear();
        }
    }

    /** Every write changes the salt. Otherwise, if RocksDB lost this write to corruption, later frames would skip over it. */
    private void write(byte[] serialized) throws RocksDBException {
        byte[] salt = new byte[CommitLog.SALT_BYTES];
        random.nextBytes(salt);
        int changes = database.write(serialized, salt);
        mark.onWrite(database.rocks().getLatestSequenceNumber(), salt);
        log.restart(salt);
        counter.countWrite(changes);
        if (!database.isForPruning()) { // or another store could start a flush that the disk has no space for
            writeBuffers.written(serialized.length + (long) BUFFER_BYTES_PER_CHANGE * changes);
        }
    }

    private void guarded(String doing, Write write) {
        requireNoFailure();
        try {
            write.run();
            return;
        } catch (RocksDBException e) {
            failure = Failures.of(doing, directory, e);
        } catch (IOException e) {
            failure = Failures.of(doing, directory, e);
        } catch (RuntimeException | Error e) { // such as a full heap; the log may have a batch that the buffer lacks
            failure = new StorageException(StorageException.Kind.IO, doing + " " + directory + ": " + e, e);
            throw e;
        }
        throw failure;
    }

    boolean hasFailed() {
        return failure != null;
    }

    /** After a commit with an unknown outcome, further commits are unsafe even if the disk recovers. */
    void requireNoFailure() {
        StorageException earlier = failure;
        if (earlier != null) {
            throw new StorageException(
                    StorageException.Kind.IO,
                    "an earlier commit failed, so this store must be opened again: " + earlier.getMessage(),
                    earlier);
        }
    }

    /** The size of the log's file, in bytes. */
    long logBytes() {
        return log.sizeInBytes();
    }

    /** Closes the log, whose batches the next opening replays. */
    @Override
    public synchronized void close() throws IOException {
        try (mark) {
            log.close();
        }
    }
}
