package org.tallystick.ballot.internal.secret;

import java.math.BigInteger;
import java.util.Arrays;
import org.bouncycastle.math.raw.Nat;
import org.bouncycastle.math.raw.Nat256;
import org.bouncycastle.util.Pack;

/**
 * A secret scalar modulo the group order. No branch or memory access depends on its value. Immutable.
 *
 * <p>Bouncy Castle's own arithmetic for this order is not public, and its Montgomery product branches. So everything here is made of
 * one operation, the modular sum, on Bouncy Castle's words.
 */
public final class SecretScalar {
    /** Bit length of the group order. */
    static final int BITS = 253;

    /** Number of decimal digits in the group order. */
    static final int DIGITS = 76;

    private static final int WORDS = 8;
    private static final int[] ORDER = Nat256.fromBigInteger(
            BigInteger.TWO.pow(252).add(new BigInteger("27742317777372353535851937790883648493")));

    public static final SecretScalar ZERO = of(0);

    /** Least significant word first. The value is less than the group order. */
    private final int[] words;

    private SecretScalar(int[] words) {
        this.words = words;
    }

    /** Reduces a possibly negative integer modulo the group order. */
    public static SecretScalar of(int small) {
        int[] words = Nat256.create();
        Arrays.fill(words, small >> 31);
        words[0] = small;
        Nat.caddTo(WORDS, small >>> 31, ORDER, words);
        return new SecretScalar(words);
    }

    /** Reduces a big-endian integer of any length modulo the group order. */
    public static SecretScalar reduce(byte[] number) {
        int[] sum = Nat256.create();
        int[] bit = Nat256.create();
        for (byte part : number) {
            for (int position = Byte.SIZE - 1; position >= 0; position--) {
                bit[0] = (part >>> position) & 1;
                addTo(sum, sum);
                addTo(sum, bit);
            }
        }
        return new SecretScalar(sum);
    }

    /** Parses and reduces a decimal integer. Non-digits yield an arbitrary value, so callers must check the result. */
    static SecretScalar parse(String digits) {
        SecretScalar sum = ZERO;
        for (int i = 0; i < digits.length(); i++) {
            SecretScalar twice = sum.plus(sum);
            SecretScalar fivefold = twice.plus(twice).plus(sum);
            sum = fivefold.plus(fivefold).plus(of(digits.charAt(i) & 0xf));
        }
        return sum;
    }

    public SecretScalar plus(SecretScalar other) {
        int[] sum = words.clone();
        addTo(sum, other.words);
        return new SecretScalar(sum);
    }

    public SecretScalar minus(SecretScalar other) {
        int[] difference = Nat256.create();
        int borrow = Nat256.sub(words, other.words, difference);
        Nat.caddTo(WORDS, borrow & 1, ORDER, difference);
        return new SecretScalar(difference);
    }

    public SecretScalar times(SecretScalar other) {
        int[] product = Nat256.create();
        for (int position = BITS - 1; position >= 0; position--) {
            addTo(product, product);
            Nat.caddTo(WORDS, other.bit(position), words, product);
            reduceOnce(product);
        }
        return new SecretScalar(product);
    }

    /** Returns this scalar if the arguments are equal, otherwise zero. */
    public SecretScalar ifEqual(int left, int right) {
        int[] kept = Nat256.create();
        Nat.caddTo(WORDS, equality(left, right), words, kept);
        return new SecretScalar(kept);
    }

    /** Returns 1 if the arguments are equal, otherwise 0. */
    public static int equality(int left, int right) {
        int difference = left ^ right;
        return ((difference | -difference) >>> 31) ^ 1;
    }

    /** 0 or 1. */
    int bit(int position) {
        return (words[position / Integer.SIZE] >>> (position % Integer.SIZE)) & 1;
    }

    /** 32 bytes, big-endian. */
    public byte[] toBytes() {
        byte[] bytes = new byte[WORDS * Integer.BYTES];
        for (int i = 0; i < WORDS; i++) {
            Pack.intToBigEndian(words[WORDS - 1 - i], bytes, i * Integer.BYTES);
        }
        return bytes;
    }

    /** Always {@link #DIGITS} digits, so that the length of an encrypted share does not reveal its size. */
    String toDecimal() {
        int[] digits = new int[DIGITS];
        for (int position = BITS - 1; position >= 0; position--) {
            int carry = bit(position);
            for (int i = DIGITS - 1; i >= 0; i--) {
                int doubled = 2 * digits[i] + carry;
                carry = (9 - doubled) >>> 31;
                digits[i] = doubled - 10 * carry;
            }
        }
        char[] text = new char[DIGITS];
        for (int i = 0; i < DIGITS; i++) {
            text[i] = (char) ('0' + digits[i]);
        }
        return new String(text);
    }

    private static void addTo(int[] sum, int[] other) {
        Nat256.addTo(other, sum);
        reduceOnce(sum);
    }

    /** The input must be less than twice the group order. */
    private static void reduceOnce(int[] number) {
        int borrow = Nat256.subFrom(ORDER, number);
        Nat.caddTo(WORDS, borrow & 1, ORDER, number);
    }

    @Override
    public String toString() {
        return "a secret scalar";
    }
}
