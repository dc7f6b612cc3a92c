package org.tallystick.anchor.notary;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.Objects;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * The metadata of one file in a notary proof. None of it is stored on the ledger.
 *
 * @param name as its owner gave it, 1 to {@link #MAX_NAME_BYTES} bytes of UTF-8; untrusted text, and never a path to open
 * @param size in bytes, below 2⁵³
 * @param digest the SHA-256 of its content
 */
public record NotarizedFile(String name, long size, Hash digest) {
    /** The maximum length of a name, in bytes. */
    public static final int MAX_NAME_BYTES = 1_024;

    /** The largest safe integer in JavaScript. */
    private static final long MAX_SIZE = (1L << 53) - 1;

    /** Throws {@link IllegalArgumentException} for a name or size out of bounds. */
    public NotarizedFile {
        Objects.requireNonNull(digest, "digest");
        int nameBytes = Bytes.utf8(name).size();
        if (nameBytes == 0 || nameBytes > MAX_NAME_BYTES) {
            throw new IllegalArgumentException("a file's name has 1 to " + MAX_NAME_BYTES + " bytes, not " + nameBytes);
        } else if (size < 0 || size > MAX_SIZE) {
            throw new IllegalArgumentException("a file has 0 to " + MAX_SIZE + " bytes, not " + size);
        }
    }

    /** Hashes a file of any size in constant memory. The recorded name excludes the directory. */
    public static NotarizedFile of(Path file) throws IOException {
        try (InputStream content = Files.newInputStream(file)) {
            return of(String.valueOf(file.getFileName()), content);
        }
    }

    /** Hashes a stream to its end in constant memory, and leaves it open. */
    public static NotarizedFile of(String name, InputStream content) throws IOException {
        MessageDigest digest = Sha256.digest();
        long size = new DigestInputStream(content, digest).transferTo(OutputStream.nullOutputStream());
        return new NotarizedFile(name, size, Hash.of(digest.digest()));
    }

    /** Hashes in-memory content. */
    public static NotarizedFile of(String name, Bytes content) {
        return new NotarizedFile(name, content.size(), Sha256.hash(content));
    }

    /** Returns whether another file has the same content, regardless of its name. */
    public boolean hasContentOf(NotarizedFile other) {
        return size == other.size && digest.equals(other.digest);
    }
}
