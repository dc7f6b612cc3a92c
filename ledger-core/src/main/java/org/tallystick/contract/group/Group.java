package org.tallystick.contract.group;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.tallystick.internal.common.crypto.ed25519.CurvePoint;
import org.tallystick.model.Bytes;

/**
 * The subgroup of prime order of the curve edwards25519, written additively, and the integers modulo its order.
 *
 * <p>A contract gets it from {@code context.group()}, and pays for each operation before it is done. The prices are the
 * constants of this class and part of the protocol. Code outside the ledger uses {@link #unmetered()}.
 *
 * <p>Elements and scalars are encoded in {@value #SIZE} bytes, <b>big-endian</b> like all numbers of the ledger: the bytes of
 * RFC 8032 in reverse. Each value has exactly one encoding.
 *
 * <p><b>No operation takes constant time</b>, so none may be given a secret. Values are immutable, and may pass between
 * threads and between instances. An instance is thread-safe if its meter is.
 */
public final class Group {
    /** Size of an encoded element or scalar, in bytes. */
    public static final int SIZE = 32;

    /** The cost of {@link #element}. */
    public static final int DECODE_UNITS = 800;

    /** The base cost of {@code combine} or a scalar multiplication, excluding per-term costs. */
    public static final int COMBINE_UNITS = 150;

    /** The cost of a term whose element is the generator or was returned directly by {@link #element}. */
    public static final int TERM_UNITS = 150;

    /** The cost of a term with any other element. */
    public static final int COMPUTED_TERM_UNITS = 600;

    /** The cost of adding or subtracting elements, and the per-element cost of {@code encode} and {@link #accumulate}. */
    public static final int ADD_UNITS = 10;

    /** The base cost of {@code encode} and {@link #accumulate}, and the per-sum cost of the latter. */
    public static final int ENCODE_UNITS = 100;

    /** The cost of any scalar operation except {@link #invert}. */
    public static final int SCALAR_UNITS = 10;

    /** The cost of {@link #invert}. */
    public static final int INVERT_UNITS = 300;

    private static final BigInteger ORDER =
            BigInteger.TWO.pow(252).add(new BigInteger("27742317777372353535851937790883648493"));
    private static final int MAX_DIGITS = 76;

    private final LongConsumer meter;

    private Group(LongConsumer meter) {
        this.meter = meter;
    }

    /**
     * A group element. Elements come only from validated decoding or group operations, so they never have a small-order
     * component. A decoded element holds 5 KB of tables; to retain many, store their encodings instead.
     */
    public static final class Element {
        private final CurvePoint point;

        private Element(CurvePoint point) {
            this.point = point;
        }

        /** Whether this is the identity element, which is not a safe public key. */
        public boolean isIdentity() {
            return point.isSameAs(CurvePoint.IDENTITY);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Element element && point.isSameAs(element.point);
        }

        @Override
        public int hashCode() {
            return (int) unmetered().encode(this).littleEndianAt(0);
        }

        /** Returns the hex encoding. Contracts must use the metered {@link Group#encode(Element)} instead. */
        @Override
        public String toString() {
            return unmetered().encode(this).toHex();
        }
    }

    /** A non-negative integer less than the group order. */
    public static final class Scalar {
        private final BigInteger value;
        private final Bytes encoding;

        private Scalar(BigInteger number) {
            value = number.mod(ORDER);
            byte[] shortest = value.toByteArray();
            byte[] padded = new byte[SIZE];
            System.arraycopy(shortest, 0, padded, SIZE - shortest.length, shortest.length);
            encoding = Bytes.wrap(padded);
        }

        /** Returns the encoding accepted by {@link Group#scalar(Bytes)}. */
        public Bytes toBytes() {
            return encoding;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Scalar scalar && value.equals(scalar.value);
        }

        @Override
        public int hashCode() {
            return value.intValue();
        }

        /** Returns the decimal representation. Contracts must use the metered {@link Group#decimal} instead. */
        @Override
        public String toString() {
            return value.toString();
        }
    }

    /** Returns a thread-safe, unmetered instance. Not for contracts. */
    public static Group unmetered() {
        return new Group(units -> {});
    }

