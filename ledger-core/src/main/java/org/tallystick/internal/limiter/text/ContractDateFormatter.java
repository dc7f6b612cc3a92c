package org.tallystick.internal.limiter.text;

import java.time.LocalDate;
import java.time.YearMonth;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.util.Locale;
import java.util.regex.Pattern;
import org.tallystick.model.SafeText;

/**
 * Takes the place of {@link DateTimeFormatter}, for formats that consist of numbers and punctuation. These need no locale data, so
 * the JDK can do the work. Immutable.
 */
public final class ContractDateFormatter {
    public static final ContractDateFormatter ISO_LOCAL_DATE =
            new ContractDateFormatter(DateTimeFormatter.ISO_LOCAL_DATE);
    public static final ContractDateFormatter ISO_DATE = new ContractDateFormatter(DateTimeFormatter.ISO_DATE);
    public static final ContractDateFormatter BASIC_ISO_DATE =
            new ContractDateFormatter(DateTimeFormatter.BASIC_ISO_DATE);
    public static final ContractDateFormatter ISO_INSTANT = new ContractDateFormatter(DateTimeFormatter.ISO_INSTANT);

    private static final int MAX_PATTERN = 32;
    private static final int STEPS_PER_USE = 600;
    private static final Pattern NUMERIC =
            Pattern.compile("(?:(?:yyyy|yy)(?!y)|(?:uuuu|uu)(?!u)|MM?(?!M)|dd?(?!d)|[-/.,:_ 年月日])+");

    private final DateTimeFormatter formatter;

    private ContractDateFormatter(DateTimeFormatter formatter) {
        this.formatter = formatter;
    }

    public static ContractDateFormatter ofPattern(String pattern) {
        Metering.steps(STEPS_PER_USE);
        Metering.allocate(16 * MAX_PATTERN);
        if (pattern.length() > MAX_PATTERN || !NUMERIC.matcher(pattern).matches()) {
            throw Metering.unsupported("uses the date pattern " + SafeText.line(pattern, MAX_PATTERN)
                    + "; use yyyy, uuuu, yy, MM, M, dd, d and punctuation, and leave names to the client");
        }
        return new ContractDateFormatter(DateTimeFormatter.ofPattern(pattern, Locale.ROOT));
    }

    public String format(TemporalAccessor value) {
        Metering.steps(STEPS_PER_USE);
        Metering.allocate(4 * MAX_PATTERN);
        return formatter.format(value);
    }

    public static String format(LocalDate date, ContractDateFormatter formatter) {
        return formatter.format(date);
    }

    public static String format(YearMonth month, ContractDateFormatter formatter) {
        return formatter.format(month);
    }

    /** For {@link LocalDate#parse(CharSequence, DateTimeFormatter)}. JDKs accept different offsets from UTC. */
    public static LocalDate parse(CharSequence text, ContractDateFormatter formatter) {
        Metering.steps(STEPS_PER_USE);
        Metering.allocate(text.length());
        boolean mayHaveOffset = (formatter == ISO_DATE && text.length() > "2000-01-01".length())
                || (formatter == BASIC_ISO_DATE && text.length() > "20000101".length());
        if (mayHaveOffset || formatter == ISO_INSTANT) {
            throw Metering.unsupported("parses a date that may have an offset; use ISO_LOCAL_DATE or ofPattern");
        }
        return LocalDate.parse(text, formatter.formatter);
    }
}
