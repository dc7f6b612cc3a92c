package org.tallystick.internal.common.crypto.ed25519;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.tallystick.model.Bytes;

/**
 * A mutable number modulo p = 2^255 - 19: every operation overwrites {@code this}, which may also be an operand. Not
 * thread-safe.
 *
 * <p>The value is the sum of {@code limb[i] * 2^(51 i)}. Limbs are signed and need not be reduced. A product, a square
 * and what is read from bytes are <em>tight</em>: every limb is in (-2^16, 2^51 + 2^16). Sums and differences just add
 * limbs; operands of products may have limbs of up to 2^53 in size, which is a sum of three tight ones with room to
 * spare. The callers in this package never add up more, and that is all that keeps this right.
 *
 * <p>How a product is made: for a number h near c / 2^51, c being a column's sum of partial products, the rest c - 2^51 h is
 * small, so it is exact in 64 bits however the words that it is made of overflow. The rest stays in its place, and h goes to
 * the next. In a product, h comes from floating-point arithmetic, which a processor does beside its multiplications of
 * integers. A column is at most 77 * 2^106, and six roundings follow each other, so h is off by less than 2^11; the rest is
 * below 2^62, and so is what is handed on to it. A single square is made likewise. In a chain of squares each waits for the one
 * before, and that would take longer than it saves: there h is the sum over the products of floor(a b / 2^51), the high word
 * of (2^8 a)(2^5 b).
 */
final class FieldElement {
    /** Encoded size in bytes. */
    static final int SIZE = 32;

    static final int LIMBS = 5;

    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final int BITS = 51;
    private static final long MASK = (1L << BITS) - 1;
    private static final double PER_LIMB = 1.0 / (1L << BITS);
    private static final int LEFT = 8;
    private static final int RIGHT = 5; // LEFT + RIGHT + BITS = 64

    private long v0;
    private long v1;
    private long v2;
    private long v3;
    private long v4;

    FieldElement() {}

    /** A small number. */
    static FieldElement of(long value) {
        FieldElement element = new FieldElement();
        element.v0 = value;
        return element;
    }

    /** Decodes 32 bytes, ignoring the highest bit. */
    static FieldElement of(byte[] littleEndian) {
        FieldElement element = new FieldElement();
        element.read(Bytes.wrap(littleEndian), 0);
        return element;
    }

    void set(FieldElement a) {
        v0 = a.v0;
        v1 = a.v1;
        v2 = a.v2;
        v3 = a.v3;
        v4 = a.v4;
    }

    void set(long small) {
        v0 = small;
        v1 = 0;
        v2 = 0;
        v3 = 0;
        v4 = 0;
    }

    /** Reads 255 bits, little-endian, ignoring the top bit. */
    void read(Bytes source, int offset) {
        long w0 = source.littleEndianAt(offset);
        long w1 = source.littleEndianAt(offset + 8);
        long w2 = source.littleEndianAt(offset + 16);
        long w3 = source.littleEndianAt(offset + 24);
        v0 = w0 & MASK;
        v1 = (w0 >>> 51 | w1 << 13) & MASK;
        v2 = (w1 >>> 38 | w2 << 26) & MASK;
        v3 = (w2 >>> 25 | w3 << 39) & MASK;
        v4 = w3 >>> 12 & MASK;
    }

    /** Writes the canonical encoding. */
    void write(byte[] target, int offset) {
        reduce();
        WORDS.set(target, offset, v0 | v1 << 51);
        WORDS.set(target, offset + 8, v1 >>> 13 | v2 << 38);
        WORDS.set(target, offset + 16, v2 >>> 26 | v3 << 25);
        WORDS.set(target, offset + 24, v3 >>> 39 | v4 << 12);
    }

    void load(long[] limbs, int offset) {
        v0 = limbs[offset];
        v1 = limbs[offset + 1];
        v2 = limbs[offset + 2];
        v3 = limbs[offset + 3];
        v4 = limbs[offset + 4];
    }

    void store(long[] limbs, int offset) {
        limbs[offset] = v0;
        limbs[offset + 1] = v1;
        limbs[offset + 2] = v2;
        limbs[offset + 3] = v3;
        limbs[offset + 4] = v4;
    }

    /** Whether the number is a multiple of p. */
    boolean isZero() {
        reduce();
        return (v0 | v1 | v2 | v3 | v4) == 0;
    }

    /** Whether the least residue is odd. */
    boolean isOdd() {
        reduce();
        return (v0 & 1) != 0;
    }

