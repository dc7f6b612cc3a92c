package org.tallystick.internal.common.crypto;

import java.security.DigestException;
import java.security.MessageDigest;
import org.bouncycastle.crypto.ExtendedDigest;
import org.bouncycastle.util.Memoable;

/** Adapts the JDK's SHA-256 to BouncyCastle, whose own implementation is several times slower. Not thread-safe. */
public final class JdkSha256Digest implements ExtendedDigest, Memoable {
    private static final int BLOCK_BYTES = 64;

    private MessageDigest digest;

    /** Creates an empty digest. */
    public JdkSha256Digest() {
        digest = JdkProvider.sha256();
    }

    private JdkSha256Digest(JdkSha256Digest original) {
        reset(original);
    }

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
        try {
            return digest.digest(out, offset, getDigestSize());
        } catch (DigestException e) {
            throw new IllegalStateException("the target has no space for 32 bytes", e);
        }
    }

    /** Copying lets HMAC hash its padded key only once, which halves the cost of PBKDF2. */
    @Override
    public Memoable copy() {
        return new JdkSha256Digest(this);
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
