package org.tallystick.storage.rocksdb;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.support.AtomicFiles;
import org.tallystick.support.internal.Interrupts;

/**
 * The name by which RocksDB reaches a directory; valid until it is closed.
 *
 * <p>JNI passes names in modified UTF-8, and RocksDB gives those bytes to the system. On Unix they name another directory if the
 * path has a supplementary character, such as an emoji, or if the locale's encoding is not UTF-8. RocksDB then gets an alias:
 * the entry of an open descriptor in Linux's {@code /proc/self/fd}. Unlike a link in the temporary directory, no other process
 * can remove or replace it. On Windows, RocksDB converts the name back to UTF-16, whatever the code page.
 */
final class NativePath implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NativePath.class);
    private static final char REPLACEMENT = 0xFFFD;

    private final String name;
    private final FileChannel descriptor; // null if the name is no alias

    private NativePath(String name, FileChannel descriptor) {
        this.name = name;
        this.descriptor = descriptor;
    }

    /**
     * Names an existing directory.
     *
     * @throws StorageException if it needs an alias, and the system has none
     */
    static NativePath of(Path directory) {
        return of(directory, Path.of("/proc/self"));
    }

    static NativePath of(Path directory, Path process) {
        String name = directory.toString();
        if (File.separatorChar == '\\' || survivesJni(name, System.getProperty("sun.jnu.encoding"))) {
            return new NativePath(name, null);
        }
        try {
            return Interrupts.shield(() -> alias(directory, process));
        } catch (IOException e) {
            throw new StorageException(
                    StorageException.Kind.IO,
                    "RocksDB cannot use the characters of the path " + directory + " on this system; choose a path"
                            + " in ASCII, or open the ledger through a symbolic link that has one",
                    e);
        }
    }

    /** Whether JNI gives a name the same bytes as Java's file operations, which use the given encoding. */
    static boolean survivesJni(String name, String encoding) {
        return "UTF-8".equals(encoding)
                ? name.chars().noneMatch(c -> Character.isSurrogate((char) c) || c == REPLACEMENT)
                : StandardCharsets.US_ASCII.newEncoder().canEncode(name);
    }

    /** Java hides a descriptor's number. An arbitrary position tells this descriptor from others of the same directory. */
    private static NativePath alias(Path directory, Path process) throws IOException {
        FileChannel descriptor = FileChannel.open(directory);
        try {
            long position = Math.max(1, System.identityHashCode(descriptor));
            descriptor.position(position);
            List<Path> matches = new ArrayList<>();
            for (String number : AtomicFiles.namesIn(process.resolve("fd"))) {
                Path alias = process.resolve("fd").resolve(number);
                if (isAt(alias, directory, process.resolve("fdinfo").resolve(number), position)) {
                    matches.add(alias);
                }
            }
            if (matches.size() != 1) {
                throw new IOException(process + " shows " + matches.size() + " matching descriptors");
            }
            return new NativePath(matches.get(0).toString(), descriptor);
        } catch (IOException | RuntimeException e) {
            descriptor.close();
            throw e;
        }
    }

    private static boolean isAt(Path alias, Path directory, Path info, long position) {
        try {
            // Reading the link, unlike following it, does not wait for the file systems of the host's other files.
            return Files.readSymbolicLink(alias).equals(directory.toRealPath())
                    && Files.readAllLines(info).contains("pos:\t" + position);
        } catch (IOException closedMeanwhile) {
            return false;
        }
    }

    String name() {
        return name;
    }

    /** Must follow the closing of the database, since the system reuses the alias for other files. */
    @Override
    public void close() {
        try {
            if (descriptor != null) {
                descriptor.close();
            }
        } catch (IOException e) {
            LOG.debug("{} could not be closed", name, e);
        }
    }
}