    /** Reduces the limbs to the least residue, without changing the value modulo p. */
    private void reduce() {
        carry();
        carry();
        // After the first carry, only the lowest limb is slightly out of range; after the second, the number is in [0,
        // 2^255). It is at least p if adding 19 reaches 2^255.
        long quotient = (v0 + 19) >> BITS;
        quotient = (v1 + quotient) >> BITS;
        quotient = (v2 + quotient) >> BITS;
        quotient = (v3 + quotient) >> BITS;
        quotient = (v4 + quotient) >> BITS;
        v0 += 19 * quotient;
        v1 += v0 >> BITS;
        v0 &= MASK;
        v2 += v1 >> BITS;
        v1 &= MASK;
        v3 += v2 >> BITS;
        v2 &= MASK;
        v4 += v3 >> BITS;
        v3 &= MASK;
        v4 &= MASK;
    }

    private void carry() {
        v1 += v0 >> BITS;
        v0 &= MASK;
        v2 += v1 >> BITS;
        v1 &= MASK;
        v3 += v2 >> BITS;
        v2 &= MASK;
        v4 += v3 >> BITS;
        v3 &= MASK;
        v0 += 19 * (v4 >> BITS);
        v4 &= MASK;
    }

    void add(FieldElement a, FieldElement b) {
        v0 = a.v0 + b.v0;
        v1 = a.v1 + b.v1;
        v2 = a.v2 + b.v2;
        v3 = a.v3 + b.v3;
        v4 = a.v4 + b.v4;
    }

    void subtract(FieldElement a, FieldElement b) {
        v0 = a.v0 - b.v0;
        v1 = a.v1 - b.v1;
        v2 = a.v2 - b.v2;
        v3 = a.v3 - b.v3;
        v4 = a.v4 - b.v4;
    }

    void negate(FieldElement a) {
        v0 = -a.v0;
        v1 = -a.v1;
        v2 = -a.v2;
        v3 = -a.v3;
        v4 = -a.v4;
    }

    void multiply(FieldElement a, FieldElement b) {
        long a0 = a.v0;
        long a1 = a.v1;
        long a2 = a.v2;
        long a3 = a.v3;
        long a4 = a.v4;
        long b0 = b.v0;
        long b1 = b.v1;
        long b2 = b.v2;
        long b3 = b.v3;
        long b4 = b.v4;
        long n1 = 19 * b1; // 2^255 = 19 modulo p
        long n2 = 19 * b2;
        long n3 = 19 * b3;
        long n4 = 19 * b4;
        long l0 = a0 * b0 + a1 * n4 + a2 * n3 + a3 * n2 + a4 * n1;
        long l1 = a0 * b1 + a1 * b0 + a2 * n4 + a3 * n3 + a4 * n2;
        long l2 = a0 * b2 + a1 * b1 + a2 * b0 + a3 * n4 + a4 * n3;
        long l3 = a0 * b3 + a1 * b2 + a2 * b1 + a3 * b0 + a4 * n4;
        long l4 = a0 * b4 + a1 * b3 + a2 * b2 + a3 * b1 + a4 * b0;
        double x0 = a0;
        double x1 = a1;
        double x2 = a2;
        double x3 = a3;
        double x4 = a4;
        double y0 = b0;
        double y1 = b1;
        double y2 = b2;
        double y3 = b3;
        double y4 = b4;
        double m1 = 19 * y1;
        double m2 = 19 * y2;
        double m3 = 19 * y3;
        double m4 = 19 * y4;
        long h0 = (long) (PER_LIMB * (x0 * y0 + x1 * m4 + (x2 * m3 + x3 * m2) + x4 * m1));
        long h1 = (long) (PER_LIMB * (x0 * y1 + x1 * y0 + (x2 * m4 + x3 * m3) + x4 * m2));
        long h2 = (long) (PER_LIMB * (x0 * y2 + x1 * y1 + (x2 * y0 + x3 * m4) + x4 * m3));
        long h3 = (long) (PER_LIMB * (x0 * y3 + x1 * y2 + (x2 * y1 + x3 * y0) + x4 * m4));
        long h4 = (long) (PER_LIMB * (x0 * y4 + x1 * y3 + (x2 * y2 + x3 * y1) + x4 * y0));
        long r0 = l0 - (h0 << BITS) + 19 * h4;
        long r1 = l1 - (h1 << BITS) + h0;
        long r2 = l2 - (h2 << BITS) + h1;
        long r3 = l3 - (h3 << BITS) + h2;
        long r4 = l4 - (h4 << BITS) + h3;
        v0 = (r0 & MASK) + 19 * (r4 >> BITS);
        v1 = (r1 & MASK) + (r0 >> BITS);
        v2 = (r2 & MASK) + (r1 >> BITS);
        v3 = (r3 & MASK) + (r2 >> BITS);
        v4 = (r4 & MASK) + (r3 >> BITS);
    }

