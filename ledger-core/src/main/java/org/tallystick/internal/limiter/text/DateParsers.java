package org.tallystick.internal.limiter.text;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Substitutes for the parsers of {@code java.time}, with a fixed grammar. There is one class for each type. */
public final class DateParsers {
    private static final int STEPS_PER_PARSE = 300;
    private static final long STEPS_PER_CHARACTER = 16;

    /** A year with more than four digits has a sign. Every part of these patterns is bounded. */
    private static final String MONTH = "([0-9]{4}|\\+[0-9]{5,10}|-(?!0{4,10}-)[0-9]{4,10})-([0-9]{2})";

    private static final Pattern YEAR_MONTH = Pattern.compile(MONTH);
    private static final Pattern DATE = Pattern.compile(MONTH + "-([0-9]{2})");
    private static final Pattern YEAR = Pattern.compile("[-+]?[0-9]{1,9}");
    private static final Pattern MONTH_DAY = Pattern.compile("--([0-9]{2})-([0-9]{2})");

    private static final String HOUR_MINUTE = "(?<hour>[0-9]{2}):(?<minute>[0-9]{2})";
    private static final String SECOND = ":(?<second>[0-9]{2})(?:\\.(?<fraction>[0-9]{0,9}))?";
    private static final String OFFSET = "(?:[Zz]|(?<offset>[-+][0-9]{2}:[0-9]{2}(?::[0-9]{2})?))";

    /** Only an {@link OffsetDateTime} may omit the minutes of its offset. */
    private static final String SHORT_OFFSET = "(?:[Zz]|(?<offset>[-+][0-9]{2}(?::[0-9]{2}){0,2}))";

    private static final Pattern TIME = Pattern.compile(HOUR_MINUTE + "(?:" + SECOND + ")?");
    private static final Pattern DATE_TIME = Pattern.compile(DATE.pattern() + "[Tt]" + TIME.pattern());
    private static final Pattern OFFSET_TIME = Pattern.compile(TIME.pattern() + OFFSET);
    private static final Pattern OFFSET_DATE_TIME = Pattern.compile(DATE_TIME.pattern() + SHORT_OFFSET);
    private static final Pattern INSTANT = Pattern.compile(DATE.pattern() + "[Tt]" + HOUR_MINUTE + SECOND + OFFSET);

    private DateParsers() {}

    private static void charge(CharSequence text) {
        Metering.steps(STEPS_PER_PARSE + STEPS_PER_CHARACTER * text.length());
    }

    static <T> T parse(CharSequence text, Pattern grammar, Function<Matcher, T> value) {
        charge(text);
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

    /** Returns 0 for a part that the text omits. */
    private static int number(Matcher parts, String group) {
        return parts.group(group) == null ? 0 : Integer.parseInt(parts.group(group));
    }

    private static int nanos(Matcher parts) {
        String fraction = parts.group("fraction") == null ? "" : parts.group("fraction");
        return Integer.parseInt(fraction + "0".repeat(9 - fraction.length()));
    }

    private static LocalTime time(Matcher parts) {
        return LocalTime.of(number(parts, "hour"), number(parts, "minute"), number(parts, "second"), nanos(parts));
    }

    private static ZoneOffset offset(Matcher parts) {
        return parts.group("offset") == null ? ZoneOffset.UTC : ZoneOffset.of(parts.group("offset"));
    }

    /** For {@link LocalDate}. */
    public static final class OfLocalDate {
        private OfLocalDate() {}

        public static LocalDate parse(CharSequence text) {
            return DateParsers.parse(text, DATE, DateParsers::date);
        }

        public static LocalDate parse(CharSequence text, ContractDateFormatter formatter) {
            return formatter.parse(text, LocalDate::from);
        }
    }

    /** For {@link LocalTime}. */
    public static final class OfLocalTime {
        private OfLocalTime() {}

        public static LocalTime parse(CharSequence text) {
            return DateParsers.parse(text, TIME, DateParsers::time);
        }

        public static LocalTime parse(CharSequence text, ContractDateFormatter formatter) {
            return formatter.parse(text, LocalTime::from);
        }
    }

    /** For {@link LocalDateTime}. */
    public static final class OfLocalDateTime {
        private OfLocalDateTime() {}

        public static LocalDateTime parse(CharSequence text) {
            return DateParsers.parse(text, DATE_TIME, parts -> date(parts).atTime(time(parts)));
        }

        public static LocalDateTime parse(CharSequence text, ContractDateFormatter formatter) {
            return formatter.parse(text, LocalDateTime::from);
        }
    }

    /** For {@link OffsetTime}. */
    public static final class OfOffsetTime {
        private OfOffsetTime() {}

        public static OffsetTime parse(CharSequence text) {
            return DateParsers.parse(text, OFFSET_TIME, parts -> time(parts).atOffset(offset(parts)));
        }
    }

    /** For {@link OffsetDateTime}. */
    public static final class OfOffsetDateTime {
        private OfOffsetDateTime() {}

        public static OffsetDateTime parse(CharSequence text) {
            return DateParsers.parse(
                    text, OFFSET_DATE_TIME, parts -> OffsetDateTime.of(date(parts), time(parts), offset(parts)));
        }
    }

    /** For {@link Year}. */
    public static final class OfYear {
        private OfYear() {}

        public static Year parse(CharSequence text) {
            return DateParsers.parse(text, YEAR, parts -> Year.of(number(parts, 0)));
        }
    }

    /** For {@link MonthDay}. */
    public static final class OfMonthDay {
        private OfMonthDay() {}

        public static MonthDay parse(CharSequence text) {
            return DateParsers.parse(text, MONTH_DAY, parts -> MonthDay.of(number(parts, 1), number(parts, 2)));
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
            int hour = number(parts, "hour");
            int minute = number(parts, "minute");
            int second = number(parts, "second");
            int nanos = nanos(parts);
            if (hour == 24 && minute + second + nanos == 0) {
                date = date.plusDays(1);
                hour = 0;
            } else if (hour == 23 && minute == 59 && second == 60) { // a leap second
                second = 59;
            }
            long seconds = date.toEpochSecond(LocalTime.of(hour, minute, second), offset(parts));
            return Instant.ofEpochSecond(seconds + year / CYCLE_YEARS * CYCLE_SECONDS, nanos);
        }
    }

    /** For {@link Duration}, whose grammar its documentation fixes. */
    public static final class OfDuration {
        private OfDuration() {}

        public static Duration parse(CharSequence text) {
            charge(text);
            return Duration.parse(text);
        }
    }

    /** For {@link Period}, whose grammar its documentation fixes. */
    public static final class OfPeriod {
        private OfPeriod() {}

        public static Period parse(CharSequence text) {
            charge(text);
            return Period.parse(text);
        }
    }
}
