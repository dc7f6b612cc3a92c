package org.tallystick.internal.common.crypto;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.bouncycastle.crypto.generators.PKCS5S2ParametersGenerator;
import org.bouncycastle.crypto.params.KeyParameter;

/** PBKDF2 with HMAC-SHA-256 (RFC 8018). Derives the same keys as the JDK implementation with half the hashing. */
public final class Pbkdf2 {
    private static final int KEY_BITS = 256;

    private Pbkdf2() {}

    /** Derives a 32-byte key from a passphrase in UTF-8, with unpaired surrogates encoded as question marks. Thread-safe. */
    public static byte[] derive(char[] passphrase, byte[] salt, int iterations) {
        ByteBuffer encoded = StandardCharsets.UTF_8.encode(CharBuffer.wrap(passphrase));
        byte[] secret = new byte[encoded.remaining()];
        encoded.get(secret);
        try {
            PKCS5S2ParametersGenerator generator = new PKCS5S2ParametersGenerator(new JdkSha256Digest());
            generator.init(secret, salt, iterations);
            return ((KeyParameter) generator.generateDerivedParameters(KEY_BITS)).getKey();
        } finally {
            Arrays.fill(secret, (byte) 0);
            encoded.put(0, secret); // now zeros
        }
    }
}
