package org.tallystick.node.cli;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.tallystick.internal.files.DurableFile;

/** Writes files so that a full disk, a signal or a loss of power leaves the old content or the new one, never a part. */
final class WholeFile {
    private WholeFile() {}

    /** Work that reads a file and writes it again. */
    @FunctionalInterface
    interface Rewrite<T, E extends Exception> {
        T run() throws IOException, E;
    }

    /** Makes or replaces a file that only its owner can read. Through a link, it replaces the link's target. */
    static void write(Path file, byte[] content) throws IOException {
        write(file, out -> out.write(content));
    }

    /** The same for content of any size. */
    static void write(Path file, DurableFile.Content content) throws IOException {
        Path target = targetOf(file);
        Path draft = Files.createTempFile(target.getParent(), "." + target.getFileName(), ".tmp");
        DurableFile.replace(target, draft, content);
    }

    /**
     * Runs a change that reads a file and then writes it, so that no other such change comes between. Does not wait for one.
     * The file itself is replaced, so the lock is on a hidden file beside it, which stays.
     */
    static <T, E extends Exception> T exclusively(Path file, Rewrite<T, E> change) throws IOException, E {
        Path target = targetOf(file);
        Path lockFile = target.resolveSibling("." + target.getFileName() + ".lock");
        try (FileChannel lock = FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (!tryLock(lock)) {
                throw Exit.IN_USE.because("another command extends " + file + "; nothing was done, so repeat this one");
            }
            return change.run();
        }
    }

    private static boolean tryLock(FileChannel lock) throws IOException {
        try {
            return lock.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            return false; // held in this process
        }
    }

    private static Path targetOf(Path file) throws IOException {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw Exit.USAGE.because(file + " must be a regular file, not a pipe, device or directory");
        }
        return Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
    }
}
