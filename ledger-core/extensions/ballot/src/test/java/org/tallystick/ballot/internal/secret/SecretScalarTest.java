package org.tallystick.ballot.internal.secret;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SecretScalarTest {
    static final BigInteger ORDER =
            BigInteger.TWO.pow(252).add(new BigInteger("27742317777372353535851937790883648493"));

    /** Numbers at the edges of the order and of the words, and random ones of up to 512 bits. */
    static List<BigInteger> samples() {
        List<BigInteger> samples = new ArrayList<>();
        for (BigInteger edge : List.of(
                BigInteger.ONE, BigInteger.TWO.pow(32), BigInteger.TWO.pow(252), ORDER, BigInteger.TWO.pow(512))) {
            samples.addAll(List.of(edge.subtract(BigInteger.ONE), edge, edge.add(BigInteger.ONE)));
        }
        Random random = new Random(1);
        for (int i = 0; i < 10; i++) {
            samples.add(new BigInteger(512, random));
        }
        return samples;
    }

    static SecretScalar secret(BigInteger number) {
        return SecretScalar.reduce(number.toByteArray());
    }

    private static BigInteger plain(SecretScalar scalar) {
        return new BigInteger(1, scalar.toBytes());
    }

    @Test
    void computesAsBigIntegerDoes() {
        for (BigInteger a : samples()) {
            assertThat(plain(secret(a))).isEqualTo(a.mod(ORDER));
            for (BigInteger b : samples()) {
                assertThat(plain(secret(a).plus(secret(b)))).isEqualTo(a.add(b).mod(ORDER));
                assertThat(plain(secret(a).minus(secret(b))))
                        .isEqualTo(a.subtract(b).mod(ORDER));
                assertThat(plain(secret(a).times(secret(b))))
                        .isEqualTo(a.multiply(b).mod(ORDER));
            }
        }
    }

    @Test
    void writesDecimalsOfOneLengthAndReadsAnyLength() {
        for (BigInteger number : samples()) {
            String decimal = secret(number).toDecimal();

            assertThat(decimal).hasSize(ORDER.toString().length());
            assertThat(new BigInteger(decimal)).isEqualTo(number.mod(ORDER));
            assertThat(plain(SecretScalar.parse(decimal))).isEqualTo(number.mod(ORDER));
            assertThat(plain(SecretScalar.parse(number.toString()))).isEqualTo(number.mod(ORDER));
        }
    }

    @Test
    void takesAndComparesSmallNumbersOfBothSigns() {
        List<Integer> numbers = List.of(Integer.MIN_VALUE, -99, -1, 0, 1, 100, Integer.MAX_VALUE);
        for (int left : numbers) {
            assertThat(plain(SecretScalar.of(left)))
                    .isEqualTo(BigInteger.valueOf(left).mod(ORDER));
            for (int right : numbers) {
                assertThat(plain(SecretScalar.of(7).ifEqual(left, right))).isEqualTo(left == right ? 7 : 0);
            }
        }
    }

    @Test
    void doesNotPrintItself() {
        assertThat(SecretScalar.of(12345).toString()).doesNotContainPattern("[0-9]");
    }
}
