package org.tallystick.internal.crypto;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.internal.files.DurableFile;

/** Files and directories that only their owner may read or write, where the file system knows such a thing (POSIX). */
public final class OwnerOnlyFile {
    private static final Logger LOG = LoggerFactory.getLogger(OwnerOnlyFile.class);
    private static final Set<PosixFilePermission> OWNER =
            EnumSet.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);

    private OwnerOnlyFile() {}

    /**
     * Makes a file that appears whole or not at all, and is on disk when this returns.
     *
     * @throws FileAlreadyExistsException when there is one, which stays as it is
     */
    public static void create(Path file, byte[] content, SecureRandom random) throws IOException {
        if (Files.exists(file)) {
            throw new FileAlreadyExistsException(file.toString());
        }
        Path directory = file.toAbsolutePath().getParent();
        byte[] suffix = new byte[8];
        random.nextBytes(suffix);
        Path draft = directory.resolve(
                "." + file.getFileName() + "." + HexFormat.of().formatHex(suffix) + ".tmp");
        create(file, draft, out -> out.write(content));
    }

    /**
     * The same for content of any size; see {@link DurableFile#create}. A file or link in the draft's place is removed, never
     * written to.
     */
    public static void create(Path file, Path draft, DurableFile.Content content) throws IOException {
        Files.deleteIfExists(draft);
        if (isPosix(draft)) {
            Files.createFile(draft, PosixFilePermissions.asFileAttribute(OWNER));
        }
        DurableFile.create(file, draft, content);
    }

    /**
     * Makes a directory if it is missing, and closes it to other users. That protects all files in it, whatever permissions
     * they get from the umask. Missing directories above it are made as usual.
     *
     * @return the directory
     */
    public static Path directory(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) { // which it also is through a link
            Files.createDirectories(directory);
        }
        restrict(directory);
        return directory;
    }

    /**
     * Takes all permissions of a file or directory from the group and from others. Only logs a warning where that is not
     * allowed, as on a volume that belongs to another user.
     */
    public static void restrict(Path path) throws IOException {
        Set<PosixFilePermission> exposed = exposure(path);
        if (exposed.isEmpty()) {
            return;
        }
        Set<PosixFilePermission> kept = Files.getPosixFilePermissions(path);
        kept.removeAll(exposed);
        try {
            Files.setPosixFilePermissions(path, kept);
        } catch (FileSystemException e) {
            LOG.warn("other users have access to {}; its owner should run chmod go= on it ({})", path, e.toString());
        }
    }

    /** Reads a whole file, or nothing when it is longer than {@code most} bytes. */
    public static Optional<byte[]> read(Path file, int most) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] content = in.readNBytes(most + 1);
            return content.length > most ? Optional.empty() : Optional.of(content);
        }
    }

    /** What the file system lets others than the owner do with a file; empty where it does not know. */
    public static Set<PosixFilePermission> exposure(Path file) throws IOException {
        Set<PosixFilePermission> permissions = EnumSet.noneOf(PosixFilePermission.class);
        if (isPosix(file)) {
            permissions.addAll(Files.getPosixFilePermissions(file));
            permissions.removeIf(permission -> permission.name().startsWith("OWNER_"));
        }
        return permissions;
    }

    private static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
