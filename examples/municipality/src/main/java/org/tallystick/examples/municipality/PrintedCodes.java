package org.tallystick.examples.municipality;

import java.security.SecureRandom;
import java.util.stream.IntStream;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Codes of 20 characters in Crockford's base 32: one for the kind, and 95 random bits. They name no host. */
public final class PrintedCodes {
    private static final String ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

    private PrintedCodes() {}

    /** The code for some random bits. The kind is A for a letter, P for a card, B for a coupon, W for a shop. */
    public static String of(char kind, Hash random) {
        StringBuilder code = new StringBuilder().append(kind);
        byte[] bytes = random.toArray();
        IntStream.range(0, 19).forEach(i -> code.append(ALPHABET.charAt(bytes[i] & 31)));
        return code.toString();
    }

    /** The key that a code stands for in a scheme, or with an empty name that of a shop. The pages derive the same. */
    public static PrivateKey key(String code, String scheme) {
        return PrivateKey.fromSeed(
                Sha256.hash(Bytes.utf8("printed code " + code + " " + scheme)).toArray());
    }

    /** 256 bits that cannot be guessed. */
    public static Hash random() {
        byte[] bytes = new byte[Hash.SIZE];
        new SecureRandom().nextBytes(bytes);
        return Hash.of(bytes);
    }
}
