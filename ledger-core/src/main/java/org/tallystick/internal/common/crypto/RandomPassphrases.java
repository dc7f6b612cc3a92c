package org.tallystick.internal.common.crypto;

import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;

/**
 * Generates and recognises passphrases that are too random to guess, and therefore need no key stretching. Such a passphrase is
 * the URL-safe Base64 of 24 random bytes and the first 6 bytes of their SHA-256 hash. A passphrase that a person chooses has
 * this checksum with probability 2<sup>-48</sup>. Thread-safe.
 */
public final class RandomPassphrases {
    /** The iterations of a key derivation from such a passphrase: the minimum of NIST SP 800-132. */
    public static final int ITERATIONS = 1_000;

    private static final int RANDOM_BYTES = 24;
    private static final int CHECKSUM_BYTES = 6;
    private static final int LENGTH = (RANDOM_BYTES + CHECKSUM_BYTES) / 3 * 4;

    private RandomPassphrases() {}

    /** Returns a new passphrase of 40 characters. */
    public static String generate() {
        byte[] random = new byte[RANDOM_BYTES];
        JdkProvider.random().nextBytes(random);
        return from(random);
    }

    /** Returns the passphrase for the first 24 bytes of a uniformly random secret. */
    public static String from(byte[] secret) {
        MessageDigest digest = JdkProvider.sha256();
        digest.update(secret, 0, RANDOM_BYTES);
        byte[] content = Arrays.copyOf(secret, RANDOM_BYTES + CHECKSUM_BYTES);
        System.arraycopy(digest.digest(), 0, content, RANDOM_BYTES, CHECKSUM_BYTES);
        return Base64.getUrlEncoder().encodeToString(content);
    }

    /** Returns whether this class has generated the passphrase. Keeps no copy of it. */
    public static boolean isGenerated(char[] passphrase) {
        if (passphrase.length != LENGTH) {
            return false;
        }
        byte[] text = new byte[LENGTH];
        byte[] content = new byte[RANDOM_BYTES + CHECKSUM_BYTES];
        for (int i = 0; i < LENGTH; i++) {
            text[i] = (byte) Math.min(passphrase[i], Byte.MAX_VALUE);
        }
        try {
            int length = Base64.getUrlDecoder().decode(text, content);
            MessageDigest digest = JdkProvider.sha256();
            digest.update(content, 0, RANDOM_BYTES);
            return Arrays.equals(digest.digest(), 0, CHECKSUM_BYTES, content, RANDOM_BYTES, length);
        } catch (IllegalArgumentException e) {
            return false; // not Base64
        } finally {
            Arrays.fill(text, (byte) 0);
            Arrays.fill(content, (byte) 0);
        }
    }
}
