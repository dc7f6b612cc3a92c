package org.tallystick.model;

import java.math.BigDecimal;
import java.math.RoundingMode;

/**
 * A non-negative integer amount in minor units, such as cents. Arithmetic is overflow-checked.
 *
 * @param units at least 0
 */
public record Amount(long units) implements Comparable<Amount> {
    /** The zero amount. */
    public static final Amount ZERO = new Amount(0);

    /** The maximum amount. As a limit, such as a role's, it means unlimited, and is displayed as "no limit". */
    public static final Amount UNLIMITED = new Amount(Long.MAX_VALUE);

    private static final BigDecimal MAX_UNITS = BigDecimal.valueOf(Long.MAX_VALUE);

    /**
     * Thrown when a result would be below 0 or above 2⁶³ − 1. In a contract, it reverts the call.
     *
     * <p>Retry: no.
     *
     * <p>Remedy: Compare the amounts before the operation.
     */
    public static final class OutOfRangeException extends LedgerException {
        private static final long serialVersionUID = 1L;

        private final long first;
        private final long second;
        private final boolean belowZero;

        private OutOfRangeException(long first, String operation, long second, boolean belowZero) {
            super(first + operation + second + (belowZero ? " is below 0" : " is above " + Long.MAX_VALUE));
            this.first = first;
            this.second = second;
            this.belowZero = belowZero;
        }

        /** The first operand. */
        public Amount first() {
            return of(first);
        }

        /** The second operand; a rate is rounded up to a whole number. */
        public Amount second() {
            return of(second);
        }

        /** Returns true if the result would have been negative, false if too large. */
        public boolean isBelowZero() {
            return belowZero;
        }
    }

    /** Rejects a negative number. */
    public Amount {
        if (units < 0) {
            throw new IllegalArgumentException("an amount is at least 0, not " + units);
        }
    }

    /** Returns an amount of the given units. */
    public static Amount of(long units) {
        return units == 0 ? ZERO : new Amount(units);
    }

    /**
     * Adds an amount.
     *
     * @throws OutOfRangeException if the result exceeds 2⁶³ − 1
     */
    public Amount plus(Amount other) {
        if (units > Long.MAX_VALUE - other.units) {
            throw new OutOfRangeException(units, " + ", other.units, false);
        }
        return of(units + other.units);
    }

    /**
     * Subtracts an amount.
     *
     * @throws OutOfRangeException if the result is negative
     */
    public Amount minus(Amount other) {
        if (units < other.units) {
            throw new OutOfRangeException(units, " - ", other.units, true);
        }
        return of(units - other.units);
    }

    /**
     * Multiplies by an integer.
     *
     * @param times a non-negative factor
     * @throws OutOfRangeException if the result exceeds 2⁶³ − 1
     */
    public Amount times(long times) {
        if (times < 0) {
            throw new IllegalArgumentException("the multiplier must not be negative: " + times);
        }
        if (Math.multiplyHigh(units, times) != 0 || units * times < 0) {
            throw new OutOfRangeException(units, " × ", times, false);
        }
        return of(units * times);
    }

    /**
     * Multiplies by a rate, rounding the exact product once to whole units.
     *
     * @throws OutOfRangeException if the result is below 0 or above 2⁶³ − 1
     * @throws ArithmeticException if rounding is needed and the mode is {@link RoundingMode#UNNECESSARY}
     */
    public Amount times(Decimal rate, RoundingMode rounding) {
        return scaled(rate.toBigDecimal(), BigDecimal.ONE, rounding);
    }

    /**
     * Multiplies by a fraction, such as 17 of 31 days, rounding the exact product once to whole units.
     *
     * @throws OutOfRangeException if the result is below 0 or above 2⁶³ − 1
     * @throws ArithmeticException if the denominator is 0, or rounding is needed and the mode is
     *     {@link RoundingMode#UNNECESSARY}
     */
    public Amount times(long numerator, long denominator, RoundingMode rounding) {
        if (denominator == 0) {
            throw new ArithmeticException("an amount is divided by 0");
        }
        return scaled(BigDecimal.valueOf(numerator), BigDecimal.valueOf(denominator), rounding);
    }

    private Amount scaled(BigDecimal numerator, BigDecimal denominator, RoundingMode rounding) {
        BigDecimal result = BigDecimal.valueOf(units).multiply(numerator).divide(denominator, 0, rounding);
        if (result.signum() < 0) {
            throw new OutOfRangeException(0, " - ", clampToMax(result.negate()), true);
        } else if (result.compareTo(MAX_UNITS) > 0) {
            long factor = clampToMax(numerator.divide(denominator, 0, RoundingMode.CEILING));
            throw new OutOfRangeException(units, " × ", factor, false);
        }
        return of(result.longValueExact());
    }

    private static long clampToMax(BigDecimal whole) {
        return whole.min(MAX_UNITS).longValueExact();
    }

    /** Returns whether this amount is zero. */
    public boolean isZero() {
        return units == 0;
    }

    /** Whether this is {@link #UNLIMITED}. */
    public boolean isUnlimited() {
        return units == Long.MAX_VALUE;
    }

    @Override
    public int compareTo(Amount other) {
        return Long.compare(units, other.units);
    }

    /** The number of units. */
    @Override
    public String toString() {
        return Long.toString(units);
    }
}
