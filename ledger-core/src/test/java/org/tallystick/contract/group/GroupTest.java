package org.tallystick.contract.group;

import static java.math.BigInteger.ONE;
import static java.math.BigInteger.TWO;
import static java.math.BigInteger.ZERO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.tallystick.contract.group.AffinePoint.BASE;
import static org.tallystick.contract.group.AffinePoint.IDENTITY;
import static org.tallystick.contract.group.AffinePoint.ORDER;
import static org.tallystick.contract.group.AffinePoint.P;
import static org.tallystick.contract.group.AffinePoint.bytes;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.group.Group.Element;
import org.tallystick.contract.group.Group.Scalar;
import org.tallystick.model.Bytes;

/** The group agrees with the textbook's arithmetic, and no bytes outside it become an element or a scalar. */
class GroupTest {
    private static final AffinePoint OF_ORDER_EIGHT = AffinePoint.withY(
                    new BigInteger("7a03ac9277fdc74ec6cc392cfa53202a0f67100d760b3cba4fd84d3d706a17c7", 16))
            .orElseThrow();

    private final Group group = Group.unmetered();
    private final Element generator = group.generator();
    private final Random random = new Random(1);

    @Test
    void theEncodingIsThatOfRfc8032InReverse() {
        assertThat(generator).hasToString("66".repeat(31) + "58");
        assertThat(group.identity()).hasToString("00".repeat(31) + "01");
        assertThat(element(IDENTITY).isIdentity()).isTrue();
        assertThat(element(BASE).isIdentity()).isFalse();
    }

    @Test
    void multiplesAgreeWithTheTextbook() {
        AffinePoint point = BASE.times(number());
        for (BigInteger factor : List.of(ZERO, ONE, TWO.pow(64).subtract(ONE), ORDER.subtract(ONE), number())) {
            assertThat(group.encode(group.multiply(element(point), scalar(factor))))
                    .isEqualTo(point.times(factor).encoding());
            assertThat(group.encode(group.multiply(generator, scalar(factor))))
                    .isEqualTo(BASE.times(factor).encoding());
        }
    }

    @Test
    void aMultipleIsTheSameWithTablesAndWithout() {
        BigInteger logarithm = number();
        Element computed = group.multiply(generator, scalar(logarithm));
        Element decoded = group.element(group.encode(computed)).orElseThrow();

        assertThat(decoded).isEqualTo(computed).hasSameHashCodeAs(computed).isNotEqualTo(generator);
        for (BigInteger factor : edges()) {
            Element expected = group.multiply(generator, scalar(logarithm.multiply(factor)));
            assertThat(group.multiply(computed, scalar(factor))).isEqualTo(expected);
            assertThat(group.multiply(decoded, scalar(factor))).isEqualTo(expected);
        }
    }

    @Test
    void aCombinationIsTheSumOfItsTerms() {
        Element a = element(BASE.times(BigInteger.TEN));
        Element b = group.add(a, generator);
        for (BigInteger edge : edges()) {
            Scalar x = scalar(edge);
            Scalar y = scalar(number());
            Element two = group.add(group.multiply(a, x), group.multiply(b, y));

            assertThat(group.combine(a, x, b, y)).isEqualTo(two);
            assertThat(group.combine(a, x, b, y, generator, x)).isEqualTo(group.add(two, group.multiply(generator, x)));
            assertThat(group.combine(a, x, a, group.negate(x)).isIdentity()).isTrue();
        }
        assertThat(group.combine(List.of(), List.of()).isIdentity()).isTrue();
        assertThatIllegalArgumentException().isThrownBy(() -> group.combine(List.of(a), List.of()));
    }

    @Test
    void theDensestScalarsFitIntoALongCombination() {
        for (int step = 1; step <= 9; step++) {
            BigInteger dense = ZERO;
            for (int bit = 0; bit < 252; bit += step) {
                dense = dense.setBit(bit);
            }
            assertThat(group.combine(Collections.nCopies(40, element(BASE)), Collections.nCopies(40, scalar(dense))))
                    .isEqualTo(group.multiply(generator, scalar(dense.multiply(BigInteger.valueOf(40)))));
        }
    }

