package org.tallystick.ballot.internal.secret;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Optional;
import org.bouncycastle.util.Arrays;
import org.tallystick.crypto.SecretAccess;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.crypto.JdkProvider;

/** A trustee's only secret for one key generation attempt: 22 Base58 characters. Immutable. */
public final class TrusteeSeed {
    /** Seed length in characters. */
    public static final int LENGTH = 22;

    private static final String ALPHABET = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";

    private final String text;

    private TrusteeSeed(String text) {
        this.text = text;
    }

    /** A new seed. */
    public static TrusteeSeed random() {
        SecureRandom random = JdkProvider.random();
        char[] text = new char[LENGTH];
        for (int i = 0; i < LENGTH; i++) {
            text[i] = ALPHABET.charAt(random.nextInt(ALPHABET.length()));
        }
        return new TrusteeSeed(new String(text));
    }

    /** Returns empty unless the length is correct and all characters are in the Base58 range. Does not branch on any character. */
    public static Optional<TrusteeSeed> parse(String text) {
        int margins = 0; // negative once a character is out of range
        for (int i = 0; i < text.length(); i++) {
            margins |= (text.charAt(i) - '1') | ('z' - text.charAt(i));
        }
        return text.length() == LENGTH && margins >= 0 ? Optional.of(new TrusteeSeed(text)) : Optional.empty();
    }

    /** The secret itself. */
    public String text(SecretAccess.Token access) {
        return text;
    }

    SecretScalar signingKey() {
        return SecretScalar.reduce(hash("sk|" + text));
    }

    SecretScalar decryptionKey() {
        return SecretScalar.reduce(hash("dk|" + text));
    }

    /**
     * Derives a deterministic nonce, as in RFC 6979: a restarted trustee produces the same messages, and weak randomness cannot
     * leak a key.
     *
     * @param use names the number, and holds all that it will be combined with; no two uses may have the same text
     */
    SecretScalar deriveScalar(String use) {
        return SecretScalar.reduce(
                Arrays.concatenate(hash("draw0|" + text + "|" + use), hash("draw1|" + text + "|" + use)));
    }

    static byte[] hash(String text) {
        return Sha256.digest().digest(text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String toString() {
        return "a secret seed";
    }
}
