package org.tallystick.cli.internal.console;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.tallystick.support.AtomicFiles;

/** Writes files atomically: a full disk, a signal or a power failure leaves either the old or the new content. */
public final class AtomicFileWriter {
    private AtomicFileWriter() {}

    /** A read-modify-write operation on a file. */
    @FunctionalInterface
    public interface Rewrite<T, E extends Exception> {
        T run() throws IOException, E;
    }

    /** Creates or replaces an owner-only file. For a symbolic link, replaces the target. */
    public static void write(Path file, byte[] content) throws IOException {
        write(file, out -> out.write(content));
    }

    /** Streaming variant for content of any size. */
    public static void write(Path file, AtomicFiles.Content content) throws IOException {
        AtomicFiles.replaceOwnerOnly(targetOf(file), content);
    }

    /**
     * Runs a read-modify-write operation under an exclusive lock, failing immediately if the lock is held. Because the file is
     * replaced, the lock is on a hidden sibling file, which is not deleted.
     */
    public static <T, E extends Exception> T withExclusiveLock(Path file, Rewrite<T, E> change) throws IOException, E {
        Path target = targetOf(file);
        Path lockFile = target.resolveSibling("." + target.getFileName() + ".lock");
        try (FileChannel lock = FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (!tryLock(lock)) {
                throw Exit.IN_USE.because(
                        "another command is updating " + file + "; nothing was done, so repeat this one");
            }
            return change.run();
        }
    }

    /** Locks a file until the channel is closed; returns false if it is locked already. */
    public static boolean tryLock(FileChannel lock) throws IOException {
        try {
            return lock.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            return false; // already locked by this process
        }
    }

    private static Path targetOf(Path file) throws IOException {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw Exit.USAGE.because(file + " must be a regular file, not a pipe, device or directory");
        }
        return Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
    }
}
