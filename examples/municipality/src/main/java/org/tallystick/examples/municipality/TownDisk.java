package org.tallystick.examples.municipality;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import org.tallystick.model.Bytes;

/** Durable file writes that survive a power failure. Thread-safe. */
public final class TownDisk {
    private TownDisk() {}

    /**
     * Creates or replaces an owner-only file, creating its folder if needed. The content and directory entry are synced on
     * return. A failure leaves no temporary copy of the secret.
     */
    public static void writeSecret(Path file, Bytes secret) throws IOException {
        Path folder = file.toAbsolutePath().getParent();
        // owner-only permissions
        Path draft = Files.createTempFile(Files.createDirectories(folder), "secret", ".draft");
        try {
            Files.write(draft, secret.toArray(), StandardOpenOption.SYNC);
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
        syncDirectory(folder);
        if (folder.getParent() != null && Files.isReadable(folder.getParent())) { // the folder itself may be new
            syncDirectory(folder.getParent());
        }
    }

    /** Syncs a directory's entries to disk, for example after a move. */
    public static void syncDirectory(Path directory) throws IOException {
        // Windows cannot open directories
        if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
                channel.force(true);
            }
        }
    }
}
