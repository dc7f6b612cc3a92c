package org.tallystick.internal.limiter.text;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Substitutes for the parsers of {@code java.time}, with a fixed grammar. There is one class for each type. */
public final class DateParsers {
    private static final int STEPS_PER_PARSE = 300;

    /** A year with more than four digits has a sign. Every part of these patterns is bounded. */
    private static final String MONTH = "([0-9]{4}|\\+[0-9]{5,10}|-(?!0{4,10}-)[0-9]{4,10})-([0-9]{2})";

    private static final Pattern YEAR_MONTH = Pattern.compile(MONTH);
    private static final Pattern DATE = Pattern.compile(MONTH + "-([0-9]{2})");
    private static final Pattern INSTANT = Pattern.compile(DATE.pattern()
            + "[Tt]([0-9]{2}):([0-9]{2}):([0-9]{2})(?:\\.([0-9]{0,9}))?(?:[Zz]|([-+][0-9]{2}:[0-9]{2}(?::[0-9]{2})?))");

    private DateParsers() {}

    static <T> T parse(CharSequence text, Pattern grammar, Function<Matcher, T> value) {
        Metering.steps(STEPS_PER_PARSE);
        Matcher parts = grammar.matcher(text);
        DateTimeException cause = null;
        try {
            if (parts.matches()) {
                return value.apply(parts);
            }
        } catch (DateTimeException e) {
            cause = e;
        }
        Metering.allocate(text.length());
        throw new DateTimeParseException("the text is not a valid date or time", text, 0, cause);
    }

    /** A number beyond an {@code int} is beyond the range of every field. */
    private static int number(Matcher parts, int group) {
        return (int) Math.max(Integer.MIN_VALUE, Math.min(Long.parseLong(parts.group(group)), Integer.MAX_VALUE));
    }

    private static LocalDate date(Matcher parts) {
        return LocalDate.of(number(parts, 1), number(parts, 2), number(parts, 3));
    }

    /** For {@link LocalDate}. */
    public static final class OfLocalDate {
        private OfLocalDate() {}

        public static LocalDate parse(CharSequence text) {
            return DateParsers.parse(text, DATE, DateParsers::date);
        }
    }

    /** For {@link YearMonth}. */
    public static final class OfYearMonth {
        private OfYearMonth() {}

        public static YearMonth parse(CharSequence text) {
            return DateParsers.parse(text, YEAR_MONTH, parts -> YearMonth.of(number(parts, 1), number(parts, 2)));
        }
    }

    /** For {@link Instant}. */
    public static final class OfInstant {
        /** The calendar repeats after this many years. An instant has a larger range than a date. */
        private static final int CYCLE_YEARS = 400;

        private static final long CYCLE_SECONDS = Duration.ofDays(146_097).toSeconds();

        private OfInstant() {}

        public static Instant parse(CharSequence text) {
            return DateParsers.parse(text, INSTANT, OfInstant::instant);
        }

        private static Instant instant(Matcher parts) {
            int year = number(parts, 1);
            LocalDate date = LocalDate.of(year % CYCLE_YEARS, number(parts, 2), number(parts, 3));
            int hour = number(parts, 4);
            int minute = number(parts, 5);
            int second = number(parts, 6);
            String fraction = parts.group(7) == null ? "" : parts.group(7);
            int nanos = Integer.parseInt(fraction + "0".repeat(9 - fraction.length()));
            if (hour == 24 && minute + second + nanos == 0) {
                date = date.plusDays(1);
                hour = 0;
            } else if (hour == 23 && minute == 59 && second == 60) { // a leap second
                second = 59;
            }
            ZoneOffset offset = parts.group(8) == null ? ZoneOffset.UTC : ZoneOffset.of(parts.group(8));
            long seconds = date.toEpochSecond(LocalTime.of(hour, minute, second), offset);
            return Instant.ofEpochSecond(seconds + year / CYCLE_YEARS * CYCLE_SECONDS, nanos);
        }
    }

    /** For {@link Duration}, whose grammar its documentation fixes. */
    public static final class OfDuration {
        private OfDuration() {}

        public static Duration parse(CharSequence text) {
            Metering.steps(STEPS_PER_PARSE + 16L * text.length());
            return Duration.parse(text);
        }
    }

    /** For {@link Period}, whose grammar its documentation fixes. */
    public static final class OfPeriod {
        private OfPeriod() {}

        public static Period parse(CharSequence text) {
            Metering.steps(STEPS_PER_PARSE + 16L * text.length());
            return Period.parse(text);
        }
    }
}
