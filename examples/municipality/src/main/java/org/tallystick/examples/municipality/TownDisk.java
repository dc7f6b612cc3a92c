package org.tallystick.examples.municipality;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import org.tallystick.model.Bytes;

/** Writes so that a loss of power loses nothing. For any thread. */
public final class TownDisk {
    private TownDisk() {}

    /**
     * Makes or replaces a file that only its owner can read, and its folder if need be. Content and name are on the disk when this
     * returns. A failure leaves no copy of the secret under another name.
     */
    public static void writeSecret(Path file, Bytes secret) throws IOException {
        Path folder = file.toAbsolutePath().getParent();
        Path draft = Files.createTempFile(Files.createDirectories(folder), "secret", ".draft"); // for its owner only
        try {
            Files.write(draft, secret.toArray(), StandardOpenOption.SYNC);
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
        syncNames(folder);
        if (folder.getParent() != null && Files.isReadable(folder.getParent())) { // the folder itself may be new
            syncNames(folder.getParent());
        }
    }

    /** Returns when the names in a directory are on the disk, as after a move. */
    public static void syncNames(Path directory) throws IOException {
        if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) { // Windows opens no directory
            try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
                channel.force(true);
            }
        }
    }
}
