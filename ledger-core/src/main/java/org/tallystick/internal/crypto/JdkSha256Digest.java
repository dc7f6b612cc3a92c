package org.tallystick.internal.crypto;

import java.security.MessageDigest;
import org.bouncycastle.crypto.ExtendedDigest;
import org.bouncycastle.util.Memoable;
import org.tallystick.crypto.Sha256;

/** Adapts the JDK's SHA-256 to BouncyCastle, whose own implementation is several times slower. Not thread-safe. */
public final class JdkSha256Digest implements ExtendedDigest, Memoable {
    private static final int BLOCK_BYTES = 64;

    private MessageDigest digest = Sha256.digest();

    @Override
    public String getAlgorithmName() {
        return "SHA-256";
    }

    @Override
    public int getDigestSize() {
        return digest.getDigestLength();
    }

    @Override
    public int getByteLength() {
        return BLOCK_BYTES;
    }

    @Override
    public void update(byte in) {
        digest.update(in);
    }

    @Override
    public void update(byte[] in, int offset, int length) {
        digest.update(in, offset, length);
    }

    @Override
    public int doFinal(byte[] out, int offset) {
        Sha256.finish(digest, out, offset);
        return getDigestSize();
    }

    /** Copying lets HMAC hash its padded key only once, which halves the cost of PBKDF2. */
    @Override
    public Memoable copy() {
        JdkSha256Digest copy = new JdkSha256Digest();
        copy.reset(this);
        return copy;
    }

    @Override
    public void reset() {
        digest.reset();
    }

    @Override
    public void reset(Memoable other) {
        try {
            digest = (MessageDigest) ((JdkSha256Digest) other).digest.clone();
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("the JDK's SHA-256 digest cannot be cloned", e);
        }
    }
}
