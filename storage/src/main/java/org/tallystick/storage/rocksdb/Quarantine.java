package org.tallystick.storage.rocksdb;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.support.AtomicFiles;
import org.tallystick.support.ThrottledLogger;

/**
 * Moves a store's database to {@code db.damaged}, and back if that was a mistake. Version 0.10.0 also moved intact databases that
 * it could not read, such as with an older RocksDB. The caller holds the directory lock.
 */
record Quarantine(Path store, RocksDbOptions options) {
    /** Marks a database in which damage was found. Checksums do not reveal all damage, so such a database never returns. */
    static final String VERDICT_FILE = "quarantined";

    private static final ThrottledLogger LOG = ThrottledLogger.of(Quarantine.class);

    Path directory() {
        return store.resolve("db.damaged");
    }

    private Path database() {
        return store.resolve("db");
    }

    void moveIn() throws IOException {
        Files.write(database().resolve(VERDICT_FILE), new byte[0]);
        AtomicFiles.syncDirectory(database());
        AtomicFiles.rename(database(), directory());
    }

    /** Moves an intact database back, if its replacement has no block. After a crash at any step, the next call finishes. */
    void reinstateIfIntact(Format expected) throws IOException {
        Path empty = store.resolve("db.empty");
        if (Files.exists(directory().resolve("CURRENT"))
                && Files.notExists(directory().resolve(VERDICT_FILE))
                && hasNoBlocks(expected)
                && isIntact(expected)) {
            // The store marker has counted the openings of the replacement, and would reject this database as stale.
            Files.deleteIfExists(directory().resolve(StoreMarker.DATABASE_MARK_FILE));
            AtomicFiles.syncDirectory(directory());
            AtomicFiles.deleteTree(empty);
            AtomicFiles.rename(database(), empty);
            AtomicFiles.rename(directory(), database());
            AtomicFiles.deleteTree(empty);
            LOG.warn("{} is intact and its replacement had no blocks, so it was moved back", directory());
        }
    }

    private boolean hasNoBlocks(Format expected) throws IOException {
        if (Files.notExists(database().resolve("CURRENT"))) {
            Directories.requireDatabaseOrNothing(database());
            return true;
        }
        try (ReadOnlyDatabase replacement =
                ReadOnlyDatabase.of(database(), Database.openReadOnly(database(), options, expected))) {
            return !replacement.hasBlocks();
        }
    }

    private boolean isIntact(Format expected) {
        try (ReadOnlyDatabase old =
                ReadOnlyDatabase.of(directory(), Database.openReadOnly(directory(), options, expected))) {
            old.verifyChecksums();
            return old.hasBlocks();
        } catch (StorageException e) {
            LOG.warn("{} stays in quarantine: {}", directory(), e.getMessage());
            return false;
        }
    }
}
