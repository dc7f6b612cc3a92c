package org.tallystick.crypto;

import java.security.DigestException;
import java.security.MessageDigest;
import org.tallystick.internal.common.crypto.JdkProvider;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.support.Experimental;

/** SHA-256 (FIPS 180-4) using the JDK's hardware-accelerated provider. */
@Experimental
public final class Sha256 {
    /** Prototype that is only cloned, which is much cheaper than a provider lookup. */
    private static final MessageDigest PROTOTYPE = JdkProvider.sha256();

    private Sha256() {}

    /** Returns a new digest. Cheap to create; not thread-safe. */
    public static MessageDigest digest() {
        try {
            return (MessageDigest) PROTOTYPE.clone();
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("the JDK's SHA-256 digest is not cloneable", e);
        }
    }

    /** Finishes a digest and writes its 32 bytes into an array. */
    public static void finish(MessageDigest digest, byte[] target, int offset) {
        try {
            digest.digest(target, offset, Hash.SIZE);
        } catch (DigestException e) {
            throw new IllegalStateException("the target has no space for 32 bytes", e);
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
