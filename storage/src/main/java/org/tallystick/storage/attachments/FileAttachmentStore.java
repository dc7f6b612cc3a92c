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

/** Attachments as files in one directory, which is made when the first is written, and never again while this instance is in use. Leave it out of backups and snapshots. */
public final class FileAttachmentStore implements AttachmentStore {
    private static final String DRAFT = ".draft";
    private static final long MIN_FREE = 256 << 20; // for the ledger, and for erasing

    private final Path directory;
    private final AtomicLong drafts = new AtomicLong();
    private volatile boolean existed;

    private FileAttachmentStore(Path directory) {
        this.directory = directory.toAbsolutePath();
    }

    /** In a directory of this node alone, which is closed to other users of the machine when the store is opened. */
    public static FileAttachmentStore at(Path directory) {
        return new FileAttachmentStore(directory);
    }

    @Override
    public Map<String, Long> open() throws IOException {
        Map<String, Long> sizes = new HashMap<>();
        existed = !Files.notExists(directory); // one that cannot be looked at is not absent
        if (existed) { // such as a mount point; the log of readings is not encrypted
            OwnerOnlyFile.restrict(directory);
        }
        try (Stream<Path> files = existed ? Files.list(directory) : Stream.empty()) {
            for (Path file : files.toList()) {
                if (file.toString().endsWith(DRAFT)) {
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
        return Math.max(0, made().toFile().getUsableSpace() - MIN_FREE);
    }

    @Override
    public void put(FileContent content) throws IOException {
        Path draft = made().resolve(drafts.incrementAndGet() + DRAFT);
        try {
            String name;
            try (FileOutputStream out = new FileOutputStream(draft.toFile())) {
                name = content.writeTo(out);
                if (name.startsWith("data-") && directory.toFile().getUsableSpace() < MIN_FREE) {
                    throw new IOException("attachments leave 256 MiB of the disk free");
                }
                out.getFD().sync();
            }
            Files.move(draft, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException | RuntimeException e) {
            Files.deleteIfExists(draft);
            throw e;
        }
        sync(directory);
    }

    @Override
    public void write(String name, long position, byte[] bytes) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(made().resolve(name).toFile(), "rwd")) {
            file.seek(position);
            file.write(bytes);
        }
        if (position == 0) {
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
            sync(made());
        }
    }

    private Path made() throws IOException {
        if (!Files.isDirectory(directory)) {
            if (existed) {
                throw new NoSuchFileException(directory.toString(), null, "the directory has disappeared");
            }
            OwnerOnlyFile.directory(directory);
            sync(directory.getParent());
        }
        existed = true;
        return directory;
    }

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
