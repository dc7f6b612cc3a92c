package org.tallystick.storage.attachments;

import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.tallystick.internal.crypto.OwnerOnlyFile;
import org.tallystick.internal.files.Interrupts;
import org.tallystick.spi.storage.AttachmentStore;

/**
 * Attachments as files in one directory. Leave it out of backups and snapshots. Safe for use by several threads.
 *
 * <p>The directory is made when it is first needed. If it disappears later, as when a volume is unmounted, calls fail:
 * a new, empty directory would let an erasure pass while the files still exist elsewhere.
 */
public final class FileAttachmentStore implements AttachmentStore {
    /** Ends the name of a file that is still being written. No name of the node has a dot. */
    private static final String DRAFT_SUFFIX = ".draft";

    /** Begins the names of the attachments' own bytes. Keys and logs have others, and may use the reserve. */
    private static final String DATA_PREFIX = "data-";

    /** The part of the disk that stays free for the ledger's blocks, and for the files that an erasure rewrites. */
    private static final long RESERVE_BYTES = 256L * 1024 * 1024;

    private final Path directory;
    private final AtomicLong drafts = new AtomicLong();
    private volatile boolean hasExisted;

    private FileAttachmentStore(Path directory) {
        this.directory = directory.toAbsolutePath();
    }

    /** A store in a directory of this node alone. Opening it closes the directory to other users of the machine. */
    public static FileAttachmentStore at(Path directory) {
        return new FileAttachmentStore(directory);
    }

    @Override
    public Map<String, Long> open() throws IOException {
        Map<String, Long> sizes = new HashMap<>();
        hasExisted = !Files.notExists(directory); // a directory that cannot be looked at is not absent
        if (!hasExisted) {
            return sizes;
        }
        // It may be a mount point with wide permissions, and the log of readings is not encrypted.
        OwnerOnlyFile.restrict(directory);
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                if (file.toString().endsWith(DRAFT_SUFFIX)) {
                    Files.delete(file);
                } else {
                    sizes.put(file.getFileName().toString(), Files.size(file));
                }
            }
        }
        return sizes;
    }

    @Override
    public long freeBytes() throws IOException {
        return Math.max(0, requireDirectory().toFile().getUsableSpace() - RESERVE_BYTES);
    }

    @Override
    public void put(FileContent content) throws IOException {
        Path draft = requireDirectory().resolve(drafts.incrementAndGet() + DRAFT_SUFFIX);
        try {
            String name = writeDraft(draft, content);
            Files.move(draft, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException | RuntimeException e) {
            Files.deleteIfExists(draft);
            throw e;
        }
        sync(directory);
    }

    /** Writes durably, and returns the name that the content chooses. */
    private String writeDraft(Path draft, FileContent content) throws IOException {
        try (FileOutputStream out = new FileOutputStream(draft.toFile())) {
            String name = content.writeTo(out);
            if (name.startsWith(DATA_PREFIX) && directory.toFile().getUsableSpace() < RESERVE_BYTES) {
                throw new IOException("attachments leave 256 MiB of the disk free");
            }
            out.getFD().sync();
            return name;
        }
    }

    @Override
    public void write(String name, long position, byte[] bytes) throws IOException {
        File target = requireDirectory().resolve(name).toFile();
        try (RandomAccessFile file = new RandomAccessFile(target, "rwd")) { // "d": each write is durable
            file.seek(position);
            file.write(bytes);
        }
        if (position == 0) { // the file may be new, and its name must be durable too
            sync(directory);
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
            Files.deleteIfExists(directory.resolve(name));
        }
        if (!names.isEmpty()) {
            sync(requireDirectory());
        }
    }

    /** Makes the directory if it has never existed, and throws if it has disappeared. */
    private Path requireDirectory() throws IOException {
        if (!Files.isDirectory(directory)) {
            if (hasExisted) {
                throw new NoSuchFileException(directory.toString(), null, "the directory has disappeared");
            }
            OwnerOnlyFile.directory(directory);
            sync(directory.getParent());
        }
        hasExisted = true;
        return directory;
    }

    /** Makes the names in a directory durable. Windows cannot open a directory for that. */
    private static void sync(Path directory) throws IOException {
        if (File.separatorChar == '/') {
            Interrupts.shield(() -> {
                try (FileChannel channel = FileChannel.open(directory)) {
                    channel.force(true);
                    return null;
                }
            });
        }
    }
}
