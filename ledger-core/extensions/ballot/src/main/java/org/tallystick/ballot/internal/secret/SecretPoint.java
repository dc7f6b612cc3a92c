package org.tallystick.ballot.internal.secret;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.bouncycastle.math.ec.rfc7748.X25519Field;
import org.bouncycastle.util.Arrays;

/**
 * A point of edwards25519 that may depend on a secret. No branch or memory access depends on it or on a scalar. Immutable.
 *
 * <p>Bouncy Castle multiplies only the generator, and only by a hashed key. So this is one complete addition law (RFC 8032, section
 * 5.1.4) over its constant-time field code. It checks nothing: the points that come in are elements of the group already.
 */
public final class SecretPoint {
    private static final int BYTES = 32;
    private static final int DIGIT_BITS = 4;
    private static final int DIGITS = 1 << DIGIT_BITS;
    private static final int POSITIONS = BYTES * Byte.SIZE / DIGIT_BITS;
    private static final int[] D = field("52036cee2b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3");
    private static final int[] TWICE_D = product(D, field("00".repeat(BYTES - 1) + "02"));
    private static final SecretPoint IDENTITY = decode(HexFormat.of().parseHex("00".repeat(BYTES - 1) + "01"));
    private static final Multiples GENERATOR =
            new Multiples(decode(HexFormat.of().parseHex("66".repeat(BYTES - 1) + "58")));

    // Extended coordinates: the point is (x/z, y/z), and t is xy/z.
    private final int[] x;
    private final int[] y;
    private final int[] z;
    private final int[] t;

    private SecretPoint(int[] x, int[] y, int[] z, int[] t) {
        this.x = x;
        this.y = y;
        this.z = z;
        this.t = t;
    }

    /** Multiplies the generator by a secret scalar. */
    public static SecretPoint generatorTimes(SecretScalar scalar) {
        return GENERATOR.times(scalar);
    }

    /** Decodes a public group element from its big-endian encoding. Not constant-time. */
    public static SecretPoint decode(byte[] encoding) {
        int[] y = X25519Field.create();
        X25519Field.decode255(Arrays.reverse(encoding), y);
        int[] numerator = product(y, y);
        int[] denominator = product(numerator, D);
        X25519Field.subOne(numerator);
        X25519Field.addOne(denominator);
        int[] x = X25519Field.create();
        if (!X25519Field.sqrtRatioVar(numerator, denominator, x)) {
            throw new IllegalArgumentException("the point is not on the curve");
        }
        X25519Field.normalize(x);
        X25519Field.cnegate((x[0] ^ (encoding[0] >>> 7)) & 1, x);
        int[] z = X25519Field.create();
        X25519Field.one(z);
        return new SecretPoint(x, y, z, product(x, y));
    }

    SecretPoint times(SecretScalar scalar) {
        SecretPoint[] row = timesEachDigit();
        SecretPoint sum = IDENTITY;
        for (int position = POSITIONS - 1; position >= 0; position--) {
            for (int bit = 0; bit < DIGIT_BITS; bit++) {
                sum = sum.plus(sum);
            }
            sum = sum.plus(select(row, scalar, position));
        }
        return sum;
    }

    public SecretPoint plus(SecretPoint other) {
        int[] a = X25519Field.create();
        int[] b = X25519Field.create();
        int[] c = X25519Field.create();
        int[] d = X25519Field.create();
        X25519Field.apm(y, x, b, a);
        X25519Field.apm(other.y, other.x, d, c);
        X25519Field.mul(a, c, a);
        X25519Field.mul(b, d, b);
        X25519Field.mul(t, other.t, c);
        X25519Field.mul(c, TWICE_D, c);
        X25519Field.add(z, z, d);
        X25519Field.mul(d, other.z, d);

        int[] e = X25519Field.create();
        int[] f = X25519Field.create();
        int[] g = X25519Field.create();
        int[] h = X25519Field.create();
        X25519Field.apm(b, a, h, e);
        X25519Field.apm(d, c, g, f);
        return new SecretPoint(product(e, f), product(g, h), product(f, g), product(e, h));
    }

