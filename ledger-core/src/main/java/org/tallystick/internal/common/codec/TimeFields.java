package org.tallystick.internal.common.codec;

import java.time.Duration;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.regex.Pattern;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.MalformedException;

/**
 * Range checks and numeric and text conversions for dates, months and durations. The {@code what} parameter names the value in
 * error messages. Out-of-range values throw {@link IllegalArgumentException}, as does malformed text unless the JDK throws
 * {@link java.time.DateTimeException}.
 */
public final class TimeFields {
    /** Regular expression for months. */
    public static final String MONTH = "[0-9]{4}-(0[1-9]|1[0-2])";

    /** Regular expression for durations: ISO 8601 without years, months or weeks, and with only a leading sign. */
    public static final String DURATION = "-?P([0-9]+D)?(T([0-9]+H)?([0-9]+M)?([0-9]+([.][0-9]{1,3})?S)?)?";

    private static final Pattern DURATION_TEXT = Pattern.compile(DURATION);
    private static final int MIN_YEAR = 1;
    private static final int MAX_YEAR = 9_999;
    private static final int NANOS_PER_MILLI = 1_000_000;
    private static final YearMonth EPOCH_MONTH = YearMonth.from(LocalDate.EPOCH);

    private TimeFields() {}

    /** Days since 1970-01-01. */
    public static int days(LocalDate date, String what) {
        requireYear(date.getYear(), what);
        return (int) date.toEpochDay();
    }

    /** Months since 1970-01. */
    public static int months(YearMonth month, String what) {
        requireYear(month.getYear(), what);
        return (int) EPOCH_MONTH.until(month, ChronoUnit.MONTHS);
    }

    /** Converts a duration to milliseconds, rejecting fractions. */
    public static long millis(Duration duration, String what) {
        if (duration.toNanosPart() % NANOS_PER_MILLI != 0) {
            throw new IllegalArgumentException(
                    what + " has a part of a millisecond: " + duration + "; use truncatedTo(ChronoUnit.MILLIS)");
        }
        try {
            return duration.toMillis();
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException(what + " has more milliseconds than fit a long: " + duration, e);
        }
    }

    public static LocalDate readDate(CanonicalReader in, String what) throws MalformedException {
        LocalDate date = LocalDate.ofEpochDay(in.i32(what));
        if (!isInRange(date.getYear())) {
            throw new MalformedException(outOfRange(date.getYear(), what));
        }
        return date;
    }

    public static YearMonth readMonth(CanonicalReader in, String what) throws MalformedException {
        YearMonth month = EPOCH_MONTH.plusMonths(in.i32(what));
        if (!isInRange(month.getYear())) {
            throw new MalformedException(outOfRange(month.getYear(), what));
        }
        return month;
    }

    /** Parses a date such as {@code 2026-01-31}. */
    public static LocalDate parseDate(String text) {
        LocalDate date = LocalDate.parse(text);
        requireYear(date.getYear(), "the date");
        requireCanonicalText(date.toString(), text);
        return date;
    }

    /** Parses a month such as {@code 2026-01}. */
    public static YearMonth parseMonth(String text) {
        YearMonth month = YearMonth.parse(text);
        requireYear(month.getYear(), "the month");
        requireCanonicalText(month.toString(), text);
        return month;
    }

    /** The JDK also accepts a year such as +02026, which other clients reject. */
    private static void requireCanonicalText(String usual, String text) {
        if (!usual.equals(text)) {
            throw new IllegalArgumentException("expected a year of four digits, as in " + usual);
        }
    }

    /** Parses a duration such as {@code P30D} or {@code -PT1H30M}. */
    public static Duration parseDuration(String text) {
        if (!DURATION_TEXT.matcher(text).matches()) {
            throw new IllegalArgumentException("expected a duration such as PT1H30M or P14D, in whole milliseconds");
        }
        Duration duration = Duration.parse(text);
        millis(duration, "the duration");
        return duration;
    }

    /** Formats a duration in hours, minutes and seconds. Unlike the JDK, uses a single leading sign for negative values. */
    public static String text(Duration duration) {
        return duration.isNegative() ? "-" + duration.negated() : duration.toString();
    }

    private static void requireYear(int year, String what) {
        if (!isInRange(year)) {
            throw new IllegalArgumentException(outOfRange(year, what));
        }
    }

    private static boolean isInRange(int year) {
        return year >= MIN_YEAR && year <= MAX_YEAR;
    }

    private static String outOfRange(int year, String what) {
        return what + " is in the year " + year + "; possible are the years " + MIN_YEAR + " to " + MAX_YEAR;
    }
}
