package org.tallystick.ballot.internal.relay;

import java.util.regex.Pattern;
import org.tallystick.ballot.internal.record.BallotEncryptor;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Voter codes: 22 Base58 characters in dash-separated groups of 5, 6, 5 and 6. Error messages never include a code. */
public final class VoterCodes {
    private static final String BASE58 = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";
    private static final int LENGTH = 22;
    private static final Pattern SEPARATORS = Pattern.compile("[\\s\\p{Pd}]");
    private static final Pattern CHARACTERS = Pattern.compile("[" + BASE58 + "]{" + LENGTH + "}");

    private VoterCodes() {}

    /** Returns a number's last 22 Base58 digits. They retain 128 of 256 random bits, with negligible bias. */
    public static String digitsOf(Hash number) {
        byte[] rest = number.toBytes().toArray();
        StringBuilder digits = new StringBuilder();
        while (digits.length() < LENGTH) {
            int remainder = 0;
            for (int place = 0; place < rest.length; place++) {
                int dividend = remainder << Byte.SIZE | Byte.toUnsignedInt(rest[place]);
                rest[place] = (byte) (dividend / BASE58.length());
                remainder = dividend % BASE58.length();
            }
            digits.append(BASE58.charAt(remainder));
        }
        return digits.reverse().toString();
    }

    /**
     * Normalises a code typed with arbitrary spaces and dashes.
     *
     * @throws IllegalArgumentException if the code is malformed
     */
    public static String parse(String typed) {
        String plain = SEPARATORS.matcher(typed).replaceAll("");
        if (!CHARACTERS.matcher(plain).matches()) {
            throw new IllegalArgumentException(
                    "a code has " + LENGTH + " letters and digits, none of them 0, O, I or l");
        }
        return String.join(
                "-", plain.substring(0, 5), plain.substring(5, 11), plain.substring(11, 16), plain.substring(16));
    }

    /** Derives a code's public credential for a poll. The curve operations are constant-time with respect to the code. */
    public static Bytes credentialOf(String poll, String code) {
        return BallotEncryptor.credentialOf(poll, parse(code));
    }
}
