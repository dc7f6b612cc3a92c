package org.tallystick.internal.files;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;

/** Atomic, durable file writes that are safe on interrupted threads. Also opens user-supplied files. */
public final class DurableFile {
    private DurableFile() {}

    /** Writes the content of a file. */
    @FunctionalInterface
    public interface Content {
        /** Writes the complete content. The stream is unbuffered, and is closed by the caller. */
        void writeTo(OutputStream out) throws IOException;
    }

    /**
     * Atomically creates a file, which is durable when this method returns.
     *
     * @param tempFile the temporary file: in the same directory, replaced if it exists, and removed afterwards
     * @throws FileAlreadyExistsException if the file exists, in which case it is unchanged; or if another writer has replaced
     *     the temporary file concurrently
     */
    public static void create(Path file, Path tempFile, Content content) throws IOException {
        write(file, tempFile, content, false);
    }

    /** Like {@link #create}, but replaces an existing file. A crash leaves either the old file or the new one. */
    public static void replace(Path file, Path tempFile, Content content) throws IOException {
        write(file, tempFile, content, true);
    }

    /** Appends a line to a file, creating it if necessary; durable on return. A full disk leaves no partial line, but a crash can. */
    public static void appendLine(Path file, String line) throws IOException {
        append(file, out -> out.write((line + "\n").getBytes(StandardCharsets.UTF_8)));
    }

    static void append(Path file, Content content) throws IOException {
        try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            long sizeBefore = Files.size(file);
            try {
                content.writeTo(out);
            } catch (IOException e) {
                truncate(file, sizeBefore);
                throw e;
            }
        }
        sync(file, StandardOpenOption.WRITE);
        syncDirectoryEntry(file);
    }

    private static void truncate(Path file, long size) throws IOException {
        Interrupts.shield(() -> {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                channel.truncate(size);
                return null;
            }
        });
    }

    /**
     * Opens a user-supplied path, which may be a pipe. The JDK's stream fails on pipes, because it seeks to determine the
     * available bytes, and on Java 21 also before bulk reads.
     */
    public static InputStream openFileOrPipe(Path file) throws IOException {
        return new FilterInputStream(Files.newInputStream(file)) {
            @Override
            public int available() {
                return 0;
            }
        };
    }

    private static void write(Path file, Path tempFile, Content content, boolean replaces) throws IOException {
        boolean isTakenOver = false;
        try {
            // Unlike a channel, a stream stays open when its thread is interrupted.
            try (OutputStream out = Files.newOutputStream(
                    tempFile,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.TRUNCATE_EXISTING,
                    LinkOption.NOFOLLOW_LINKS)) {
                Object own = fileKeyOf(tempFile);
                content.writeTo(out);
                sync(tempFile, StandardOpenOption.WRITE);
                isTakenOver = !Objects.equals(own, fileKeyOf(tempFile));
            }
            if (isTakenOver) {
                throw new FileAlreadyExistsException(file.toString(), null, "another writer is creating it");
            }
            if (replaces) {
                Files.move(tempFile, file, StandardCopyOption.ATOMIC_MOVE);
            } else {
                publish(tempFile, file);
            }
        } finally {
            if (!isTakenOver) {
                Files.deleteIfExists(tempFile);
            }
        }
        syncDirectoryEntry(file);
    }

    /** Returns a key that distinguishes an open file from a later file of the same name; null if the platform has none. */
    private static Object fileKeyOf(Path file) throws IOException {
        return Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                .fileKey();
    }

    /** Like {@link #replace}, for a temporary file that the caller has already written and closed. */
    public static void replaceBy(Path file, Path tempFile) throws IOException {
        sync(tempFile, StandardOpenOption.WRITE);
        Files.move(tempFile, file, StandardCopyOption.ATOMIC_MOVE);
        syncDirectoryEntry(file);
    }

    private static void syncDirectoryEntry(Path file) throws IOException {
        Path directory = file.toAbsolutePath().getParent();
        if (!directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            return; // directories can be synced only on POSIX systems
        }
        try {
            sync(directory, StandardOpenOption.READ); // the directory entry must also survive a power loss
        } catch (AccessDeniedException e) {
            // A write-only directory cannot be opened. Journaling file systems commit the directory entry together with
            // the file.
            sync(file, StandardOpenOption.WRITE);
        }
    }

    private static void sync(Path path, StandardOpenOption mode) throws IOException {
        Interrupts.shield(() -> {
            try (FileChannel channel = FileChannel.open(path, mode)) {
                channel.force(true);
                return null;
            }
        });
    }

    private static void publish(Path tempFile, Path file) throws IOException {
        try {
            // Unlike a move, a hard link cannot replace a file that was created concurrently.
            Files.createLink(file, tempFile);
        } catch (FileAlreadyExistsException e) {
            throw e;
        } catch (UnsupportedOperationException | FileSystemException e) {
            if (Files.exists(file)) {
                throw new FileAlreadyExistsException(file.toString());
            }
            // Hard links are unsupported. This can only overwrite a file created between the check and the move.
            Files.move(tempFile, file, StandardCopyOption.ATOMIC_MOVE);
        }
    }
}
