package org.tallystick.storage.rocksdb;

import java.io.IOException;
import java.nio.file.Path;
import org.tallystick.spi.storage.StorageException;

/** Bounds the files of one store. They are measured only when what was committed since could have filled the rest. */
final class DiskQuota {
    /** The limit of a store without a quota. */
    static final long NONE = Long.MAX_VALUE;

    /** A committed byte can stand in the vote journal, the write-ahead log, a sorted file and the result of a compaction. */
    private static final int COPIES = 4;

    private final Path directory;
    private final long limit;
    private long room; // guarded by this; what can be committed before the files are measured again

    /** For the store in a directory, with the bytes that its files may have. */
    DiskQuota(Path directory, long limit) {
        this.directory = directory;
        this.limit = limit;
    }

    /** Counts a batch that is about to be committed; throws as {@link #requireRoom} does. */
    synchronized void charge(long bytes) {
        if (room <= 0) {
            requireRoom();
        }
        room -= bytes;
    }

    /** Throws a {@link StorageException} of kind IO if the files have reached the quota. */
    synchronized void requireRoom() {
        long used = limit == NONE ? 0 : usedBytes();
        room = (limit - used) / COPIES;
        if (used >= limit) {
            throw new StorageException(
                    StorageException.Kind.IO,
                    "the ledger in " + directory + " has " + used + " bytes, and its disk quota is " + limit
                            + "; raise the quota");
        }
    }

    /** The size of the database and the vote journal. */
    long usedBytes() {
        try {
            return Directories.sizeInBytes(directory.resolve("db"))
                    + Directories.sizeInBytes(directory.resolve("votes"));
        } catch (IOException e) {
            throw Failures.of("cannot measure", directory, e);
        }
    }
}
