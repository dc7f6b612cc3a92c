package org.tallystick.model;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.regex.Pattern;

/**
 * An exact decimal number, such as a rate or weight, with at most 20 integer and 18 fractional digits.
 *
 * <p>Unlike {@link BigDecimal}, it has no scale: 1.5 and 1.50 are the same value, with the same encoding and string form. Every
 * operation has a bounded cost, and rounding is always explicit. A result with more than 20 integer digits throws
 * {@link ArithmeticException}, which fails the contract call. Immutable.
 */
public final class Decimal implements Comparable<Decimal> {
    /** The maximum number of digits after the decimal point. */
    public static final int MAX_PLACES = 18;

    /** The maximum number of digits before the decimal point; every {@code long} fits. */
    public static final int MAX_WHOLE_DIGITS = 20;

    /** The number 0. */
    public static final Decimal ZERO = of(0);

    /** The number 1. */
    public static final Decimal ONE = of(1);

    private static final BigInteger UNITS_PER_ONE = BigInteger.TEN.pow(MAX_PLACES);
    private static final Pattern TEXT = Pattern.compile("-?[0-9]{1,20}(\\.[0-9]{1,18})?");

    /** Always has the scale {@link #MAX_PLACES}. */
    private final BigDecimal value;

    private Decimal(BigDecimal value) {
        this.value = value.setScale(MAX_PLACES, RoundingMode.UNNECESSARY);
    }

    /** A whole number. */
    public static Decimal of(long whole) {
        return new Decimal(BigDecimal.valueOf(whole));
    }

    /**
     * A number from its digits: {@code of(21, 2)} is 0.21.
     *
     * @param places the number of decimal places, from 0 to 18
     */
    public static Decimal of(long digits, int places) {
        return new Decimal(BigDecimal.valueOf(digits, requirePlaces(places)));
    }

    /**
     * Converts from {@code BigDecimal}. For host applications; contracts cannot use that type.
     *
     * @throws ArithmeticException if the number has more than 20 integer digits or needs more than 18 decimal places
     */
    public static Decimal of(BigDecimal number) {
        if (number.signum() == 0) {
            return ZERO;
        }
        // Check before rescaling, which would be very slow for 1e999999999 or 1e-999999999.
        long wholeDigits = (long) number.precision() - number.scale();
        if (wholeDigits > MAX_WHOLE_DIGITS) {
            throw new ArithmeticException("a decimal has at most 20 digits before the point, not " + wholeDigits);
        } else if (number.scale() > MAX_PLACES && number.stripTrailingZeros().scale() > MAX_PLACES) {
            throw new ArithmeticException("a decimal has at most 18 digits after the point; round it first");
        }
        return new Decimal(new BigDecimal(number.unscaledValue(), number.scale())); // the argument may be a subclass
    }

    /**
     * Parses a string such as {@code 0.21} or {@code -3}, with no exponent or grouping separators.
     *
     * @throws NumberFormatException for any other format
     */
    public static Decimal parse(String text) {
        if (!TEXT.matcher(text).matches()) {
            throw new NumberFormatException(
                    "expected a decimal such as -12.5, with at most 20 digits before the point and 18 after it");
        }
        return new Decimal(new BigDecimal(text));
    }

    /** The exact sum. */
    public Decimal plus(Decimal other) {
        return of(value.add(other.value));
    }

    /** The exact difference. */
    public Decimal minus(Decimal other) {
        return of(value.subtract(other.value));
    }

    /** Multiplies by an integer, exactly. */
    public Decimal times(long factor) {
        return of(value.multiply(BigDecimal.valueOf(factor)));
    }

    /**
     * Multiplies, rounding once.
     *
     * @param places the number of decimal places, 0 to 18
     */
    public Decimal times(Decimal factor, int places, RoundingMode rounding) {
        return of(value.multiply(factor.value).setScale(requirePlaces(places), rounding));
    }

    /**
     * Divides, rounding once.
     *
     * @param places the number of decimal places, 0 to 18
     * @throws ArithmeticException if the divisor is 0
     */
    public Decimal dividedBy(Decimal divisor, int places, RoundingMode rounding) {
        if (divisor.signum() == 0) {
            throw new ArithmeticException(this + " is divided by 0");
        }
        return of(value.divide(divisor.value, requirePlaces(places), rounding));
    }

    /**
     * Rounds to the given precision.
     *
     * @param places the number of decimal places, 0 to 18
     */
    public Decimal rounded(int places, RoundingMode rounding) {
        return of(value.setScale(requirePlaces(places), rounding));
    }

    /** Returns the negated number. */
    public Decimal negated() {
        return new Decimal(value.negate());
    }

    /** Returns −1, 0 or 1 if this number is negative, zero or positive. */
    public int signum() {
        return value.signum();
    }

    /** Returns the number of decimal places needed: 2 for 0.25, 0 for 100. */
    public int places() {
        return toBigDecimal().scale();
    }

    /**
     * Rounds to an integer.
     *
     * @throws ArithmeticException if the result does not fit in a {@code long}
     */
    public long toLong(RoundingMode rounding) {
        return value.setScale(0, rounding).longValueExact();
    }

    /** Converts to a {@code BigDecimal} with scale {@link #places}. For host applications; contracts cannot use that type. */
    public BigDecimal toBigDecimal() {
        // stripTrailingZeros would divide a large number once for each zero
        long fraction = value.unscaledValue().remainder(UNITS_PER_ONE).longValue();
        int places = MAX_PLACES;
        while (places > 0 && fraction % 10 == 0) {
            fraction /= 10;
            places--;
        }
        return value.setScale(places, RoundingMode.UNNECESSARY);
    }

    private static int requirePlaces(int places) {
        if (places < 0 || places > MAX_PLACES) {
            throw new IllegalArgumentException("a decimal has 0 to 18 digits after the point, not " + places);
        }
        return places;
    }

    @Override
    public int compareTo(Decimal other) {
        return value.compareTo(other.value);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Decimal decimal && compareTo(decimal) == 0;
    }

    /** Returns the hash code of the text, which is the same on every JDK. */
    @Override
    public int hashCode() {
        return toString().hashCode();
    }

    /** Returns the shortest representation accepted by {@link #parse}. */
    @Override
    public String toString() {
        return toBigDecimal().toPlainString();
    }
}
