package org.tallystick.benchmarks.load.driver;

import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;

/** Derives the value of a write from its number, so that a reader can check it without a copy. */
public final class RandomText {
    /** The length of a value, in characters and in bytes. */
    public static final int BYTES = 256;

    private static final String ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

    private RandomText() {}

    /** Returns random Base64 characters, which are the same for the same number. */
    public static String of(long number) {
        byte[] text = new byte[BYTES];
        new SplittableRandom(number).nextBytes(text);
        for (int i = 0; i < BYTES; i++) {
            text[i] = (byte) ALPHABET.charAt(text[i] & (ALPHABET.length() - 1));
        }
        return new String(text, StandardCharsets.US_ASCII);
    }
}
