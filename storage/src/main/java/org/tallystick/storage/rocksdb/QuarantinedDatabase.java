package org.tallystick.storage.rocksdb;

import java.nio.file.Path;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;

/** A quarantined database, opened read-only. Native calls are serialized; closing waits for the current call. */
final class QuarantinedDatabase implements LedgerStore.Snapshot {
    private final Path directory;
    private final Database database;
    private boolean closed; // guarded by this

    QuarantinedDatabase(Path directory, Database database) {
        this.directory = directory;
        this.database = database;
    }

    @Override
    public synchronized byte[] get(ColumnFamily column, byte[] key) {
        requireOpen();
        ColumnFamilyHandle family = database.column(column);
        try {
            return family == null ? null : database.rocks().get(family, key);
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
            for (iterator.seek(from); iterator.isValid(); iterator.next()) {
                byte[] key = iterator.key();
                if (to != null && java.util.Arrays.compareUnsigned(key, to) >= 0) {
                    return;
                }
                if (!visitor.visit(key, iterator.value())) {
                    return;
                }
                requireOpen(); // the visitor may have closed it
            }
            iterator.status();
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
