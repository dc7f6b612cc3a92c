package org.tallystick.storage.rocksdb;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.tallystick.model.Bytes;
import org.tallystick.spi.storage.ColumnFamily;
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

    private record LastBlock(long height, Bytes header) {}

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

    /**
     * Moves an intact database back, if it continues its replacement. That is kept as {@code db.replaced} if it has blocks. After a
     * crash at any step, the next call finishes.
     */
    void reinstateIfIntact(Format expected) throws IOException {
        if (!Files.exists(directory().resolve("CURRENT"))
                || !Files.notExists(directory().resolve(VERDICT_FILE))) {
            return;
        }
        Optional<LastBlock> last = lastBlockOfReplacement(expected);
        if (isIntactAndContinues(last, expected)) {
            // The store marker has counted the openings of the replacement, and would reject this database as stale.
            Files.deleteIfExists(directory().resolve(StoreMarker.DATABASE_MARK_FILE));
            AtomicFiles.syncDirectory(directory());
            Path replaced = store.resolve(last.isPresent() ? "db.replaced" : "db.empty");
            AtomicFiles.deleteTree(replaced);
            AtomicFiles.rename(database(), replaced);
            AtomicFiles.rename(directory(), database());
            AtomicFiles.deleteTree(store.resolve("db.empty"));
            LOG.warn("{} is intact and has later blocks than its replacement, so it was moved back", directory());
        }
    }

    private Optional<LastBlock> lastBlockOfReplacement(Format expected) throws IOException {
        if (Files.notExists(database().resolve("CURRENT"))) {
            Directories.requireDatabaseOrNothing(database());
            return Optional.empty();
        }
        try (ReadOnlyDatabase replacement =
                ReadOnlyDatabase.of(database(), Database.openReadOnly(database(), options, expected))) {
            return lastBlockOf(replacement);
        }
    }

    private boolean isIntactAndContinues(Optional<LastBlock> last, Format expected) {
        try (ReadOnlyDatabase old =
                ReadOnlyDatabase.of(directory(), Database.openReadOnly(directory(), options, expected))) {
            boolean continues = hasBlockFrom(old, last.map(LastBlock::height).orElse(0L) + 1)
                    && last.map(block -> block.header().equals(headerAt(old, block.height())))
                            .orElse(true);
            if (continues) {
                old.verifyChecksums();
            }
            return continues;
        } catch (StorageException e) {
            LOG.warn("{} stays in quarantine: {}", directory(), e.getMessage());
            return false;
        }
    }

    /** Returns the last block after the genesis. A store can only be scanned forwards, so this is a binary search. */
    private static Optional<LastBlock> lastBlockOf(ReadOnlyDatabase database) {
        long height = 0;
        for (long bit = 1L << (Long.SIZE - 2); bit > 0; bit >>= 1) {
            if (hasBlockFrom(database, height | bit)) {
                height |= bit;
            }
        }
        return height == 0 ? Optional.empty() : Optional.of(new LastBlock(height, headerAt(database, height)));
    }

    private static boolean hasBlockFrom(ReadOnlyDatabase database, long height) {
        AtomicBoolean found = new AtomicBoolean();
        database.scan(ColumnFamily.HEADERS, keyOf(height), keyOf(Long.MAX_VALUE), (key, header) -> {
            found.set(true);
            return false;
        });
        return found.get();
    }

    private static Bytes headerAt(ReadOnlyDatabase database, long height) {
        byte[] header = database.get(ColumnFamily.HEADERS, keyOf(height));
        return header == null ? Bytes.EMPTY : Bytes.wrap(header);
    }

    private static byte[] keyOf(long height) {
        return ByteBuffer.allocate(Long.BYTES).putLong(height).array();
    }
}
