package org.tallystick.model;

import static java.math.RoundingMode.DOWN;
import static java.math.RoundingMode.HALF_EVEN;
import static java.math.RoundingMode.HALF_UP;
import static java.math.RoundingMode.UNNECESSARY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.math.RoundingMode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Decimals, and amounts that are multiplied by them. */
class DecimalTest {
    private static final Decimal MAX = Decimal.parse("99999999999999999999.999999999999999999");
    private static final Decimal SMALLEST = Decimal.of(1, 18);

    @Test
    void equalNumbersAreOneValue() {
        assertThat(Decimal.of(150, 2))
                .isEqualTo(Decimal.of(new BigDecimal("1.50000000000000000000000")))
                .hasSameHashCodeAs(Decimal.parse("1.5"))
                .hasToString("1.5");
        assertThat(Decimal.of(100).toBigDecimal()).isEqualTo(new BigDecimal("100"));
        assertThat(Decimal.parse("0.250").places()).isEqualTo(2);
    }

    @Test
    void arithmeticIsExactOrRoundsAsTold() {
        assertThat(Decimal.parse("0.1").plus(Decimal.parse("0.2"))).hasToString("0.3");
        assertThat(Decimal.ONE.minus(Decimal.parse("1.25")).times(3).negated()).hasToString("0.75");
        assertThat(Decimal.parse("0.5").times(Decimal.parse("0.25"), 2, HALF_EVEN))
                .hasToString("0.12");
        assertThat(Decimal.of(2).dividedBy(Decimal.of(3), 4, HALF_UP)).hasToString("0.6667");
        assertThat(Decimal.parse("-2.55").rounded(1, DOWN)).hasToString("-2.5");
        assertThat(Decimal.parse("2.5").toLong(HALF_UP)).isEqualTo(3);
    }

    @Test
    void aResultOutOfRangeThrows() {
        assertThatThrownBy(() -> MAX.plus(SMALLEST)).isInstanceOf(ArithmeticException.class);
        assertThatThrownBy(() -> MAX.negated().minus(SMALLEST)).isInstanceOf(ArithmeticException.class);
        assertThatThrownBy(() -> MAX.rounded(0, HALF_UP)).isInstanceOf(ArithmeticException.class);
        assertThatThrownBy(() -> MAX.toLong(DOWN)).isInstanceOf(ArithmeticException.class);
        assertThatThrownBy(() -> MAX.dividedBy(Decimal.ZERO, 0, DOWN)).hasMessageContaining("divided by 0");
        assertThatIllegalArgumentException().isThrownBy(() -> MAX.rounded(Integer.MAX_VALUE, DOWN));
        assertThatIllegalArgumentException().isThrownBy(() -> Decimal.of(1, -1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1e999999999", "1e-999999999", "1e20", "1e-19"})
    @Timeout(10)
    void anExponentCausesNoWork(BigDecimal number) {
        assertThatThrownBy(() -> Decimal.of(number)).hasMessageContaining("a decimal has at most");
    }

    @ParameterizedTest
    @CsvSource({
        "250, 0.21, HALF_UP, 53",
        "250, 0.21, HALF_EVEN, 52",
        "1, 0.000000000000000001, UP, 1",
        "1, -0.4, HALF_UP, 0",
        "9223372036854775807, 1, UNNECESSARY, 9223372036854775807",
        "9223372036854775807, 0.999999999999999999, DOWN, 9223372036854775797"
    })
    void anAmountTimesARateIsRoundedOnce(long units, String rate, RoundingMode rounding, long expected) {
        assertThat(Amount.of(units).times(Decimal.parse(rate), rounding)).isEqualTo(Amount.of(expected));
    }

    @Test
    void anAmountTimesAFractionDoesNotOverflowOnTheWay() {
        assertThat(Amount.of(3_000).times(1, 3, UNNECESSARY)).isEqualTo(Amount.of(1_000));
        assertThat(Amount.of(Long.MAX_VALUE).times(31, 31, DOWN)).isEqualTo(Amount.of(Long.MAX_VALUE));
        assertThatThrownBy(() -> Amount.of(1).times(1, 0, DOWN)).hasMessageContaining("divided by 0");
    }

    @Test
    void aProductOutOfRangeIsAnErrorOfAmounts() {
        assertThatExceptionOfType(Amount.OutOfRangeException.class)
                .isThrownBy(() -> Amount.of(Long.MAX_VALUE).times(Decimal.ONE.plus(SMALLEST), DOWN))
                .matches(e -> !e.isBelowZero() && e.second().units() == 2);
        assertThatExceptionOfType(Amount.OutOfRangeException.class)
                .isThrownBy(() -> Amount.of(2).times(MAX, DOWN))
                .matches(e -> !e.isBelowZero());
        assertThatExceptionOfType(Amount.OutOfRangeException.class)
                .isThrownBy(() -> Amount.of(100).times(Decimal.parse("-0.5"), DOWN))
                .matches(e -> e.isBelowZero() && e.second().units() == 50);
    }
}
