package org.tallystick.internal.limiter.text;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.IllegalFormatConversionException;
import java.util.MissingFormatArgumentException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.internal.limiter.ValueText;
import org.tallystick.model.SafeText;

/** {@link String#format} with the rules of the root locale. Each instance is one format specifier. */
final class StringFormat {
    /** Every part is bounded, so one match takes constant time. */
    private static final Pattern SPECIFIER = Pattern.compile(
            "%(?:([1-9][0-9]{0,3})\\$)?([-#+ 0,(<]{0,8})([1-9][0-9]{0,8})?(?:\\.([0-9]{1,8}))?([sSbBcCdoxXfn%])");

    private static final int STEPS_PER_SPECIFIER = 100;
    private static final int DEFAULT_PLACES = 6;
    private static final int ABSENT = -1;

    private final String source;
    private final int position;
    private final String flags;
    private final int width;
    private final int precision;
    private final char conversion;
    private final boolean isUpperCase;

    private StringFormat(Matcher specifier) {
        source = specifier.group();
        position = number(specifier.group(1));
        flags = specifier.group(2);
        width = number(specifier.group(3));
        precision = number(specifier.group(4));
        conversion = Character.toLowerCase(specifier.group(5).charAt(0));
        isUpperCase = conversion != specifier.group(5).charAt(0);
    }

    private static int number(String digits) {
        return digits == null ? ABSENT : Integer.parseInt(digits);
    }

    static String format(String format, Object[] arguments) {
        Metering.allocate(2L * format.length());
        StringBuilder result = new StringBuilder();
        Matcher matcher = SPECIFIER.matcher(format);
        int copied = 0;
        int ordinary = 0;
        int used = ABSENT;
        for (int start = format.indexOf('%'); start >= 0; start = format.indexOf('%', copied)) {
            Metering.steps(STEPS_PER_SPECIFIER);
            StringFormat specifier =
                    matcher.region(start, format.length()).lookingAt() ? new StringFormat(matcher) : null;
            if (specifier == null || !specifier.isValid()) {
                throw Metering.unsupported("has a format that is malformed or not supported, at "
                        + SafeText.quote(format.substring(start, Math.min(start + 8, format.length())))
                        + "; use %s, %d, %x, %o, %c, %b, %n, %% or, for a BigDecimal, %f");
            }
            result.append(format, copied, start);
            copied = matcher.end();
            if (!specifier.takesArgument()) {
                result.append(specifier.conversion == 'n' ? '\n' : '%');
                continue;
            }
            if (!specifier.has('<')) {
                used = specifier.position == ABSENT ? ordinary++ : specifier.position - 1;
            }
            if (used == ABSENT || (arguments != null && used >= arguments.length)) {
                throw new MissingFormatArgumentException(specifier.source);
            }
            result.append(specifier.print(arguments == null ? null : arguments[used]));
        }
        return result.append(format, copied, format.length()).toString();
    }

    private boolean takesArgument() {
        return conversion != 'n' && conversion != '%';
    }

    private boolean isValid() {
        if (!takesArgument()) {
            return source.length() == 2;
        }
        String allowed = switch (conversion) {
            case 'd', 'f' -> "<-+ 0,(";
            case 'o', 'x' -> "<-#0";
            default -> "<-";
        };
        for (int i = 0; i < flags.length(); i++) {
            if (allowed.indexOf(flags.charAt(i)) < 0 || flags.indexOf(flags.charAt(i)) != i) {
                return false;
            }
        }
        return (precision == ABSENT || "sbf".indexOf(conversion) >= 0)
                && (width != ABSENT || !(has('-') || has('0')))
                && !(has('-') && has('0'))
                && !(has('+') && has(' '));
    }

    private boolean has(char flag) {
        return flags.indexOf(flag) >= 0;
    }

    private String print(Object argument) {
        Metering.allocate(2L * width);
        String text;
        if (conversion == 'b') {
            text = truncated(String.valueOf(argument != null && !Boolean.FALSE.equals(argument)));
        } else if (conversion == 's' || argument == null) {
            text = truncated(String.valueOf(ValueText.valueOf(argument)));
        } else if (conversion == 'c') {
            text = character(argument);
        } else {
            text = conversion == 'f' ? decimal(argument) : whole(argument);
        }
        Metering.allocate(2L * text.length());
        String cased = isUpperCase ? Strings.toUpperCase(text) : text;
        String padding = " ".repeat(Math.max(0, width - cased.length()));
        return has('-') ? cased + padding : padding + cased;
    }

    private String truncated(String text) {
        return precision == ABSENT || precision >= text.length() ? text : text.substring(0, precision);
    }

    private String character(Object argument) {
        if (argument instanceof Character character) {
            return character.toString();
        } else if (argument instanceof Integer || argument instanceof Short || argument instanceof Byte) {
            return Character.toString(((Number) argument).intValue());
        }
        throw new IllegalFormatConversionException(conversion, argument.getClass());
    }

    private String whole(Object argument) {
        int radix = conversion == 'd' ? 10 : conversion == 'x' ? 16 : 8;
        String prefix = !has('#') ? "" : radix == 16 ? "0x" : "0";
        if (argument instanceof BigInteger number) {
            ExecutionLimiter limiter = ExecutionLimiter.current();
            limiter.arithmetic(limiter.digits(number));
            return signed(number.signum() < 0, prefix, number.abs().toString(radix), "");
        }
        long mask = argument instanceof Byte ? 0xFF : argument instanceof Short ? 0xFFFF : 0xFFFF_FFFFL;
        if (argument instanceof Long) {
            mask = -1;
        } else if (!(argument instanceof Integer || argument instanceof Short || argument instanceof Byte)) {
            throw new IllegalFormatConversionException(conversion, argument.getClass());
        }
        long value = ((Number) argument).longValue();
        return radix == 10
                ? signed(value < 0, "", Long.toUnsignedString(value < 0 ? -value : value), "")
                : signed(false, prefix, Long.toUnsignedString(value & mask, radix), "");
    }

    private String decimal(Object argument) {
        if (!(argument instanceof BigDecimal number)) {
            throw new IllegalFormatConversionException(conversion, argument.getClass());
        }
        int places = precision == ABSENT ? DEFAULT_PLACES : precision;
        ExecutionLimiter limiter = ExecutionLimiter.current();
        limiter.arithmetic(limiter.digits(number) + limiter.digits(places));
        String plain = number.abs().setScale(places, RoundingMode.HALF_UP).toPlainString();
        int point = places == 0 ? plain.length() : plain.indexOf('.');
        return signed(number.signum() < 0, "", plain.substring(0, point), plain.substring(point));
    }

    private String signed(boolean isNegative, String prefix, String digits, String fraction) {
        String positive = has('+') ? "+" : has(' ') ? " " : "";
        String before = (isNegative ? (has('(') ? "(" : "-") : positive) + prefix;
        StringBuilder after = new StringBuilder();
        for (int i = 0; i < digits.length(); i++) {
            if (has(',') && i > 0 && (digits.length() - i) % 3 == 0) {
                after.append(',');
            }
            after.append(digits.charAt(i));
        }
        after.append(fraction).append(isNegative && has('(') ? ")" : "");
        int zeros = has('0') ? Math.max(0, width - before.length() - after.length()) : 0;
        return before + "0".repeat(zeros) + after;
    }
}
