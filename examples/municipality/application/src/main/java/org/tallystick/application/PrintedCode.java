package org.tallystick.application;

import java.security.MessageDigest;
import java.util.Locale;
import java.util.Optional;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * A secret that a person can copy from paper: 20 characters of Crockford's base 32. One is the kind, 18 encode 90 random bits,
 * and the check character detects any single error or transposition. It contains no host name, so it survives a change of
 * operator.
 *
 * <p>The pages' {@code kit/codes.js} reads the same codes and derives the same keys. Immutable.
 */
public final class PrintedCode {
    private static final String ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    private static final int LENGTH = 20;
    private static final int RANDOM_CHARACTERS = 18;
    private static final int DIGITS_PER_SHARE = 5;

    /** x^5 + x^2 + 1, which makes the characters a finite field in which the powers of x are distinct for 31 positions. */
    private static final int FIELD_POLYNOMIAL = 0b100101;

    private final String text;

    private PrintedCode(String text) {
        this.text = text;
    }

    /** Generates an unguessable code; see {@link #of} for the kind. */
    public static PrintedCode random(char kind) {
        return of(kind, Secrets.random());
    }

    /**
     * Derives a code from a secret, so that it can be reprinted without being stored.
     *
     * @param kind what the application uses it for: a capital other than I, L, O and U. Digits mark a {@link #share}
     * @throws IllegalArgumentException for another kind
     */
    public static PrintedCode of(char kind, Hash secret) {
        if (ALPHABET.indexOf(kind) < 0) {
            throw new IllegalArgumentException("the kind of a code must be one of " + ALPHABET);
        }
        StringBuilder characters = new StringBuilder().append(kind);
        byte[] bytes = secret.toArray();
        for (int index = 0; index < RANDOM_CHARACTERS; index++) {
            characters.append(ALPHABET.charAt(Math.floorMod(bytes[index], ALPHABET.length())));
        }
        return new PrintedCode(characters.toString() + checkCharacter(characters.toString()));
    }

    /**
     * Derives one of the two shares of a code. A share has the format of a code, and starts with a digit: 0 to 4 for the first
     * share, 5 to 9 for the second. The two digits together encode the code's kind.
     *
     * @param kind of the code: a capital other than I, L, O and U
     * @throws IllegalArgumentException for another kind
     */
    public static PrintedCode share(char kind, boolean isFirst, Hash secret) {
        int capital = ALPHABET.indexOf(kind) - 2 * DIGITS_PER_SHARE;
        if (capital < 0) {
            throw new IllegalArgumentException("the kind of a code in shares must be a capital of " + ALPHABET);
        }
        int digit = isFirst ? capital / DIGITS_PER_SHARE : DIGITS_PER_SHARE + capital % DIGITS_PER_SHARE;
        return of(ALPHABET.charAt(digit), secret);
    }

    /**
     * Combines two {@linkplain #share shares} by exclusive or, so that either alone says nothing about the code's 90 bits.
     *
     * @throws IllegalArgumentException unless they are a first and a second share
     */
    public static PrintedCode ofShares(PrintedCode first, PrintedCode second) {
        int low = second.valueAt(0) - DIGITS_PER_SHARE;
        int kind = (2 + first.valueAt(0)) * DIGITS_PER_SHARE + low;
        if (low < 0 || low >= DIGITS_PER_SHARE || kind >= ALPHABET.length()) {
            throw new IllegalArgumentException("a code needs its first and its second share");
        }
        byte[] secret = new byte[Hash.SIZE];
        for (int index = 0; index < RANDOM_CHARACTERS; index++) {
            secret[index] = (byte) (first.valueAt(index + 1) ^ second.valueAt(index + 1));
        }
        return of(ALPHABET.charAt(kind), Hash.of(secret));
    }

    private int valueAt(int index) {
        return ALPHABET.indexOf(text.charAt(index));
    }

    /** Parses user input, tolerating lower case, spaces, hyphens, O for 0, and I or L for 1. Empty if it is mistyped. */
    public static Optional<PrintedCode> parse(String typed) {
        String text = typed.toUpperCase(Locale.ROOT)
                .replaceAll("[-\\h\\v]", "")
                .replace('O', '0')
                .replace('I', '1')
                .replace('L', '1');
        boolean isRight = text.length() == LENGTH
                && text.chars().allMatch(character -> ALPHABET.indexOf(character) >= 0)
                && text.charAt(LENGTH - 1) == checkCharacter(text.substring(0, LENGTH - 1));
        return isRight ? Optional.of(new PrintedCode(text)) : Optional.empty();
    }

    private static char checkCharacter(String characters) {
        int check = 0;
        for (int index = 0; index < characters.length(); index++) {
            int shifted = (check ^ ALPHABET.indexOf(characters.charAt(index))) << 1;
            check = shifted < ALPHABET.length() ? shifted : shifted ^ FIELD_POLYNOMIAL;
        }
        return ALPHABET.charAt(check);
    }

    /** The first character. */
    public char kind() {
        return text.charAt(0);
    }

    /** Returns the code's 20 characters, which are secret. */
    public String text() {
        return text;
    }

    /** Derives the code's key. Each purpose has a different key, so the uses of one code cannot be linked on the ledger. */
    public PrivateKey key(String purpose) {
        return PrivateKey.fromSeed(
                Sha256.hash(Bytes.utf8("printed code " + text + " " + purpose)).toArray());
    }

    /** Compares in constant time. */
    @Override
    public boolean equals(Object other) {
        return other instanceof PrintedCode code
                && MessageDigest.isEqual(
                        Bytes.utf8(text).toArray(), Bytes.utf8(code.text).toArray());
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    /** Shows only the kind. */
    @Override
    public String toString() {
        return "PrintedCode[" + kind() + "...]";
    }
}
