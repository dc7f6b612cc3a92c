package org.tallystick.node.internal.tenant;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.tallystick.internal.crypto.OwnerOnlyFile;
import org.tallystick.internal.files.DurableFile;
import org.tallystick.internal.files.Interrupts;

/** Durable file and directory operations, synced before they return. None follows symbolic links. */
public final class FileTrees {
    private FileTrees() {}

    /** Creates an owner-only directory if it is missing. */
    public static Path createDirectory(Path directory) throws IOException {
        OwnerOnlyFile.directory(directory);
        sync(directory.getParent());
        return directory;
    }

    /** Atomically creates or replaces a text file. */
    public static void write(Path file, String text) throws IOException {
        Path draft = file.resolveSibling(file.getFileName() + ".draft");
        DurableFile.replace(file, draft, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Atomically renames a file or directory. */
    public static void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        sync(to.getParent());
        sync(from.getParent());
    }

    /** Recursively deletes a file or directory, if it exists. */
    public static void delete(Path path) throws IOException {
        if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            deleteUnsynced(path);
            sync(path.getParent());
        }
    }

    private static void deleteUnsynced(Path path) throws IOException {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            for (String name : namesIn(path)) {
                deleteUnsynced(path.resolve(name));
            }
        }
        Files.delete(path);
    }

    /** Returns the sorted entry names of a directory; empty if it does not exist. */
    public static List<String> namesIn(Path directory) throws IOException {
        try (Stream<Path> entries = Files.notExists(directory) ? Stream.empty() : Files.list(directory)) {
            return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
        }
    }

    /** Fsyncs a directory, except on Windows, which cannot open directories for syncing. */
    static void sync(Path directory) throws IOException {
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