    private static long high(long a, long b) {
        return Math.multiplyHigh(a, b);
    }

    void square(FieldElement a) {
        long a0 = a.v0;
        long a1 = a.v1;
        long a2 = a.v2;
        long a3 = a.v3;
        long a4 = a.v4;
        long d0 = 2 * a0;
        long d1 = 2 * a1;
        long n3 = 19 * a3;
        long n4 = 19 * a4;
        long l0 = a0 * a0 + d1 * n4 + 2 * a2 * n3;
        long l1 = d0 * a1 + 2 * a2 * n4 + a3 * n3;
        long l2 = d0 * a2 + a1 * a1 + 2 * a3 * n4;
        long l3 = d0 * a3 + d1 * a2 + a4 * n4;
        long l4 = d0 * a4 + d1 * a3 + a2 * a2;
        double x0 = a0;
        double x1 = a1;
        double x2 = a2;
        double x3 = a3;
        double x4 = a4;
        long h0 = (long) (PER_LIMB * (x0 * x0 + 38 * (x1 * x4 + x2 * x3)));
        long h1 = (long) (PER_LIMB * (2 * x0 * x1 + 38 * x2 * x4 + 19 * x3 * x3));
        long h2 = (long) (PER_LIMB * (2 * x0 * x2 + x1 * x1 + 38 * x3 * x4));
        long h3 = (long) (PER_LIMB * (2 * (x0 * x3 + x1 * x2) + 19 * x4 * x4));
        long h4 = (long) (PER_LIMB * (2 * (x0 * x4 + x1 * x3) + x2 * x2));
        long r0 = l0 - (h0 << BITS) + 19 * h4;
        long r1 = l1 - (h1 << BITS) + h0;
        long r2 = l2 - (h2 << BITS) + h1;
        long r3 = l3 - (h3 << BITS) + h2;
        long r4 = l4 - (h4 << BITS) + h3;
        v0 = (r0 & MASK) + 19 * (r4 >> BITS);
        v1 = (r1 & MASK) + (r0 >> BITS);
        v2 = (r2 & MASK) + (r1 >> BITS);
        v3 = (r3 & MASK) + (r2 >> BITS);
        v4 = (r4 & MASK) + (r3 >> BITS);
    }

    /** Squares {@code times} times, at least once. */
    void square(FieldElement a, int times) {
        long a0 = a.v0;
        long a1 = a.v1;
        long a2 = a.v2;
        long a3 = a.v3;
        long a4 = a.v4;
        for (int left = times; left > 0; left--) {
            long d0 = 2 * a0;
            long d1 = 2 * a1;
            long d2 = 2 * a2;
            long d3 = 2 * a3;
            long n3 = 19 * a3;
            long n4 = 19 * a4;
            long l0 = a0 * a0 + d1 * n4 + d2 * n3;
            long l1 = d0 * a1 + d2 * n4 + a3 * n3;
            long l2 = d0 * a2 + a1 * a1 + d3 * n4;
            long l3 = d0 * a3 + d1 * a2 + a4 * n4;
            long l4 = d0 * a4 + d1 * a3 + a2 * a2;
            d0 <<= LEFT;
            d1 <<= LEFT;
            d2 <<= LEFT;
            d3 <<= LEFT;
            n3 <<= RIGHT;
            n4 <<= RIGHT;
            long h0 = high(a0 << LEFT, a0 << RIGHT) + high(d1, n4) + high(d2, n3);
            long h1 = high(d0, a1 << RIGHT) + high(d2, n4) + high(a3 << LEFT, n3);
            long h2 = high(d0, a2 << RIGHT) + high(a1 << LEFT, a1 << RIGHT) + high(d3, n4);
            long h3 = high(d0, a3 << RIGHT) + high(d1, a2 << RIGHT) + high(a4 << LEFT, n4);
            long h4 = high(d0, a4 << RIGHT) + high(d1, a3 << RIGHT) + high(a2 << LEFT, a2 << RIGHT);
            long r0 = l0 - (h0 << BITS) + 19 * h4;
            long r1 = l1 - (h1 << BITS) + h0;
            long r2 = l2 - (h2 << BITS) + h1;
            long r3 = l3 - (h3 << BITS) + h2;
            long r4 = l4 - (h4 << BITS) + h3;
            a0 = (r0 & MASK) + 19 * (r4 >> BITS);
            a1 = (r1 & MASK) + (r0 >> BITS);
            a2 = (r2 & MASK) + (r1 >> BITS);
            a3 = (r3 & MASK) + (r2 >> BITS);
            a4 = (r4 & MASK) + (r3 >> BITS);
        }
        v0 = a0;
        v1 = a1;
        v2 = a2;
        v3 = a3;
        v4 = a4;
    }
}
