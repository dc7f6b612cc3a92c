package org.tallystick.storage.rocksdb;

import java.io.IOException;
import java.nio.file.Path;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.support.ThrottledLogger;

/** A quarantined database, opened read-only. Native calls are serialized; closing waits for the current call. */
final class QuarantinedDatabase implements LedgerStore.Snapshot {
    private static final ThrottledLogger LOG = ThrottledLogger.of(QuarantinedDatabase.class);

    private final Path directory;
    private final Database database;
    private final CommitBuffer.View logged;
    private boolean closed; // guarded by this

    QuarantinedDatabase(Path directory, Database database) {
        this.directory = directory;
        this.database = database;
        CommitBuffer buffer = new CommitBuffer(database.familyBound());
        try {
            CommitLog.replay(directory, database.logSalt(), buffer::add);
        } catch (RocksDBException | IOException e) {
            LOG.warn("the last blocks in {} cannot be read: {}", directory, e.toString());
        }
        this.logged = buffer.view();
    }

    @Override
    public synchronized byte[] get(ColumnFamily column, byte[] key) {
        requireOpen();
        ColumnFamilyHandle family = database.column(column);
        byte[] buffered = family == null ? null : logged.get(database.family(column), key);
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
            throw Failures.closed("the quarantined ledger in " + directory);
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
