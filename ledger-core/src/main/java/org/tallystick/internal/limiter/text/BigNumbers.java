package org.tallystick.internal.limiter.text;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import org.tallystick.internal.limiter.ExecutionLimiter;

/**
 * Substitutes for the members of {@link BigDecimal} and {@link BigInteger} whose work the digits of their operands do not bound,
 * or whose results differ between JDKs.
 */
public final class BigNumbers {
    /** Keeps every scale on the way within an {@code int}. */
    private static final int MAX_ROUNDED_EXPONENT = 1_000_000;

    /** Even a division of short numbers costs as much as one of so many digits. */
    private static final long MIN_DIVISION_DIGITS = 16;

    private BigNumbers() {}

    /** JDKs treat an exponent near the range of an {@code int} differently, so a large one never reaches them. */
    public static BigDecimal newBigDecimal(String text) {
        String ascii = digits(text, 10);
        int mark = ascii.replace('E', 'e').indexOf('e');
        if (mark >= 0) {
            BigDecimal significand = new BigDecimal(ascii.substring(0, mark));
            BigInteger exponent = new BigInteger(ascii.substring(mark + 1));
            if (exponent.bitLength() > Short.SIZE) {
                throw ExecutionLimiter.current().tooManyDigits();
            }
            return bounded(significand.scaleByPowerOfTen(exponent.intValue()));
        }
        return bounded(new BigDecimal(ascii));
    }

    public static BigDecimal newBigDecimal(BigInteger whole) {
        return newBigDecimal(whole, 0);
    }

    /** The price includes counting the digits, which every later use needs. */
    public static BigDecimal newBigDecimal(BigInteger unscaled, int scale) {
        ExecutionLimiter limiter = ExecutionLimiter.current();
        limiter.arithmetic(limiter.digits(unscaled));
        return bounded(new BigDecimal(unscaled, scale));
    }

    public static BigDecimal newBigDecimal(String text, MathContext context) {
        BigDecimal exact = newBigDecimal(text);
        ExecutionLimiter limiter = ExecutionLimiter.current();
        limiter.arithmetic(limiter.digits(exact));
        return bounded(exact.round(context));
    }

    public static BigInteger newBigInteger(String text) {
        return newBigInteger(text, 10);
    }

    public static BigInteger newBigInteger(String text, int radix) {
        return bounded(new BigInteger(digits(text, radix), radix));
    }

    public static BigInteger newBigInteger(byte[] bytes) {
        Metering.allocate(bytes.length);
        return bounded(new BigInteger(bytes));
    }

    public static BigInteger newBigInteger(int signum, byte[] magnitude) {
        Metering.allocate(magnitude.length);
        return bounded(new BigInteger(signum, magnitude));
    }

    private static String digits(String text, int radix) {
        ExecutionLimiter.current().arithmetic(text.length());
        return NumberParsers.ascii(text, radix);
    }

    public static BigDecimal divide(BigDecimal dividend, BigDecimal divisor) {
        return dividend.divide(charged(divisor));
    }

    public static BigDecimal divide(BigDecimal dividend, BigDecimal divisor, MathContext context) {
        return dividend.divide(charged(divisor), context);
    }

    public static BigDecimal remainder(BigDecimal dividend, BigDecimal divisor) {
        return dividend.remainder(charged(divisor));
    }

    public static BigDecimal remainder(BigDecimal dividend, BigDecimal divisor, MathContext context) {
        return dividend.remainder(charged(divisor), context);
    }

    public static BigDecimal divideToIntegralValue(BigDecimal dividend, BigDecimal divisor) {
        return dividend.divideToIntegralValue(charged(divisor));
    }

    public static BigDecimal[] divideAndRemainder(BigDecimal dividend, BigDecimal divisor) {
        return dividend.divideAndRemainder(charged(divisor));
    }

    /** An exact division computes several digits for each digit of the divisor, and then strips zeros one by one. */
    private static BigDecimal charged(BigDecimal divisor) {
        long digits = divisor.precision() + MIN_DIVISION_DIGITS;
        Metering.steps(2 * digits * digits);
        return divisor;
    }

    /** For {@link Number#intValue}, through which the charge of {@link BigDecimal#intValue} would be missed. */
    public static int intValue(Number number) {
        chargeConversion(number);
        return number.intValue();
    }

    /** For {@link Number#longValue}. */
    public static long longValue(Number number) {
        chargeConversion(number);
        return number.longValue();
    }

    private static void chargeConversion(Number number) {
        if (number instanceof BigDecimal) {
            ExecutionLimiter limiter = ExecutionLimiter.current();
            limiter.arithmetic(limiter.digits(number));
        }
    }

    public static BigDecimal movePointLeft(BigDecimal number, int places) {
        return withoutNegativeScale(number.movePointLeft(places));
    }

    public static BigDecimal movePointRight(BigDecimal number, int places) {
        return withoutNegativeScale(number.movePointRight(places));
    }

    /** Java specifies this for a moved point, but Java 17 omits it for a move by 0 places. */
    private static BigDecimal withoutNegativeScale(BigDecimal number) {
        return number.scale() < 0 ? number.setScale(0) : number;
    }

    /** Takes a division for each step of Newton's method. */
    public static BigInteger sqrt(BigInteger number) {
        ExecutionLimiter limiter = ExecutionLimiter.current();
        limiter.arithmetic(3 * limiter.digits(number));
        return number.sqrt();
    }

    public static BigInteger pow(BigInteger base, int exponent) {
        chargePower(base.bitLength() * 3L / 10 + 1, exponent);
        return bounded(base.pow(exponent));
    }

    public static BigDecimal pow(BigDecimal base, int exponent) {
        chargePower(base.precision(), exponent);
        return bounded(base.pow(exponent));
    }

    private static void chargePower(long digits, int exponent) {
        ExecutionLimiter.current().arithmetic(digits * Math.max(exponent, 1));
    }

    /** Takes two rounded multiplications for each bit of the exponent. */
    public static BigDecimal pow(BigDecimal base, int exponent, MathContext context) {
        if (context.getPrecision() == 0) {
            return pow(base, exponent);
        }
        ExecutionLimiter limiter = ExecutionLimiter.current();
        if (Math.abs((long) exponent) > MAX_ROUNDED_EXPONENT) {
            throw limiter.tooManyDigits();
        }
        for (int rest = exponent; rest != 0; rest /= 2) {
            limiter.arithmetic(limiter.digits(base) + 3 * limiter.digits(context));
        }
        return bounded(base.pow(exponent, context));
    }

    public static BigInteger modPow(BigInteger base, BigInteger exponent, BigInteger modulus) {
        ExecutionLimiter limiter = ExecutionLimiter.current();
        limiter.arithmetic(limiter.digits(base) + limiter.digits(modulus));
        if (exponent.signum() < 0) {
            limiter.arithmetic(2 * limiter.digits(modulus)); // the inverse
        }
        long words = modulus.bitLength() / Integer.SIZE + 8L;
        Metering.steps(words * words * exponent.bitLength());
        return base.modPow(exponent, modulus);
    }

    private static <T> T bounded(T number) {
        ExecutionLimiter.current().computed(number);
        return number;
    }
}
