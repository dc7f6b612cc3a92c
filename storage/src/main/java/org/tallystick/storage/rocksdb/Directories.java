package org.tallystick.storage.rocksdb;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.stream.Stream;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.support.AtomicFiles;

/** Operations on directories. */
final class Directories {
    /** Below this much free space, a failure is attributed to a full disk. */
    private static final long MIN_FREE = 32L << 20;

    private Directories() {}

    /**
     * Explains why a write to a directory failed, and how to fix it. Inspects the file system, because OS error messages are
     * localized.
     *
     * @param error the fallback message if the file system reveals no cause
     */
    static String reason(Path directory, String error) {
        Path place = directory;
        while (!Files.exists(place, LinkOption.NOFOLLOW_LINKS) && place.getParent() != null) {
            place = place.getParent();
        }
        try {
            if (!Files.isDirectory(place)) {
                return place + " is not a directory; choose another one";
            }
            FileStore disk = Files.getFileStore(place);
            if (disk.isReadOnly()) {
                return "the file system of " + place
                        + " is read-only; mount it for writing or choose another directory";
            } else if (!Files.isWritable(place)) {
                return "no write access to " + place + "; grant it or choose another directory";
            } else if (disk.getUsableSpace() < MIN_FREE && disk.getTotalSpace() > 0) {
                return "the disk is full; free at least 32 MiB";
            }
        } catch (IOException e) {
            return error;
        }
        return error;
    }

    /** Writes the given number of bytes to a new file, syncs it, and deletes it. */
    static void probe(Path file, long bytes) throws IOException {
        ByteBuffer part = ByteBuffer.allocate(64 << 10);
        try {
            try (FileChannel channel = FileChannel.open(
                    file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
                for (long left = bytes; left > 0; ) {
                    left -= channel.write(part.rewind());
                }
                channel.force(true);
            }
        } finally {
            Files.deleteIfExists(file);
        }
        AtomicFiles.syncDirectory(file.getParent());
    }

    /**
     * Rejects a directory in which RocksDB would create a database among files that it might mistake for its own. A database
     * exists if {@code CURRENT} does; leftovers of an interrupted creation are harmless.
     */
    static void requireDatabaseOrNothing(Path directory) throws IOException {
        if (!Files.notExists(directory.resolve("CURRENT"))) {
            return;
        }
        List<String> foreign;
        try (Stream<Path> files = Files.list(directory)) {
            foreign = files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name ->
                            !name.matches("LOCK|LOG(\\.old\\.\\d+)?|IDENTITY|(MANIFEST|OPTIONS)-\\d+|\\d+\\.dbtmp"
                                    + "|OPTIONS-\\d+\\.dbtmp"))
                    .sorted()
                    .limit(5)
                    .toList();
        }
        if (!foreign.isEmpty()) {
            throw new StorageException(
                    StorageException.Kind.CORRUPT,
                    hasLedgerFiles(directory)
                            ? directory + " is corrupt" + describeMissingCurrent(directory) + ". Restore a backup"
                            : directory + " has no file CURRENT but other files, such as " + foreign
                                    + ": it is not a ledger. Choose an empty directory");
        }
    }

    /** Tells a ledger's database, even a damaged one, from the files of another program. */
    static boolean hasLedgerFiles(Path database) {
        return Stream.of(CommitLog.FILE, DurabilityMark.FILE, StoreMarker.DATABASE_MARK_FILE)
                .anyMatch(name -> Files.exists(database.resolve(name)));
    }

    /** For a database without {@code CURRENT}, returns a clause that names that file, unless the others are missing too. */
    static String describeMissingCurrent(Path database) {
        return hasLedgerFiles(database) ? ": the file CURRENT is missing from " + database : "";
    }

    /** The total size of the files under a directory, ignoring files that are deleted concurrently. */
    static long sizeInBytes(Path directory) throws IOException {
        long[] sum = new long[1];
        Files.walkFileTree(directory, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                sum[0] += attributes.size();
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) {
                return FileVisitResult.CONTINUE;
            }
        });
        return sum[0];
    }
}