    /** Encodes the point as 32 big-endian bytes, as Belenios does. */
    public byte[] encode() {
        int[] inverse = X25519Field.create();
        X25519Field.inv(z, inverse);
        int[] affineX = product(x, inverse);
        int[] affineY = product(y, inverse);
        X25519Field.normalize(affineX);
        X25519Field.normalize(affineY);
        byte[] littleEndian = new byte[BYTES];
        X25519Field.encode(affineY, littleEndian);
        littleEndian[BYTES - 1] |= (byte) ((affineX[0] & 1) << 7);
        return Arrays.reverse(littleEndian);
    }

    /** The encoding in hexadecimal. {@link HexFormat} would branch on each digit. */
    String toHex() {
        byte[] encoding = encode();
        char[] text = new char[2 * BYTES];
        for (int i = 0; i < text.length; i++) {
            int digit = (encoding[i / 2] >>> (4 - 4 * (i % 2))) & 0xf;
            int isLetter = (9 - digit) >>> 31;
            text[i] = (char) ('0' + digit + isLetter * ('a' - '9' - 1));
        }
        return new String(text);
    }

    /**
     * A precomputed table of a point's multiples, for each hexadecimal digit and position. Cache it for a frequently multiplied
     * point. Immutable.
     */
    public static final class Multiples {
        private final List<SecretPoint[]> byPosition = new ArrayList<>();

        public Multiples(SecretPoint point) {
            SecretPoint unit = point;
            for (int position = 0; position < POSITIONS; position++) {
                byPosition.add(unit.timesEachDigit());
                unit = unit.plus(byPosition.get(position)[DIGITS - 1]);
            }
        }

        /** Performs one addition per position, even if the digit is zero. */
        public SecretPoint times(SecretScalar scalar) {
            SecretPoint sum = IDENTITY;
            for (int position = 0; position < POSITIONS; position++) {
                sum = sum.plus(select(byPosition.get(position), scalar, position));
            }
            return sum;
        }
    }

    private SecretPoint[] timesEachDigit() {
        SecretPoint[] row = new SecretPoint[DIGITS];
        row[0] = IDENTITY;
        for (int digit = 1; digit < DIGITS; digit++) {
            row[digit] = row[digit - 1].plus(this);
        }
        return row;
    }

    /** Constant-time table lookup for a scalar's digit: reads the entire row and selects by mask. */
    private static SecretPoint select(SecretPoint[] row, SecretScalar scalar, int position) {
        int digit = 0;
        for (int bit = 0; bit < DIGIT_BITS; bit++) {
            digit |= scalar.bit(position * DIGIT_BITS + bit) << bit;
        }
        SecretPoint kept =
                new SecretPoint(X25519Field.create(), X25519Field.create(), X25519Field.create(), X25519Field.create());
        for (int other = 0; other < DIGITS; other++) {
            int mask = -SecretScalar.equality(other, digit);
            X25519Field.cmov(mask, row[other].x, 0, kept.x, 0);
            X25519Field.cmov(mask, row[other].y, 0, kept.y, 0);
            X25519Field.cmov(mask, row[other].z, 0, kept.z, 0);
            X25519Field.cmov(mask, row[other].t, 0, kept.t, 0);
        }
        return kept;
    }

    private static int[] product(int[] left, int[] right) {
        int[] product = X25519Field.create();
        X25519Field.mul(left, right, product);
        return product;
    }

    private static int[] field(String hex) {
        int[] element = X25519Field.create();
        X25519Field.decode255(Arrays.reverse(HexFormat.of().parseHex(hex)), element);
        return element;
    }

    @Override
    public String toString() {
        return "a secret point";
    }
}
