package org.tallystick.storage.rocksdb;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.rocksdb.RocksDBException;
import org.tallystick.support.AtomicFiles;

/**
 * The write-ahead log files of a database. RocksDB recycles them, so each retains the largest size that it ever had, and one
 * obsolete file waits for its reuse.
 */
record WriteAheadLogs(RocksDbStore store, Database database, CommitWriter writer, Path directory) {
    private static final String SUFFIX = ".log";

    long sizeInBytes() throws IOException {
        return files(directory).stream()
                .mapToLong(file -> file.toFile().length())
                .sum();
    }

    /** Flushes the write buffers, which makes the current log obsolete. Blocks until they are on disk. */
    void startNew() throws RocksDBException, IOException {
        store.whileOpen(() -> {
            writer.requireNoFailure();
            database.flushIntoNewLog();
            return null;
        });
    }

    /**
     * Empties the logs that recovery no longer reads. RocksDB may reuse one at any time, but it cannot get a record while the store
     * is locked. Does nothing if the store is in constant use.
     */
    void truncateObsolete() throws RocksDBException, IOException {
        store.ifUnused(() -> {
            long firstNeeded = database.rocks().getLongProperty("rocksdb.min-log-number-to-keep");
            for (Path file : files(directory)) {
                String name = file.toFile().getName();
                if (Long.parseLong(name, 0, name.length() - SUFFIX.length(), 10) < firstNeeded) {
                    try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
                        out.setLength(0);
                    }
                }
            }
            return null;
        });
    }

    /** Syncs the logs in a database's directory. */
    static void sync(Path directory) throws IOException {
        for (Path file : files(directory)) {
            AtomicFiles.syncContent(file);
        }
    }

    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            return all.filter(file -> file.toFile().getName().matches("\\d{1,18}\\" + SUFFIX))
                    .toList();
        }
    }
}
