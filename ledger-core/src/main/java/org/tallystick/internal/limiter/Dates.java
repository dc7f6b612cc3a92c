package org.tallystick.internal.limiter;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.Year;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;
import java.time.temporal.TemporalUnit;
import java.util.stream.Stream;

/**
 * Substitutes for the members of {@code java.time} whose result differs between JDKs, or whose work has no fixed price. Requires an
 * active limiter.
 */
public final class Dates {
    private static final int NANOS_PER_SECOND = 1_000_000_000;
    private static final int STEPS_PER_DATE = 24;
    private static final int BYTES_PER_DATE = 32;

    private Dates() {}

    /** For {@link Temporal#until}. Counts whole units, as specified; Java 17 rounds each instant to milliseconds first. */
    public static long until(Temporal start, Temporal end, TemporalUnit unit) {
        ExecutionLimiter limiter = ExecutionLimiter.current();
        if (start instanceof Instant from && (unit == ChronoUnit.MILLIS || unit == ChronoUnit.MICROS)) {
            limiter.compute(0);
            return dividedBy(between(from, Instant.from(end)), unit.getDuration());
        } else if (hasOffset(start) || hasOffset(end) || !(unit instanceof ChronoUnit)) {
            limiter.compute(0);
            if (hasOffset(end) && Math.abs(end.get(ChronoField.YEAR)) == Year.MAX_VALUE) {
                limiter.discardedException(); // the JDK tries to move the end to the start's offset
            }
        }
        return start.until(end, unit);
    }

    private static boolean hasOffset(Temporal time) {
        return time instanceof OffsetDateTime || time instanceof ZonedDateTime;
    }

    /** For {@link TemporalUnit#between}. */
    public static long between(TemporalUnit unit, Temporal start, Temporal end) {
        return until(start, end, unit);
    }

    /** For {@link ChronoUnit#between}. */
    public static long between(ChronoUnit unit, Temporal start, Temporal end) {
        return until(start, end, unit);
    }

    /** For {@link Duration#between}. Beyond 292 years, Java 17 throws and catches an exception, with its stack trace. */
    @SuppressWarnings("JavaInstantGetSecondsGetNano") // both parts are used
    public static Duration between(Temporal start, Temporal end) {
        if (start instanceof Instant from && end instanceof Instant to) {
            return Duration.ofSeconds(
                    to.getEpochSecond() - from.getEpochSecond(), (long) to.getNano() - from.getNano());
        }
        ExecutionLimiter.current().compute(0);
        long seconds = until(start, end, ChronoUnit.SECONDS);
        if (seconds == 0) {
            return Duration.ofNanos(until(start, end, ChronoUnit.NANOS));
        }
        long sign = Long.signum(seconds);
        long nanos = end.getLong(ChronoField.NANO_OF_SECOND) - start.getLong(ChronoField.NANO_OF_SECOND);
        return Duration.ofSeconds(seconds, sign * Math.floorMod(sign * nanos, NANOS_PER_SECOND));
    }

    /** For {@link Duration#dividedBy(Duration)}. The JDK strips the quotient's zeros with one division each. */
    public static long dividedBy(Duration dividend, Duration divisor) {
        return nanos(dividend).divide(nanos(divisor)).longValueExact();
    }

    private static BigInteger nanos(Duration duration) {
        return BigInteger.valueOf(duration.toSeconds())
                .multiply(BigInteger.valueOf(NANOS_PER_SECOND))
                .add(BigInteger.valueOf(duration.toNanosPart()));
    }

    /** For {@link LocalDate#datesUntil(LocalDate)}. */
    public static Stream<LocalDate> datesUntil(LocalDate start, LocalDate end) {
        return start.datesUntil(end).filter(Dates::charge);
    }

    /** For {@link LocalDate#datesUntil(LocalDate, Period)}. */
    public static Stream<LocalDate> datesUntil(LocalDate start, LocalDate end, Period step) {
        return start.datesUntil(end, step).filter(Dates::charge);
    }

    /** As a filter, this also hides the stream's size, for which {@code toList} would allocate an array in advance. */
    private static boolean charge(LocalDate unused) {
        ExecutionLimiter limiter = ExecutionLimiter.current();
        limiter.step(STEPS_PER_DATE);
        limiter.allocate(BYTES_PER_DATE);
        return true;
    }
}
