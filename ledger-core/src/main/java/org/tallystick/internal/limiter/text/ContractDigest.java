package org.tallystick.internal.limiter.text;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import org.tallystick.internal.common.crypto.JdkProvider;
import org.tallystick.model.SafeText;

/** Takes the place of {@link MessageDigest}, with fixed algorithms that the host's providers cannot change. Not thread-safe. */
public final class ContractDigest {
    private static final List<String> ALGORITHMS = List.of("SHA-256", "SHA-384", "SHA-512", "SHA3-256", "SHA-1", "MD5");
    private static final int STEPS_PER_BYTE = 2;
    private static final int STEPS_PER_RESULT = 300;
    private static final int BYTES_OF_STATE = 1_024;

    private final MessageDigest digest;

    private ContractDigest(MessageDigest digest) {
        this.digest = digest;
    }

    public static ContractDigest getInstance(String algorithm) {
        Metering.allocate(BYTES_OF_STATE);
        if (!ALGORITHMS.contains(algorithm)) {
            throw Metering.unsupported(
                    "uses the digest " + SafeText.line(algorithm, 16) + "; use one of " + ALGORITHMS);
        }
        try {
            return new ContractDigest(MessageDigest.getInstance(algorithm, JdkProvider.SUN.get()));
        } catch (NoSuchAlgorithmException e) { // an Error, since other nodes have it
            throw new LinkageError("this JDK lacks " + algorithm + "; run the node on a standard JDK", e);
        }
    }

    public static boolean isEqual(byte[] first, byte[] second) {
        Metering.steps(first == null ? 0 : first.length);
        return MessageDigest.isEqual(first, second);
    }

    public void update(byte input) {
        digest.update(input);
    }

    public void update(byte[] input) {
        Metering.steps((long) STEPS_PER_BYTE * input.length);
        digest.update(input);
    }

    public byte[] digest() {
        Metering.steps(STEPS_PER_RESULT);
        Metering.allocate(digest.getDigestLength());
        return digest.digest();
    }

    public byte[] digest(byte[] input) {
        update(input);
        return digest();
    }

    public void reset() {
        digest.reset();
    }
}