    /**
     * Returns a metered instance, which can also measure what a computation would cost a contract. Not for contracts.
     *
     * @param meter is given the price of each operation beforehand, and may throw to prevent it
     */
    public static Group metered(LongConsumer meter) {
        return new Group(Objects.requireNonNull(meter, "meter"));
    }

    /** Returns the RFC 8032 base point. Not metered. */
    public Element generator() {
        return new Element(CurvePoint.BASE);
    }

    /** Returns the identity element. Not metered. */
    public Element identity() {
        return new Element(CurvePoint.IDENTITY);
    }

    /**
     * Decodes an element.
     *
     * @return empty unless the bytes are the canonical encoding of a curve point in the subgroup. The identity is accepted: see
     *     {@link Element#isIdentity}
     */
    public Optional<Element> element(Bytes encoding) {
        meter.accept(DECODE_UNITS);
        return point(encoding).flatMap(CurvePoint::inSubgroup).map(Element::new);
    }

    /** Encodes an element. */
    public Bytes encode(Element element) {
        return encode(List.of(element)).get(0);
    }

    /** Encodes several elements in order, at little more than the cost of encoding one. */
    public List<Bytes> encode(List<Element> elements) {
        meter.accept(ENCODE_UNITS + (long) ADD_UNITS * elements.size());
        return encodings(points(elements));
    }

    /** The sum a + b. */
    public Element add(Element a, Element b) {
        meter.accept(ADD_UNITS);
        return new Element(a.point.plus(b.point));
    }

    /** The difference a − b. */
    public Element subtract(Element a, Element b) {
        meter.accept(ADD_UNITS);
        return new Element(a.point.minus(b.point));
    }

    /** The multiple x·a. */
    public Element multiply(Element a, Scalar x) {
        return combine(List.of(a), List.of(x));
    }

    /** Returns x·a + y·b, at a lower cost than the separate operations. */
    public Element combine(Element a, Scalar x, Element b, Scalar y) {
        return combine(List.of(a, b), List.of(x, y));
    }

    /** Returns x·a + y·b + z·c, at a lower cost than the separate operations. */
    public Element combine(Element a, Scalar x, Element b, Scalar y, Element c, Scalar z) {
        return combine(List.of(a, b, c), List.of(x, y, z));
    }

    /**
     * Multi-scalar multiplication: returns the sum of each element times its scalar, or the identity for empty lists.
     *
     * @throws IllegalArgumentException if the lists differ in size
     */
    public Element combine(List<Element> elements, List<Scalar> scalars) {
        requireSameSize(elements, scalars);
        meter.accept(COMBINE_UNITS + (long) TERM_UNITS * elements.size());
        List<CurvePoint> points = points(elements);
        long computed = points.stream().filter(point -> !point.hasTables()).count();
        meter.accept((COMPUTED_TERM_UNITS - TERM_UNITS) * computed);
        List<Bytes> factors = new ArrayList<>();
        for (Scalar scalar : scalars) {
            factors.add(reversed(scalar.encoding));
        }
        return new Element(CurvePoint.sum(points, factors));
    }

    /**
     * Adds an element to each of several encoded sums. This is the cheapest way to maintain running totals in a contract's
     * state.
     *
     * <p>The sums are not checked for subgroup membership, and so are not exposed as an {@link Element}. An invalid sum stays
     * invalid, and {@link #element} eventually rejects it.
     *
     * @return the new sums, encoded
     * @throws IllegalArgumentException if the lists differ in size, or a sum is not the canonical encoding of a curve point
     */
    public List<Bytes> accumulate(List<Bytes> sums, List<Element> addends) {
        requireSameSize(sums, addends);
        meter.accept(ENCODE_UNITS + (long) (ENCODE_UNITS + ADD_UNITS) * sums.size());
        List<CurvePoint> results = new ArrayList<>();
        for (int i = 0; i < sums.size(); i++) {
            CurvePoint sum = point(sums.get(i))
                    .orElseThrow(() -> new IllegalArgumentException("a sum is no point of the curve"));
            results.add(sum.plus(addends.get(i).point));
        }
        return encodings(results);
    }

