package org.tallystick.internal.limiter;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.Temporal;

/** Substitutes for members of {@link Duration} that give the JDK's results in constant time. */
public final class Durations {
    private static final BigInteger NANOS_PER_SECOND = BigInteger.valueOf(1_000_000_000);

    private Durations() {}

    /** For {@link Duration#between}. Beyond 292 years, Java 17 throws and catches an exception, with its stack trace. */
    @SuppressWarnings("JavaInstantGetSecondsGetNano") // both parts are used
    public static Duration between(Temporal start, Temporal end) {
        if (start instanceof Instant from && end instanceof Instant to) {
            return Duration.ofSeconds(
                    to.getEpochSecond() - from.getEpochSecond(), (long) to.getNano() - from.getNano());
        }
        return Duration.between(start, end); // throws, since no other allowed type has seconds
    }

    /** For {@link Duration#dividedBy(Duration)}. The JDK strips the quotient's zeros with one division each. */
    public static long dividedBy(Duration dividend, Duration divisor) {
        return nanos(dividend).divide(nanos(divisor)).longValueExact();
    }

    private static BigInteger nanos(Duration duration) {
        return BigInteger.valueOf(duration.toSeconds())
                .multiply(NANOS_PER_SECOND)
                .add(BigInteger.valueOf(duration.toNanosPart()));
    }
}
