package org.tallystick.contract.fees;

import java.math.BigInteger;
import org.tallystick.model.Economy.FeeTerms;

/**
 * The base price as a function of a backlog in microseconds. The backlog depends only on the units used and the elapsed time,
 * so a leader gains nothing from how it splits the load into blocks, and rounding errors in the price do not accumulate.
 */
final class PriceCurve {
    private static final long MICROS_PER_MS = 1_000;
    private static final long MICROS_PER_SECOND = 1_000_000;

    /** Between two doublings the price rises in this many equal steps. */
    private static final long STEPS = 1_024;

    private PriceCurve() {}

    static long price(FeeTerms terms, long backlog) {
        if (backlog >= maxBacklog(terms)) {
            return terms.maxPrice();
        }
        long doubling = terms.doublingMs() * MICROS_PER_MS;
        long doubled = terms.minPrice() << (backlog / doubling);
        long step = backlog % doubling * STEPS / doubling;
        return Math.min(terms.maxPrice(), doubled + doubled * step / STEPS);
    }

    /** Adds units to the backlog. It is capped at the maximum price, so the price falls soon after any overload. */
    static long add(FeeTerms terms, long backlog, long units) {
        BigInteger sum = BigInteger.valueOf(units)
                .multiply(BigInteger.valueOf(MICROS_PER_SECOND))
                .divide(BigInteger.valueOf(terms.targetUnitsPerSecond()))
                .add(BigInteger.valueOf(backlog));
        return sum.min(BigInteger.valueOf(maxBacklog(terms))).longValueExact();
    }

    /** Returns the backlog after the elapsed time; a negative time counts as zero. */
    static long drain(long backlog, long elapsedMs) {
        return elapsedMs > backlog / MICROS_PER_MS ? 0 : backlog - Math.max(0, elapsedMs) * MICROS_PER_MS;
    }

    private static long maxBacklog(FeeTerms terms) {
        int doublings = Long.SIZE - Long.numberOfLeadingZeros((terms.maxPrice() - 1) / terms.minPrice());
        return doublings * terms.doublingMs() * MICROS_PER_MS;
    }
}
