package org.tallystick.storage.attachments;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.tallystick.spi.storage.AttachmentStore;
import org.tallystick.support.AtomicFiles;
import org.tallystick.support.internal.LocalPaths;

/**
 * Stores attachments as files in one directory. Exclude it from backups and snapshots. Thread-safe.
 *
 * <p>The directory is created on first use. If it disappears later, as when a volume is unmounted, calls fail: a new, empty
 * directory would let an erasure succeed while the files still exist elsewhere.
 */
public final class FileAttachmentStore implements AttachmentStore {
    /** The suffix of a file that is still being written. The node's file names contain no dot. */
    private static final String DRAFT_SUFFIX = ".draft";

    /** The prefix of attachment content files. Keys and logs have other prefixes, and may use the reserve. */
    private static final String DATA_PREFIX = "data-";

    /** The prefix of attachments that are being received. */
    private static final String SPOOL_PREFIX = "spool-";

    /** The typical file system allocation unit. */
    private static final long BLOCK_BYTES = 4 << 10;

    /** The disk space reserved for the ledger's blocks, and for the files that an erasure rewrites. */
    private static final long RESERVE_BYTES = 256L * 1024 * 1024;

    private final Path directory;
    private final LongSupplier limit;
    private final AtomicLong size = new AtomicLong();
    private final AtomicLong drafts = new AtomicLong();
    private volatile boolean hasExisted;

    private FileAttachmentStore(Path directory, LongSupplier limit) {
        this.limit = Objects.requireNonNull(limit, "limit");
        this.directory = LocalPaths.absolute(directory);
    }

    /** Creates a store in a directory dedicated to this node. Opening it restricts the directory to its owner. */
    public static FileAttachmentStore at(Path directory) {
        return at(directory, () -> Long.MAX_VALUE);
    }

    /**
     * Creates a store that rejects further attachments once {@link #sizeInBytes()} reaches a limit. Keys and logs are still
     * written, so erasure keeps working.
     *
     * @param limit supplies the limit in bytes, which may change. It is called often and from any thread, so it should be fast
     */
    public static FileAttachmentStore at(Path directory, LongSupplier limit) {
        return new FileAttachmentStore(directory, limit);
    }

    /** Returns the disk space that the files use, in 4 KiB blocks; 0 until opened. Does not block. */
    public long sizeInBytes() {
        return size.get();
    }

    private static long inBlocks(long bytes) {
        return (bytes + BLOCK_BYTES - 1) / BLOCK_BYTES * BLOCK_BYTES;
    }

    /** The disk space that a file uses; 0 if it is missing. */
    private static long diskUsageOf(Path file) {
        return inBlocks(file.toFile().length());
    }

    private void requireWithinLimit(long further) throws IOException {
        if (size.get() + further > limit.getAsLong()) {
            throw new IOException("the disk quota has no space left for attachments; erase some, or raise the quota");
        }
    }

    @Override
    public Optional<Path> location() {
        return Optional.of(directory);
    }

    @Override
    public Map<String, Long> open() throws IOException {
        Map<String, Long> sizes = new HashMap<>();
        hasExisted = !Files.notExists(directory); // an inaccessible directory does not count as absent
        size.set(0);
        if (!hasExisted) {
            return sizes;
        }
        // It may be a mount point with wide permissions, and the access log is not encrypted.
        AtomicFiles.restrictToOwner(directory);
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                if (file.toString().endsWith(DRAFT_SUFFIX)) {
                    Files.delete(file);
                } else {
                    sizes.put(file.getFileName().toString(), Files.size(file));
                }
            }
        }
        size.set(
                sizes.values().stream().mapToLong(FileAttachmentStore::inBlocks).sum());
        return sizes;
    }

    @Override
    public long freeBytes() throws IOException {
        long onDisk = requireDirectory().toFile().getUsableSpace() - RESERVE_BYTES;
        return Math.max(0, Math.min(onDisk, limit.getAsLong() - size.get()));
    }

    @Override
    public void put(FileContent content) throws IOException {
        Path draft = requireDirectory().resolve(drafts.incrementAndGet() + DRAFT_SUFFIX);
        CountedFile out = new CountedFile(draft);
        try {
            Path target = directory.resolve(writeDraft(draft, out, content));
            long replaced = diskUsageOf(target);
            Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
            size.addAndGet(-replaced);
        } catch (IOException | RuntimeException e) {
            size.addAndGet(-inBlocks(out.length));
            Files.deleteIfExists(draft);
            throw e;
        }
        AtomicFiles.syncDirectory(directory);
    }

    /** Writes durably, and returns the file name supplied by the content. */
    private String writeDraft(Path draft, CountedFile out, FileContent content) throws IOException {
        try (out) {
            String name = content.writeTo(out);
            if (name.startsWith(DATA_PREFIX) && directory.toFile().getUsableSpace() < RESERVE_BYTES) {
                throw new IOException("not enough disk space for attachments: 256 MiB must stay free");
            } else if (name.startsWith(DATA_PREFIX)) {
                requireWithinLimit(0);
            }
            AtomicFiles.syncContent(draft);
            return name;
        }
    }

    @Override
    public void write(String name, long position, byte[] bytes) throws IOException {
        Path target = requireDirectory().resolve(name);
        if (name.startsWith(SPOOL_PREFIX)) {
            requireWithinLimit(bytes.length);
        }
        long before = diskUsageOf(target);
        try (RandomAccessFile file = new RandomAccessFile(target.toFile(), "rw")) {
            file.seek(position);
            file.write(bytes);
            AtomicFiles.syncContent(target);
        } finally {
            size.addAndGet(diskUsageOf(target) - before);
        }
        if (position == 0) { // the file may be new, so its directory entry must be durable too
            AtomicFiles.syncDirectory(directory);
        }
    }

    @Override
    public byte[] read(String name, long position, int length) throws IOException {
        try (RandomAccessFile file =
                new RandomAccessFile(directory.resolve(name).toFile(), "r")) {
            byte[] bytes = new byte[length];
            file.seek(position);
            file.readFully(bytes);
            return bytes;
        }
    }

    @Override
    public void delete(Collection<String> names) throws IOException {
        for (String name : names) {
            long space = diskUsageOf(directory.resolve(name));
            if (Files.deleteIfExists(directory.resolve(name))) {
                size.addAndGet(-space);
            }
        }
        if (!names.isEmpty()) {
            AtomicFiles.syncDirectory(requireDirectory());
        }
    }

    /** Creates the directory if it has never existed, and throws if it has disappeared. */
    private Path requireDirectory() throws IOException {
        if (!Files.isDirectory(directory)) {
            if (hasExisted) {
                throw new NoSuchFileException(directory.toString(), null, "the directory has disappeared");
            }
            AtomicFiles.createOwnerOnlyDirectory(directory);
            AtomicFiles.syncDirectory(directory.getParent());
        }
        hasExisted = true;
        return directory;
    }

    /** A new file whose bytes are counted as soon as they are written. */
    private final class CountedFile extends OutputStream {
        private final FileOutputStream file;
        private long length;

        CountedFile(Path path) throws IOException {
            this.file = new FileOutputStream(path.toFile());
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int count) throws IOException {
            size.addAndGet(inBlocks(length + count) - inBlocks(length));
            length += count;
            file.write(bytes, offset, count);
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
