package org.tallystick.consensus.pow;

import java.math.BigInteger;

/**
 * The aserti3-2d difficulty adjustment in integer arithmetic: the target is the anchor target times two to the power of the
 * chain's lag in half-lives. A cubic polynomial approximates the fractional power to within 0.013 percent. Only the anchor and
 * the parent are used, so there is no window to manipulate.
 */
final class Asert {
    private static final BigInteger C1 = BigInteger.valueOf(195_766_423_245_049L);
    private static final BigInteger C2 = BigInteger.valueOf(971_821_376L);
    private static final BigInteger C3 = BigInteger.valueOf(5_127L);
    private static final BigInteger HALF = BigInteger.ONE.shiftLeft(47);
    private static final int RADIX_BITS = 16;

    private Asert() {}

    /**
     * Computes the target of a parent's child.
     *
     * @param anchor the anchor's target
     * @param elapsed the time from the anchor to the parent, in any unit
     * @param due the scheduled time for that span, in the same unit
     * @param halfLife the lag that doubles the target, in the same unit
     * @param easiest the maximum target
     */
    static BigInteger next(BigInteger anchor, long elapsed, long due, long halfLife, BigInteger easiest) {
        // Division truncates towards zero and the shift rounds towards minus infinity, as in the published rule.
        BigInteger exponent = BigInteger.valueOf(elapsed)
                .subtract(BigInteger.valueOf(due))
                .shiftLeft(RADIX_BITS)
                .divide(BigInteger.valueOf(halfLife));
        BigInteger whole = exponent.shiftRight(RADIX_BITS);
        BigInteger part = exponent.subtract(whole.shiftLeft(RADIX_BITS)); // 0 to 65,535
        BigInteger factor = C1.multiply(part)
                .add(C2.multiply(part.pow(2)))
                .add(C3.multiply(part.pow(3)))
                .add(HALF)
                .shiftRight(48)
                .add(BigInteger.ONE.shiftLeft(RADIX_BITS));
        if (whole.bitLength() > 15) { // far outside the 256-bit range, in either direction
            return whole.signum() > 0 ? easiest : BigInteger.ONE;
        }
        int shift = whole.intValueExact() - RADIX_BITS;
        BigInteger product = anchor.multiply(factor);
        BigInteger target = shift < 0 ? product.shiftRight(-shift) : product.shiftLeft(shift);
        return target.max(BigInteger.ONE).min(easiest);
    }
}
