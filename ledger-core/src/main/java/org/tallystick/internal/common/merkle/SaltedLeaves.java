package org.tallystick.internal.common.merkle;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Hashes the entries of a log segment, as {@code ledger-core/docs/reference/formats.md} specifies. Not thread-safe. */
public final class SaltedLeaves {
    /** The size of an entry's salt, in bytes. */
    public static final int SALT_SIZE = 16;

    private static final byte LEAF = 0;

    private final MessageDigest digest = Sha256.digest();
    private final byte[] buffer = new byte[Hash.SIZE];

    /** Returns the salt of the entry with an index in its log. */
    public Bytes salt(Bytes nonce, long index) {
        nonce.updateDigest(digest);
        ByteBuffer.wrap(buffer).putLong(index);
        digest.update(buffer, 0, Long.BYTES);
        Sha256.finish(digest, buffer, 0);
        return Bytes.copyOf(buffer, 0, SALT_SIZE);
    }

    /** Returns the RFC 6962 leaf hash of an entry. */
    public Hash leaf(Bytes salt, boolean isBinary, Bytes content) {
        digest.update(LEAF);
        salt.updateDigest(digest);
        digest.update((byte) (isBinary ? 1 : 0));
        content.updateDigest(digest);
        Sha256.finish(digest, buffer, 0);
        return Hash.of(buffer, 0);
    }
}