    @Test
    void sumsAndTheirEncodingsAgreeWithTheTextbook() {
        List<Element> elements = new ArrayList<>();
        List<Bytes> expected = new ArrayList<>();
        Element element = group.identity();
        AffinePoint point = IDENTITY;
        for (int i = 0; i < 50; i++) {
            elements.add(element);
            expected.add(point.encoding());
            Element next = group.add(group.add(element, element), generator);
            assertThat(group.subtract(next, element)).isEqualTo(group.add(element, generator));
            element = next;
            point = point.plus(point).plus(BASE);
        }

        assertThat(group.encode(elements)).isEqualTo(expected);
        assertThat(group.encode(List.of())).isEmpty();
        assertThat(group.subtract(group.identity(), generator)).isNotEqualTo(generator);
    }

    @Test
    void noPointWithAPartOfSmallOrderIsAnElement() {
        assertThat(smallOrders()).doesNotHaveDuplicates().doesNotContain(IDENTITY);
        assertThat(OF_ORDER_EIGHT.times(BigInteger.valueOf(8))).isEqualTo(IDENTITY);
        for (AffinePoint good : List.of(IDENTITY, BASE, BASE.times(number()), BASE.times(number()))) {
            assertThat(group.element(good.encoding())).isPresent();
            for (AffinePoint small : smallOrders()) {
                assertThat(group.element(good.plus(small).encoding())).isEmpty();
            }
        }
    }

    @Test
    @Tag("slow")
    void arbitraryBytesAreAnElementExactlyIfTheTextbookSaysSo() {
        int elements = 0;
        for (int i = 0; i < 40; i++) {
            BigInteger y = new BigInteger(255, random);
            Optional<AffinePoint> point = AffinePoint.withY(y);
            boolean isElement = point.isPresent() && point.get().times(ORDER).equals(IDENTITY);
            elements += isElement ? 1 : 0;

            assertThat(group.element(bytes(y)).isPresent()).isEqualTo(isElement);
            assertThat(group.element(bytes(y.setBit(255))).isPresent()).isEqualTo(isElement);
        }
        assertThat(elements).isPositive();
    }

    @Test
    void noOtherEncodingIsReadOnAnyPath() {
        List<Bytes> others = new ArrayList<>(List.of(
                bytes(ONE.setBit(255)), // x = 0 with a sign
                bytes(P.subtract(ONE).setBit(255)),
                bytes(TWO), // not on the curve
                Bytes.EMPTY,
                BASE.encoding().slice(1, 31),
                Bytes.fromHex("00" + BASE.encoding().toHex())));
        for (BigInteger y = P; !y.testBit(255); y = y.add(ONE)) {
            others.addAll(List.of(bytes(y), bytes(y.setBit(255))));
        }

        for (Bytes other : others) {
            assertThat(group.element(other)).as(other.toHex()).isEmpty();
            assertThatIllegalArgumentException().isThrownBy(() -> group.accumulate(List.of(other), List.of(generator)));
        }
    }

    @Test
    void accumulatingAddsAndNeverHidesAPartOfSmallOrder() {
        assertThat(group.accumulate(List.of(IDENTITY.encoding(), BASE.encoding()), List.of(generator, generator)))
                .containsExactly(BASE.encoding(), BASE.plus(BASE).encoding());
        for (AffinePoint small : smallOrders()) {
            List<Bytes> sums = group.accumulate(List.of(small.encoding()), List.of(generator));
            assertThat(group.element(sums.get(0))).isEmpty();
        }
        assertThatIllegalArgumentException().isThrownBy(() -> group.accumulate(List.of(), List.of(generator)));
    }

