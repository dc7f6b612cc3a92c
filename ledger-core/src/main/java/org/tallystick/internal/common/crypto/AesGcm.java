package org.tallystick.internal.common.crypto;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** AES-256-GCM (NIST SP 800-38D) with a random nonce before the ciphertext. Not thread-safe. */
public final class AesGcm {
    /** The key size in bytes. */
    public static final int KEY_SIZE = 32;

    /** Encryption overhead: a 12-byte nonce and a 16-byte tag. */
    public static final int OVERHEAD = 28;

    private static final int NONCE = 12;

    private final SecretKeySpec key;
    private final Cipher cipher;

    /** Creates a cipher with a key of {@link #KEY_SIZE} bytes. */
    public AesGcm(byte[] key) {
        this.key = new SecretKeySpec(key, 0, KEY_SIZE, "AES");
        try {
            this.cipher = Cipher.getInstance("AES/GCM/NoPadding", JdkProvider.JCE.get());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM is not available", e);
        }
    }

    /** Returns random bytes for a key or a salt. */
    public static byte[] random(int size) {
        byte[] bytes = new byte[size];
        JdkProvider.random().nextBytes(bytes);
        return bytes;
    }

    /** Encrypts the plaintext. The number (a chunk index, for example) is authenticated with it. */
    public byte[] seal(long number, byte[] plain) {
        byte[] sealed = Arrays.copyOf(random(NONCE), plain.length + OVERHEAD);
        try {
            initCipher(Cipher.ENCRYPT_MODE, number, sealed).doFinal(plain, 0, plain.length, sealed, NONCE);
            return sealed;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Decrypts the ciphertext. Returns empty if the key, number or ciphertext is wrong. */
    public Optional<byte[]> open(long number, byte[] sealed) {
        try {
            return sealed.length < OVERHEAD
                    ? Optional.empty()
                    : Optional.of(initCipher(Cipher.DECRYPT_MODE, number, sealed)
                            .doFinal(sealed, NONCE, sealed.length - NONCE));
        } catch (GeneralSecurityException e) {
            return Optional.empty();
        }
    }

    private Cipher initCipher(int mode, long number, byte[] sealed) throws GeneralSecurityException {
        cipher.init(mode, key, new GCMParameterSpec(128, sealed, 0, NONCE), JdkProvider.random());
        cipher.updateAAD(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
        return cipher;
    }
}
