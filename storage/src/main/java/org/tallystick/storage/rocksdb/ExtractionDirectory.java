package org.tallystick.storage.rocksdb;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A private temporary directory for extracting and loading a native library. Each load gets a new one, so no other user can
 * plant a library.
 *
 * <p>A directory remains if its process is killed while loading, and always on Windows, which cannot delete a loaded library.
 * Each load therefore deletes the directories that the same user has left. A process locks its directory before it extracts the
 * library, and until it has loaded it; so a directory with a library and a free lock is no longer needed. Only those
 * two files are ever deleted, so a directory that merely has a similar name loses nothing.
 */
final class ExtractionDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(ExtractionDirectory.class);
    private static final String PREFIX = "tallystick-rocksdb";
    private static final Pattern NAME = Pattern.compile(PREFIX + "[0-9]+");
    private static final String LIBRARY_PREFIX = "librocksdbjni";
    private static final String LOCK = "library.lock";

    /** A literal is one object for all class loaders. They take turns, since file locks belong to the whole process. */
    private static final Object PROCESS_MONITOR = "org.tallystick.storage.rocksdb.ExtractionDirectory";

    private ExtractionDirectory() {}

    /** Extracts a library into a directory, and loads it. */
    @FunctionalInterface
    interface Loader {
        void load(Path directory) throws IOException;
    }

    /** Runs a loader in a new directory below the parent, and then deletes that directory if possible. */
    static void use(Path parent, Loader loader) throws IOException {
        synchronized (PROCESS_MONITOR) {
            Path directory = Files.createTempDirectory(parent, PREFIX);
            try (FileChannel lock = FileChannel.open(directory.resolve(LOCK), CREATE_NEW, WRITE)) {
                tryLock(lock); // on a file system without locks, no other process gets one either
                deleteLeftovers(parent, directory);
                loader.load(directory);
            } finally {
                delete(directory);
            }
        }
    }

    private static void deleteLeftovers(Path parent, Path own) {
        try (DirectoryStream<Path> directories = Files.newDirectoryStream(parent, PREFIX + "*")) {
            UserPrincipal user = Files.getOwner(own);
            for (Path directory : directories) {
                if (isLeftover(directory, user)) {
                    delete(directory);
                }
            }
        } catch (IOException | DirectoryIteratorException | UnsupportedOperationException e) {
            LOG.debug("cannot look for earlier copies of RocksDB's native library in {}", parent, e);
        }
    }

    private static boolean isLeftover(Path directory, UserPrincipal user) {
        try {
            // Another user could replace a directory of theirs with a link at any time.
            if (!NAME.matcher(directory.getFileName().toString()).matches()
                    || !Files.getOwner(directory, NOFOLLOW_LINKS).equals(user)
                    || !Files.isDirectory(directory, NOFOLLOW_LINKS)
                    || libraries(directory).isEmpty()) {
                return false;
            }
            try (FileChannel lock = FileChannel.open(directory.resolve(LOCK), WRITE, NOFOLLOW_LINKS)) {
                return tryLock(lock);
            }
        } catch (IOException | UncheckedIOException deletedMeanwhile) {
            return false;
        }
    }

    private static boolean tryLock(FileChannel file) {
        try {
            return file.tryLock() != null;
        } catch (IOException unsupported) {
            return false;
        }
    }

    /** Deletes the lock last, so that it remains with a library that is in use. */
    private static void delete(Path directory) {
        try {
            for (Path library : libraries(directory)) {
                Files.deleteIfExists(library);
            }
            Files.deleteIfExists(directory.resolve(LOCK));
            Files.deleteIfExists(directory);
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("{} stays until a later start deletes it", directory, e);
        }
    }

    private static List<Path> libraries(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().startsWith(LIBRARY_PREFIX))
                    .toList();
        }
    }
}
