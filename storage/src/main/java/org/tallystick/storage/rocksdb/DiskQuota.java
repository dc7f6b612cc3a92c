package org.tallystick.storage.rocksdb;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.WriteBatch;

/**
 * Enforces one ledger's disk quota over its store and its other files. The store is measured only when commits since the last
 * measurement could have filled the quota.
 */
final class DiskQuota {
    /**
     * A quota.
     *
     * @param bytes the maximum total size of all files
     * @param otherBytes the current size of the files outside the store
     */
    record Limit(long bytes, LongSupplier otherBytes) {
        /** The limit of a store without a quota. */
        static final Limit NONE = new Limit(Long.MAX_VALUE, () -> 0);
    }

    /** A committed byte can exist in the vote journal, two logs, an SST file and a compaction's output. */
    private static final int COPIES = 5;

    private final Path directory;
    private final Limit limit;
    private long estimate; // guarded by this; an upper bound on the store's size

    /** Creates the quota of the store in a directory. */
    DiskQuota(Path directory, Limit limit) {
        this.directory = directory;
        this.limit = limit;
        this.estimate = limit.equals(Limit.NONE) ? 0 : limit.bytes(); // forces the first commit to measure disk usage
    }

    /** The part of the quota that the commit log may take, in bytes. */
    long maxLogBytes() {
        return Long.highestOneBit(limit.bytes() / 32);
    }

    /** Counts a batch that is about to be committed; throws as {@link #requireSpace} does, unless the batch frees space. */
    synchronized void charge(WriteBatch batch) {
        if (estimate >= limit.bytes() - limit.otherBytes().getAsLong() && !isPruning(batch)) {
            requireSpace();
        }
        estimate += COPIES * batch.sizeInBytes();
    }

    /** Returns whether a batch deletes rows, and writes only the small records that say so. */
    private static boolean isPruning(WriteBatch batch) {
        return batch.changes().stream()
                        .allMatch(change -> change.value() == null || change.column() == ColumnFamily.META)
                && batch.changes().stream().anyMatch(change -> change.value() == null);
    }

    /** Throws a {@link StorageException} of kind IO if the files have reached the quota. */
    synchronized void requireSpace() {
        estimate = limit.equals(Limit.NONE) ? 0 : usedBytes();
        long others = limit.otherBytes().getAsLong();
        if (estimate >= limit.bytes() - others) {
            throw new StorageException(
                    StorageException.Kind.IO,
                    "the ledger in " + directory + " has " + estimate + " bytes in its store and " + others
                            + " in other files, and its disk quota is " + limit.bytes() + "; raise the quota");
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
