package org.tallystick.node.internal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Measures the disk usage of a node's directory, at most once per second. Attachments are excluded: they can be numerous and
 * track their own usage. Thread-safe.
 */
public final class DirectoryUsage {
    private static final long MIN_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Prevents one slow scan from postponing the next by minutes. */
    private static final long MAX_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Ratio of the scan interval to the scan duration, so that large directories are scanned less often. */
    private static final int INTERVAL_TO_SCAN_RATIO = 50;

    /**
     * File sizes in bytes.
     *
     * @param store the database and the vote journal
     * @param other everything else, such as SQL tables, anchors and a corrupt database
     */
    public record Sizes(long store, long other) {
        /** Both together. */
        public long total() {
            return store + other;
        }
    }

    private final Path directory;
    private final Path database;
    private final Path votes;
    private final Path attachments;
    private final LongSupplier nanoTime;
    private Sizes sizes; // guarded by this, as are the fields below; null until first measured
    private long validUntil;

    /** Measures a directory and its store and attachment subdirectories. */
    public DirectoryUsage(Path directory, Path store, Path attachments, LongSupplier nanoTime) {
        this.directory = directory;
        this.database = store.resolve("db");
        this.votes = store.resolve("votes");
        this.attachments = attachments;
        this.nanoTime = nanoTime;
    }

    /** Returns the cached measurement, refreshing it if stale. */
    public synchronized Sizes now() {
        long startNanos = nanoTime.getAsLong();
        if (sizes == null || startNanos - validUntil >= 0) {
            sizes = new Sizes(
                    sizeOf(database, Set.of()) + sizeOf(votes, Set.of()),
                    sizeOf(directory, Set.of(database, votes, attachments)));
            long ended = nanoTime.getAsLong();
            long interval = Math.max(MIN_INTERVAL_NANOS, INTERVAL_TO_SCAN_RATIO * (ended - startNanos));
            validUntil = ended + Math.min(interval, MAX_INTERVAL_NANOS);
        }
        return sizes;
    }

    /** Does not follow links below the root. Skips files that are inaccessible or deleted during the scan. */
    private static long sizeOf(Path root, Set<Path> excluded) {
        long[] sum = new long[1];
        try {
            Files.walkFileTree(
                    root.resolve("."),
                    new SimpleFileVisitor<>() { // the root itself may be a link
                        @Override
                        public FileVisitResult preVisitDirectory(Path found, BasicFileAttributes attributes) {
                            return excluded.contains(found.normalize())
                                    ? FileVisitResult.SKIP_SUBTREE
                                    : FileVisitResult.CONTINUE;
                        }

                        @Override
                        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                            sum[0] += attributes.size();
                            return FileVisitResult.CONTINUE;
                        }

                        @Override
                        public FileVisitResult visitFileFailed(Path file, IOException e) {
                            return FileVisitResult.CONTINUE;
                        }

                        @Override
                        public FileVisitResult postVisitDirectory(Path found, IOException e) {
                            return FileVisitResult.CONTINUE;
                        }
                    });
        } catch (IOException e) {
            throw new UncheckedIOException("only the visitor could throw this", e);
        }
        return sum[0];
    }
}