    /** Decodes a scalar; empty unless the input is {@value #SIZE} bytes and its value is less than the group order. */
    public Optional<Scalar> scalar(Bytes encoding) {
        meter.accept(SCALAR_UNITS);
        return encoding.size() == SIZE ? canonical(new BigInteger(1, encoding.toArray())) : Optional.empty();
    }

    /** Reduces a number, which may be negative, modulo the group order. */
    public Scalar scalar(long number) {
        meter.accept(SCALAR_UNITS);
        return new Scalar(BigInteger.valueOf(number));
    }

    /**
     * Reduces an unsigned big-endian number modulo the group order. Use it to convert a hash to a scalar.
     *
     * @throws IllegalArgumentException if the input is longer than 64 bytes
     */
    public Scalar reduce(Bytes number) {
        meter.accept(SCALAR_UNITS);
        if (number.size() > 2 * SIZE) {
            throw new IllegalArgumentException("a number to reduce has at most 64 bytes, not " + number.size());
        }
        return new Scalar(new BigInteger(1, number.toArray()));
    }

    /** The decimal digits of a scalar, without leading zeros. */
    public String decimal(Scalar x) {
        meter.accept(SCALAR_UNITS);
        return x.toString();
    }

    /** Parses the exact format produced by {@link #decimal}; returns empty for any other input. */
    public Optional<Scalar> parseDecimal(String digits) {
        meter.accept(SCALAR_UNITS);
        boolean isPlain = !digits.isEmpty()
                && digits.length() <= MAX_DIGITS
                && digits.chars().allMatch(digit -> digit >= '0' && digit <= '9')
                && (digits.length() == 1 || digits.charAt(0) != '0');
        return isPlain ? canonical(new BigInteger(digits)) : Optional.empty();
    }

    /** The sum x + y. */
    public Scalar add(Scalar x, Scalar y) {
        meter.accept(SCALAR_UNITS);
        return new Scalar(x.value.add(y.value));
    }

    /** The difference x − y. */
    public Scalar subtract(Scalar x, Scalar y) {
        meter.accept(SCALAR_UNITS);
        return new Scalar(x.value.subtract(y.value));
    }

    /** The product x·y. */
    public Scalar multiply(Scalar x, Scalar y) {
        meter.accept(SCALAR_UNITS);
        return new Scalar(x.value.multiply(y.value));
    }

    /** The scalar −x. */
    public Scalar negate(Scalar x) {
        meter.accept(SCALAR_UNITS);
        return new Scalar(x.value.negate());
    }

    /**
     * The scalar 1/x.
     *
     * @throws IllegalArgumentException if x is zero
     */
    public Scalar invert(Scalar x) {
        meter.accept(INVERT_UNITS);
        if (x.value.signum() == 0) {
            throw new IllegalArgumentException("zero has no inverse");
        }
        return new Scalar(x.value.modInverse(ORDER));
    }

    private static Optional<Scalar> canonical(BigInteger number) {
        return number.compareTo(ORDER) < 0 ? Optional.of(new Scalar(number)) : Optional.empty();
    }

    private static Optional<CurvePoint> point(Bytes encoding) {
        return encoding.size() == SIZE ? CurvePoint.decode(reversed(encoding)) : Optional.empty();
    }

    private static List<CurvePoint> points(List<Element> elements) {
        return elements.stream().map(element -> element.point).toList();
    }

    private static List<Bytes> encodings(List<CurvePoint> points) {
        return CurvePoint.encode(points).stream().map(Group::reversed).toList();
    }

    private static Bytes reversed(Bytes encoding) {
        byte[] reversed = new byte[SIZE];
        for (int i = 0; i < SIZE; i++) {
            reversed[i] = encoding.get(SIZE - 1 - i);
        }
        return Bytes.wrap(reversed);
    }

    private static void requireSameSize(List<?> first, List<?> second) {
        if (first.size() != second.size()) {
            throw new IllegalArgumentException("the lists have " + first.size() + " and " + second.size() + " entries");
        }
    }
}
