package org.tallystick.internal.crypto;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import org.tallystick.support.AtomicFiles;

/** Bounded reads of secrets and other files that other users must not access. {@link AtomicFiles} writes them. */
public final class OwnerOnlyFile {
    /** The error text and remedy that follow the name of a file that {@link #isOpenToEveryUser}. */
    public static final String OPEN_TO_EVERY_USER =
            "is accessible to every user; restrict it with chmod 600, or mount it with mode 0440";

    private static final int MAX_SECRET_BYTES = 64 << 10;

    private OwnerOnlyFile() {}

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
        return AtomicFiles.exposure(file).stream()
                .anyMatch(permission -> permission.name().startsWith("OTHERS_"));
    }
}
