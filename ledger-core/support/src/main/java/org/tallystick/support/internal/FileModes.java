package org.tallystick.support.internal;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.Set;

/**
 * Sets and interprets POSIX file modes. Not every file system stores them: Windows has none, and a FAT disk or a Windows folder
 * seen from Linux shows one fixed mode. A check that is about to reject a mode therefore asks {@link #areIgnored} first.
 *
 * <p>The methods follow links, block on disk I/O, and are thread-safe.
 */
public final class FileModes {
    private FileModes() {}

    /**
     * Sets a mode, unless the file system {@linkplain #areIgnored ignores modes}.
     *
     * @param mode such as {@code rwx------}
     */
    public static void set(Path path, String mode) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(path, PosixFileAttributeView.class);
        try {
            if (view != null) {
                view.setPermissions(PosixFilePermissions.fromString(mode));
            }
        } catch (FileSystemException e) {
            if (!areIgnored(path)) {
                throw e;
            }
        }
    }

    /** Returns the permissions that users other than the owner have; empty without POSIX support. */
    public static Set<PosixFilePermission> exposure(Path path) throws IOException {
        Set<PosixFilePermission> permissions = EnumSet.noneOf(PosixFilePermission.class);
        if (isPosix(path)) {
            permissions.addAll(Files.getPosixFilePermissions(path));
            permissions.removeIf(permission -> permission.name().startsWith("OWNER_"));
        }
        return permissions;
    }

    /** Whether the mode grants any permission to users outside the file's group. */
    public static boolean isOpenToEveryUser(Path path) throws IOException {
        return exposure(path).stream().anyMatch(permission -> permission.name().startsWith("OTHERS_"));
    }

    /**
     * Whether the file system cannot store modes, so that a mode says nothing about who has access. This creates and deletes an
     * owner-only file in the directory, or next to the file. Where that is impossible, modes are assumed to be stored.
     */
    public static boolean areIgnored(Path path) {
        if (!isPosix(path)) {
            return true;
        }
        try {
            Path real = path.toRealPath();
            Path directory = Files.isDirectory(real) ? real : real.getParent();
            if (!Files.getFileStore(directory)
                    .type()
                    .equals(Files.getFileStore(real).type())) {
                return false; // a mounted file, about which the directory says nothing
            }
            Path probe = Files.createTempFile(directory, ".mode", ".tmp");
            try {
                return !exposure(probe).isEmpty();
            } finally {
                Files.deleteIfExists(probe);
            }
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Whether the user of this process owns the file on a writable file system, so that {@code chmod 600} is possible and keeps the
     * file readable. False if that is unknown, as for a user without a name.
     */
    public static boolean canRestrict(Path path) {
        try {
            return Files.getOwner(path).getName().equals(System.getProperty("user.name"))
                    && !Files.getFileStore(path).isReadOnly();
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether Java offers POSIX permissions for this path. */
    public static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
