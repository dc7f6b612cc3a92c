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

/** Files and directories that only their owner may read or write, where the file system knows such a thing (POSIX). */
public final class OwnerOnlyFile {
    /** The fault and its remedy, to follow the name of a file that {@link #isOpenToEveryUser}. */
    public static final String OPEN_TO_EVERY_USER =
            "is accessible to every user; restrict it with chmod 600, or mount it with mode 0440";

    private static final int MAX_SECRET_BYTES = 64 << 10;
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

    /**
     * Reads a password, a token or a key from a file that an operator has provided. The file must be regular, since a pipe would
     * block, and not {@linkplain #isOpenToEveryUser open to every user}. Links are followed.
     *
     * @return at most 64 KiB, which the caller may overwrite
     * @throws IOException with a message that continues "the file", and has neither its name nor its content
     */
    public static byte[] readSecret(Path file) throws IOException {
        String fault;
        try {
            if (!Files.readAttributes(file, BasicFileAttributes.class).isRegularFile()) {
                fault = "must be a regular file, not a pipe, device or directory";
            } else if (isOpenToEveryUser(file)) {
                fault = OPEN_TO_EVERY_USER;
            } else {
                Optional<byte[]> content = read(file, MAX_SECRET_BYTES);
                if (content.isPresent()) {
                    return content.get();
                }
                fault = "has more than " + MAX_SECRET_BYTES + " bytes";
            }
        } catch (NoSuchFileException e) {
            fault = "cannot be read: it does not exist";
        } catch (AccessDeniedException e) {
            fault = "cannot be read by the user " + System.getProperty("user.name");
        } catch (IOException e) {
            fault = "cannot be read"; // no cause: it names the file, and the secret itself may stand there by mistake
        }
        throw refusal(fault);
    }

    /** As {@link #readSecret}, for UTF-8. Other bytes are refused, since replacing them would weaken a random passphrase. */
    public static String readSecretText(Path file) throws IOException {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(readSecret(file)))
                    .toString();
        } catch (CharacterCodingException e) {
            throw refusal("is not text in UTF-8");
        }
    }

    /** Not a plain {@link IOException}, which the program takes for a failing disk. */
    private static IOException refusal(String fault) {
        return new FileSystemException(null, null, fault);
    }

    /**
     * Whether users outside the file's group have any permission. The group may have access: Kubernetes and Vault Agent hand
     * secrets over that way, and the access list of a credential of systemd shows as such.
     */
    public static boolean isOpenToEveryUser(Path file) throws IOException {
        return exposure(file).stream().anyMatch(permission -> permission.name().startsWith("OTHERS_"));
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
