package org.tallystick.internal.common.crypto.ed25519;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.model.Bytes;

/**
 * An immutable, thread-safe point of edwards25519. Encodings and scalars are little-endian, as in RFC 8032.
 *
 * <p>To check the order of a point P takes 252 doublings, and so does each multiple of P. The check therefore keeps tables
 * of P, 2^64 P, 2^128 P and 2^192 P, with which a multiple takes 64 doublings. All terms of a sum share those.
 */
public final class CurvePoint {
    /** The neutral element. */
    public static final CurvePoint IDENTITY = identity();

    /** The base point of RFC 8032. */
    public static final CurvePoint BASE = base();

    private static final int TABLE = 8;
    private static final int WIDTH = 5; // digit width for these tables
    private static final int SCALAR_BITS = 253;
    private static final int DIGITS_PER_TERM = BaseTable.PARTS * SumOfProducts.digits(BaseTable.STEP, WIDTH);

    private final Point point; // always copied before use, since even comparing field elements mutates them
    private final List<Multiples> tables; // empty, or one for each word of a scalar

    private CurvePoint(Point point, List<Multiples> tables) {
        this.point = point;
        this.tables = tables;
    }

    /** Decodes a point of any order. Returns empty unless the input is a canonical point encoding. */
    public static Optional<CurvePoint> decode(Bytes encoding) {
        Point point = new Point();
        boolean isPoint = encoding.size() == FieldElement.SIZE && new Curve().decode(point, encoding, 0);
        return isPoint && encoding(point.x, point.y).equals(encoding)
                ? Optional.of(new CurvePoint(point, List.of()))
                : Optional.empty();
    }

    /** Returns this point with precomputed tables if it is in the prime-order subgroup, which includes the identity. */
    public Optional<CurvePoint> inSubgroup() {
        Curve curve = new Curve();
        Point power = copy();
        List<Multiples> parts = new ArrayList<>(List.of(table(curve, power)));
        while (parts.size() < BaseTable.PARTS) {
            for (int i = 1; i <= BaseTable.STEP; i++) {
                curve.twice(power, i == BaseTable.STEP);
            }
            parts.add(table(curve, power));
        }
        CurvePoint withTables = new CurvePoint(point, parts);
        return sum(List.of(withTables), List.of(Scalars.order())).isSameAs(IDENTITY)
                ? Optional.of(withTables)
                : Optional.empty();
    }

    /** Whether this point has tables, which cut the doublings in a multiplication to a quarter. Fixed at construction. */
    public boolean hasTables() {
        return !tables.isEmpty();
    }

    /** Multi-scalar multiplication. Each scalar is 32 bytes and less than 2^253. */
    public static CurvePoint sum(List<CurvePoint> points, List<Bytes> scalars) {
        Curve curve = new Curve();
        SumOfProducts sum = new SumOfProducts(curve, points.size() * DIGITS_PER_TERM);
        long[] words = new long[Scalars.WORDS];
        for (int i = 0; i < points.size(); i++) {
            CurvePoint term = points.get(i);
            Scalars.read(words, scalars.get(i), 0);
            if (term.hasTables()) {
                for (int part = 0; part < BaseTable.PARTS; part++) {
                    sum.add(term.tables.get(part), words, part, BaseTable.STEP, false);
                }
            } else {
                sum.add(table(curve, term.point), words, 0, SCALAR_BITS, false);
            }
        }
        Point result = new Point();
        sum.sum(result);
        result.t.multiply(result.x, result.y); // (XZ : YZ : ZZ : XY) is the same point with a valid t
        result.x.multiply(result.x, result.z);
        result.y.multiply(result.y, result.z);
        result.z.square(result.z);
        return new CurvePoint(result, List.of());
    }

    /** Adds another point. */
    public CurvePoint plus(CurvePoint other) {
        return add(other, false);
    }

    /** Subtracts another point. */
    public CurvePoint minus(CurvePoint other) {
        return add(other, true);
    }

    private CurvePoint add(CurvePoint other, boolean negative) {
        Curve curve = new Curve();
        Addend addend = new Addend();
        curve.prepare(addend, other.point);
        Point result = copy();
        curve.add(result, addend, negative, true);
        return new CurvePoint(result, List.of());
    }

    /** Whether both represent the same curve point. */
    public boolean isSameAs(CurvePoint other) {
        return areEqualQuotients(point.x, point.z, other.point.x, other.point.z)
                && areEqualQuotients(point.y, point.z, other.point.y, other.point.z);
    }

    /** Encodes points canonically using batch inversion (Montgomery 1987). The formulas are complete, so z is never zero. */
    public static List<Bytes> encode(List<CurvePoint> points) {
        FieldElement[] productBefore = new FieldElement[points.size()];
        FieldElement all = FieldElement.of(1);
        for (int i = 0; i < points.size(); i++) {
            productBefore[i] = all;
            all = product(all, points.get(i).point.z);
        }
        FieldElement inverseOfRest = new FieldElement();
        new Power().inverse(inverseOfRest, all);
        Bytes[] encodings = new Bytes[points.size()];
        for (int i = points.size() - 1; i >= 0; i--) {
            Point next = points.get(i).point;
            FieldElement inverse = product(inverseOfRest, productBefore[i]);
            encodings[i] = encoding(product(next.x, inverse), product(next.y, inverse));
            inverseOfRest.multiply(inverseOfRest, next.z);
        }
        return List.of(encodings);
    }

    private static Bytes encoding(FieldElement x, FieldElement y) {
        byte[] bytes = new byte[FieldElement.SIZE];
        y.write(bytes, 0);
        if (x.isOdd()) {
            bytes[FieldElement.SIZE - 1] |= (byte) 0x80;
        }
        return Bytes.wrap(bytes);
    }

    private static boolean areEqualQuotients(FieldElement a, FieldElement b, FieldElement c, FieldElement d) {
        FieldElement difference = product(a, d);
        difference.subtract(difference, product(c, b));
        return difference.isZero();
    }

    private static FieldElement product(FieldElement a, FieldElement b) {
        FieldElement product = new FieldElement();
        product.multiply(a, b);
        return product;
    }

    private static Multiples table(Curve curve, Point of) {
        Multiples table = Multiples.allocate(TABLE);
        table.fill(curve, copy(of), new Addend(), new Addend());
        return table;
    }

    private Point copy() {
        return copy(point);
    }

    private static Point copy(Point of) {
        Point copy = new Point();
        copy.set(of);
        return copy;
    }

    private static CurvePoint identity() {
        Point neutral = new Point();
        neutral.setNeutral();
        return new CurvePoint(neutral, List.of());
    }

    private static CurvePoint base() {
        return new CurvePoint(decode(Bytes.wrap(BaseTable.encoding())).orElseThrow().point, List.of(BaseTable.parts()));
    }
}
