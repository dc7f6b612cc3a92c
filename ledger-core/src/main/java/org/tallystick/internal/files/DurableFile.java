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

/** Makes files that appear whole or not at all, for any thread, interrupted or not. Also opens those of users. */
public final class DurableFile {
    private DurableFile() {}

    /** Writes the content of a file. */
    @FunctionalInterface
    public interface Content {
        /** Writes all of it; the stream has no buffer, and is closed by the caller. */
        void writeTo(OutputStream out) throws IOException;
    }

    /**
     * Makes a file, which is on the disk when this returns.
     *
     * @param draft where the content is written first: in the same directory, replaced if it exists, removed afterwards
     * @throws FileAlreadyExistsException when the file exists, which stays as it is; or when another writer has meanwhile put its own
     *     draft in the place of this one
     */
    public static void create(Path file, Path draft, Content content) throws IOException {
        write(file, draft, content, false);
    }

    /** As {@link #create}, but takes the place of a file that exists. A crash leaves the old one or the new one. */
    public static void replace(Path file, Path draft, Content content) throws IOException {
        write(file, draft, content, true);
    }

    /**
     * Adds a line to a file, or makes one with it. It is on the disk when this returns. A full disk leaves no part of it, but a crash
     * can.
     */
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
        syncName(file);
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
     * Opens what a user has named. The JDK's stream seeks to learn what is available, and on Java 21 also before it reads many
     * bytes; that fails on a pipe.
     */
    public static InputStream openFileOrPipe(Path file) throws IOException {
        return new FilterInputStream(Files.newInputStream(file)) {
            @Override
            public int available() {
                return 0;
            }
        };
    }

    private static void write(Path file, Path draft, Content content, boolean replaces) throws IOException {
        boolean isTakenOver = false;
        try {
            // Unlike a channel, a stream stays open when its thread is interrupted.
            try (OutputStream out = Files.newOutputStream(
                    draft,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.TRUNCATE_EXISTING,
                    LinkOption.NOFOLLOW_LINKS)) {
                Object own = fileKeyOf(draft);
                content.writeTo(out);
                sync(draft, StandardOpenOption.WRITE);
                isTakenOver = !Objects.equals(own, fileKeyOf(draft));
            }
            if (isTakenOver) {
                throw new FileAlreadyExistsException(file.toString(), null, "another writer is making it");
            }
            if (replaces) {
                Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
            } else {
                publish(draft, file);
            }
        } finally {
            if (!isTakenOver) {
                Files.deleteIfExists(draft);
            }
        }
        syncName(file);
    }

    /** Tells a file from a later one of its name, as long as it is open. Null where the system has no such key. */
    private static Object fileKeyOf(Path file) throws IOException {
        return Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                .fileKey();
    }

    /** As {@link #replace}, for a draft that other code has written and closed. */
    public static void replaceBy(Path file, Path draft) throws IOException {
        sync(draft, StandardOpenOption.WRITE);
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        syncName(file);
    }

    private static void syncName(Path file) throws IOException {
        Path directory = file.toAbsolutePath().getParent();
        if (!directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            return; // only POSIX systems let a directory be synced
        }
        try {
            sync(directory, StandardOpenOption.READ); // the name, too, must survive a loss of power
        } catch (AccessDeniedException e) {
            // A drop box cannot be opened. File systems with a journal commit a file's name together with the file.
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

    private static void publish(Path draft, Path file) throws IOException {
        try {
            // A second name for the draft: unlike a move, it cannot replace a file that has appeared meanwhile.
            Files.createLink(file, draft);
        } catch (FileAlreadyExistsException e) {
            throw e;
        } catch (UnsupportedOperationException | FileSystemException e) {
            if (Files.exists(file)) {
                throw new FileAlreadyExistsException(file.toString());
            }
            // No hard links here. Only a file that appears between the check and the move could be replaced.
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        }
    }
}
