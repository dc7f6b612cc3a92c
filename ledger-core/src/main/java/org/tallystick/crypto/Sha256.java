package org.tallystick.crypto;

import java.security.DigestException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import org.tallystick.internal.crypto.JdkProvider;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** SHA-256 (FIPS 180-4) from the JDK's provider, which uses the processor's own instructions. */
public final class Sha256 {
    /** Never fed, only copied, which costs a fraction of looking the algorithm up among the providers. */
    private static final MessageDigest BLANK = lookUp();

    private Sha256() {}

    /** A fresh digest; cheap, for use by one thread. */
    public static MessageDigest digest() {
        try {
            return (MessageDigest) BLANK.clone();
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("the JDK's SHA-256 can be copied", e);
        }
    }

    /** Ends a digest and writes its 32 bytes into an array. */
    public static void finish(MessageDigest digest, byte[] target, int offset) {
        try {
            digest.digest(target, offset, Hash.SIZE);
        } catch (DigestException e) {
            throw new IllegalStateException("no room for 32 bytes", e);
        }
    }

    private static MessageDigest lookUp() {
        try {
            return MessageDigest.getInstance("SHA-256", JdkProvider.SUN.get());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    public static Hash hash(byte[] data) {
        return Hash.of(digest().digest(data));
    }

    public static Hash hash(Bytes data) {
        MessageDigest digest = digest();
        data.updateDigest(digest);
        return Hash.of(digest.digest());
    }
}
