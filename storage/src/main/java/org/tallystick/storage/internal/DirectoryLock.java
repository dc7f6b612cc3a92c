package org.tallystick.storage.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channel;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.support.AtomicFiles;
import org.tallystick.support.ThrottledLogger;

/**
 * An exclusive inter-process lock on a directory, released when its process exits.
 *
 * <p>A file lock alone is not enough: POSIX drops it when any code in the process closes the file, even after only reading it.
 * The owner therefore also listens on a Unix domain socket in the directory, which is reachable exactly as long as the process
 * lives. The file lock arbitrates between processes that start simultaneously. Each owner creates a new socket file, which also
 * shows whether it still owns the directory. Thread-safe.
 */
public final class DirectoryLock implements AutoCloseable {
    private static final ThrottledLogger LOG = ThrottledLogger.of(DirectoryLock.class);
    /** Windows keeps a file lock until its own handle is closed. */
    private static final boolean NEEDS_SOCKET = File.separatorChar == '/';
    /** The maximum directory path length in bytes; some systems limit a socket address to 103, including the file name. */
    private static final int MAX_PATH = 90;

    private static final String SOCKET = "lock.socket";

    private final Path socketFile;
    private final Channel lockedFile;
    private final Channel socket; // while it is open, its file key cannot be reused
    private final Object key;

    private DirectoryLock(Path socketFile, Channel lockedFile, Channel socket) {
        this.socketFile = socketFile;
        this.lockedFile = lockedFile;
        this.socket = socket;
        this.key = keyOf(socketFile);
    }

    /**
     * Locks an existing directory.
     *
     * @throws StorageException of kind LOCKED when it has an owner, in this process or another
     */
    public static DirectoryLock acquire(Path directory) throws IOException {
        return withAddress(directory, address -> acquire(directory, address));
    }

    /**
     * Keeps owners out of a directory until the result is run, without creating or changing a file in it. A directory that
     * has never had an owner has no file to lock.
     *
     * @throws StorageException of kind LOCKED when it has an owner, in this process or another
     */
    public static Runnable acquireForReading(Path directory) throws IOException {
        if (withAddress(directory, DirectoryLock::isListening)) {
            throw locked(directory);
        } else if (Files.notExists(directory.resolve("lock"))) {
            return () -> {};
        }
        FileChannel file = FileChannel.open(directory.resolve("lock"), StandardOpenOption.READ);
        try {
            if (!tryLock(file, /* isShared= */ true)) {
                throw locked(directory);
            }
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
        return () -> {
            try {
                file.close();
            } catch (IOException e) {
                LOG.warn("the lock of {} could not be released", directory, e);
            }
        };
    }

    private static StorageException locked(Path directory) {
        return new StorageException(
                StorageException.Kind.LOCKED,
                directory + " is open in another store or another process: close that first");
    }

    /** An operation on the address of a directory's socket. */
    @FunctionalInterface
    private interface SocketOperation<T> {
        T run(Path address) throws IOException;
    }

    /** Runs an operation with a path to the socket file that is short enough for an address. */
    private static <T> T withAddress(Path directory, SocketOperation<T> operation) throws IOException {
        if (!NEEDS_SOCKET || directory.toString().getBytes(UTF_8).length <= MAX_PATH) {
            return operation.run(directory.resolve(SOCKET));
        }
        Path temporary = Files.createTempDirectory("tallystick");
        Path link = temporary.resolve("link");
        try {
            return operation.run(Files.createSymbolicLink(link, directory).resolve(SOCKET));
        } finally {
            link.toFile().delete();
            temporary.toFile().delete();
        }
    }

    /** Locks a directory; the address is a path to its socket file. */
    private static DirectoryLock acquire(Path directory, Path address) throws IOException {
        FileChannel file =
                FileChannel.open(directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            AtomicFiles.restrictToOwner(directory.resolve("lock")); // a user who can read it can lock it
            if (!tryLock(file, /* isShared= */ false) || isListening(address)) {
                throw locked(directory);
            }
            Files.deleteIfExists(address); // left by a process that died
            return new DirectoryLock(directory.resolve(SOCKET), file, listen(address));
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    private static boolean tryLock(FileChannel file, boolean isShared) throws IOException {
        try {
            return file.tryLock(0, Long.MAX_VALUE, isShared) != null;
        } catch (OverlappingFileLockException e) {
            return false; // held in this process
        }
    }

    /** Whether a process is listening. A stopped or overloaded one counts, so only a refused connection means no. */
    private static boolean isListening(Path address) throws IOException {
        if (Files.notExists(address) || Files.isRegularFile(address)) {
            return false;
        }
        try (SocketChannel client = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            client.configureBlocking(false);
            client.connect(UnixDomainSocketAddress.of(address));
            return true;
        } catch (SocketException e) {
            return !(e instanceof ConnectException);
        }
    }

    private static Channel listen(Path address) throws IOException {
        if (NEEDS_SOCKET) {
            ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
            try {
                return server.bind(UnixDomainSocketAddress.of(address));
            } catch (IOException e) {
                server.close();
                LOG.warn(
                        "cannot create the lock socket {}: reading the files next to it from this process releases the lock",
                        address,
                        e);
            }
        }
        return FileChannel.open(address, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    }

    /** Distinguishes a file from a later one with the same name; null when there is none. */
    private static Object keyOf(Path file) {
        try {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return Objects.requireNonNullElse(attributes.fileKey(), attributes.creationTime());
        } catch (IOException e) {
            return null;
        }
    }

    /** Returns whether this lock still owns the directory. */
    public boolean isHeld() {
        return key != null && key.equals(keyOf(socketFile));
    }

    /** Throws a {@link StorageException} of kind IO if the directory lock has been lost or taken over. */
    public void requireHeld() {
        if (!isHeld()) {
            throw new StorageException(
                    StorageException.Kind.IO,
                    socketFile + " was removed or replaced; nothing is written until the ledger is opened again");
        }
    }

    /** Releases the directory; idempotent. */
    @Override
    public void close() {
        try (lockedFile;
                socket) {
            if (socket.isOpen() && isHeld()) {
                Files.delete(socketFile);
            }
        } catch (IOException e) {
            LOG.warn("{} could not be removed; the next start removes it", socketFile, e);
        }
    }
}
