package org.tallystick.internal.crypto;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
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

/** Files and directories that only their owner may read or write, on file systems with POSIX permissions. */
public final class OwnerOnlyFile {
    /** The error text and remedy that follow the name of a file that {@link #isOpenToEveryUser}. */
    public static final String OPEN_TO_EVERY_USER =
            "is accessible to every user; restrict it with chmod 600, or mount it with mode 0440";

    private static final int MAX_SECRET_BYTES = 64 << 10;
    private static final Logger LOG = LoggerFactory.getLogger(OwnerOnlyFile.class);
    private static final Set<PosixFilePermission> OWNER =
            EnumSet.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);

    private OwnerOnlyFile() {}

    /**
     * Creates a file atomically and durably.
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
        Path tempFile = directory.resolve(
                "." + file.getFileName() + "." + HexFormat.of().formatHex(suffix) + ".tmp");
        create(file, tempFile, out -> out.write(content));
    }

    /**
     * Creates a file with content of any size; see {@link DurableFile#create}. An existing file or link at the temporary path
     * is removed, never written to.
     */
    public static void create(Path file, Path tempFile, DurableFile.Content content) throws IOException {
        Files.deleteIfExists(tempFile);
        if (isPosix(tempFile)) {
            Files.createFile(tempFile, PosixFilePermissions.asFileAttribute(OWNER));
        }
        DurableFile.create(file, tempFile, content);
    }

    /**
     * Creates a directory if it is missing, and restricts it to its owner. This protects all files in it, regardless of the
     * umask. Missing parent directories get default permissions.
     *
     * @return the directory
     */
    public static Path directory(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) { // follows symbolic links
            Files.createDirectories(directory);
        }
        restrict(directory);
        return directory;
    }

    /**
     * Removes all group and other permissions from a file or directory. Only logs a warning if that is not permitted, as on a
     * volume owned by another user.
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

    /** Reads an entire file; empty if it is longer than {@code maxBytes}. */
    public static Optional<byte[]> read(Path file, int maxBytes) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] content = in.readNBytes(maxBytes + 1);
            return content.length > maxBytes ? Optional.empty() : Optional.of(content);
        }
    }

    /**
     * Reads a password, a token or a key from a file that an operator has provided. The file must be regular, since a pipe would
     * block, and not {@linkplain #isOpenToEveryUser open to every user}. Links are followed.
     *
     * @return at most 64 KiB, which the caller may overwrite
     * @throws IOException with a message to append to "the file", which includes neither the name nor the content
     */
    public static byte[] readSecret(Path file) throws IOException {
        String problem;
        try {
            if (!Files.readAttributes(file, BasicFileAttributes.class).isRegularFile()) {
                problem = "must be a regular file, not a pipe, device or directory";
            } else if (isOpenToEveryUser(file)) {
                problem = OPEN_TO_EVERY_USER;
            } else {
                Optional<byte[]> content = read(file, MAX_SECRET_BYTES);
                if (content.isPresent()) {
                    return content.get();
                }
                problem = "has more than " + MAX_SECRET_BYTES + " bytes";
            }
        } catch (NoSuchFileException e) {
            problem = "cannot be read: it does not exist";
        } catch (AccessDeniedException e) {
            problem = "cannot be read by the user " + System.getProperty("user.name");
        } catch (IOException e) {
            problem =
                    "cannot be read"; // no cause: it includes the file name, which may be the secret itself by mistake
        }
        throw invalidSecretFile(problem);
    }

    /** As {@link #readSecret}, for UTF-8. Invalid bytes are rejected, since replacing them would weaken a random passphrase. */
    public static String readSecretText(Path file) throws IOException {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(readSecret(file)))
                    .toString();
        } catch (CharacterCodingException e) {
            throw invalidSecretFile("is not text in UTF-8");
        }
    }

    /** Not a plain {@link IOException}, which the CLI reports as a disk failure. */
    private static IOException invalidSecretFile(String problem) {
        return new FileSystemException(null, null, problem);
    }

    /**
     * Whether the file grants any permission to "others". Group access is allowed: Kubernetes and Vault Agent deliver secrets
     * that way, and the ACL of a systemd credential appears as group access.
     */
    public static boolean isOpenToEveryUser(Path file) throws IOException {
        return exposure(file).stream().anyMatch(permission -> permission.name().startsWith("OTHERS_"));
    }

    /** Returns the permissions that users other than the owner have on a file; empty without POSIX support. */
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