    @Test
    void scalarsAreCalculatedModuloTheOrder() {
        for (BigInteger x : edges()) {
            BigInteger y = number();
            assertThat(group.add(scalar(x), scalar(y))).isEqualTo(scalar(x.add(y)));
            assertThat(group.subtract(scalar(x), scalar(y))).isEqualTo(scalar(x.subtract(y)));
            assertThat(group.multiply(scalar(x), scalar(y))).isEqualTo(scalar(x.multiply(y)));
            assertThat(group.negate(scalar(x))).isEqualTo(scalar(x.negate()));
            assertThat(group.multiply(group.invert(scalar(y)), scalar(y))).isEqualTo(group.scalar(1));
            assertThat(scalar(x).toBytes()).isEqualTo(bytes(x));
            assertThat(group.decimal(scalar(x))).isEqualTo(x.toString());
            assertThat(group.parseDecimal(x.toString())).contains(scalar(x));
        }
        assertThat(group.scalar(Long.MIN_VALUE)).isEqualTo(scalar(TWO.pow(63).negate()));
        assertThat(group.reduce(Bytes.fromHex("ff".repeat(64))))
                .isEqualTo(scalar(TWO.pow(512).subtract(ONE)));
        assertThat(group.reduce(Bytes.EMPTY)).isEqualTo(group.scalar(0)).hasSameHashCodeAs(group.scalar(0));
        assertThatIllegalArgumentException().isThrownBy(() -> group.reduce(Bytes.copyOf(new byte[65])));
        assertThatIllegalArgumentException().isThrownBy(() -> group.invert(group.scalar(0)));
    }

    @Test
    void aScalarHasOneEncodingAndOneText() {
        for (BigInteger tooLarge :
                List.of(ORDER, ORDER.add(ONE), TWO.pow(255), TWO.pow(256).subtract(ONE))) {
            assertThat(group.scalar(bytes(tooLarge))).isEmpty();
            assertThat(group.parseDecimal(tooLarge.toString())).isEmpty();
        }
        for (int size : List.of(0, 31, 33)) {
            assertThat(group.scalar(Bytes.copyOf(new byte[size]))).isEmpty();
        }
        for (String text :
                List.of("", "00", "01", "-1", "-0", "+1", " 1", "1 ", "1e3", "1.0", "\u0661", "9".repeat(9999))) {
            assertThat(group.parseDecimal(text)).as(text).isEmpty();
        }
    }

    @Test
    void threadsMayShareAnElement() {
        Element shared = element(BASE.plus(BASE));

        assertThat(IntStream.range(0, 200).parallel().allMatch(factor -> {
                    Element multiple = group.multiply(shared, group.scalar(factor));
                    return group.encode(shared).equals(BASE.plus(BASE).encoding())
                            && multiple.equals(group.multiply(generator, group.scalar(2L * factor)));
                }))
                .isTrue();
    }

    private static List<AffinePoint> smallOrders() {
        return Stream.iterate(OF_ORDER_EIGHT, OF_ORDER_EIGHT::plus).limit(7).toList();
    }

    /** Scalars at which a carry leaves a word or the last digit, and some without a pattern. */
    private List<BigInteger> edges() {
        List<BigInteger> edges = new ArrayList<>(List.of(ZERO, ORDER.subtract(ONE), ORDER.subtract(TWO)));
        for (int bits : List.of(1, 4, 5, 8, 63, 64, 65, 127, 128, 129, 191, 192, 193, 251, 252)) {
            edges.addAll(List.of(TWO.pow(bits), TWO.pow(bits).subtract(ONE), number()));
        }
        return edges;
    }

    private BigInteger number() {
        return new BigInteger(300, random).mod(ORDER);
    }

    private Scalar scalar(BigInteger number) {
        return group.scalar(bytes(number.mod(ORDER))).orElseThrow();
    }

    private Element element(AffinePoint point) {
        return group.element(point.encoding()).orElseThrow();
    }
}
