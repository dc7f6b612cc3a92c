package org.tallystick.ballot.internal.secret;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.bouncycastle.math.ec.rfc7748.X25519Field;
import org.bouncycastle.util.Arrays;

/**
 * A point of edwards25519 that may depend on a secret. No branch and no address depends on it or on a scalar. Immutable.
 *
 * <p>Bouncy Castle multiplies only the generator, and only by a hashed key. So this is one complete addition law (RFC 8032, section
 * 5.1.4) over its constant-time field code. It checks nothing: the points that come in are elements of the group already.
 */
public final class SecretPoint {
    private static final int BYTES = 32;
    private static final int[] D = field("52036cee2b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3");
    private static final int[] TWICE_D = product(D, field("00".repeat(BYTES - 1) + "02"));
    private static final SecretPoint IDENTITY = decode(HexFormat.of().parseHex("00".repeat(BYTES - 1) + "01"));
    private static final List<SecretPoint> GENERATOR_DOUBLINGS =
            decode(HexFormat.of().parseHex("66".repeat(BYTES - 1) + "58")).doublings();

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

    /** The generator, added to itself a secret number of times. */
    public static SecretPoint generatorTimes(SecretScalar scalar) {
        return sum(GENERATOR_DOUBLINGS, scalar);
    }

    /** From the big-endian encoding of a public element of the group. Its time depends on that element. */
    static SecretPoint decode(byte[] encoding) {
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
        return sum(doublings(), scalar);
    }

    SecretPoint plus(SecretPoint other) {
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

    /** 32 bytes, big-endian, as Belenios has them. */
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

    /** This point times 1, 2, 4, and so on. */
    private List<SecretPoint> doublings() {
        List<SecretPoint> doublings = new ArrayList<>();
        for (SecretPoint point = this; doublings.size() < SecretScalar.BITS; point = point.plus(point)) {
            doublings.add(point);
        }
        return List.copyOf(doublings);
    }

    /** Makes every addition, and keeps the old sum by a mask where the scalar has a zero. */
    private static SecretPoint sum(List<SecretPoint> doublings, SecretScalar scalar) {
        SecretPoint sum = IDENTITY;
        for (int place = 0; place < SecretScalar.BITS; place++) {
            SecretPoint next = sum.plus(doublings.get(place));
            int keep = scalar.bit(place) - 1;
            X25519Field.cmov(keep, sum.x, 0, next.x, 0);
            X25519Field.cmov(keep, sum.y, 0, next.y, 0);
            X25519Field.cmov(keep, sum.z, 0, next.z, 0);
            X25519Field.cmov(keep, sum.t, 0, next.t, 0);
            sum = next;
        }
        return sum;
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
