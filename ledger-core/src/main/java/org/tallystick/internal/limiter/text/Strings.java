package org.tallystick.internal.limiter.text;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.internal.limiter.Sizes;

/** Substitutes for methods of {@link String} and {@link StringBuilder}. All locales on the allow list have the root's rules. */
public final class Strings {
    public static final Comparator<String> CASE_INSENSITIVE_ORDER = Strings::compareToIgnoreCase;

    /** The price of looking a character up in {@link Unicode}. */
    private static final int STEPS_PER_CHARACTER = 6;

    private static final int BYTES_PER_STRING = 2 * Sizes.BOXED_ELEMENT;
    private static final int CAPITAL_I_WITH_DOT = 0x130;

    private Strings() {}

    /** Every character can be a match, which takes longer than copying it. */
    public static String replace(String text, CharSequence target, CharSequence replacement) {
        Metering.steps(text.length());
        return text.replace(target, replacement);
    }

    public static boolean isBlank(String text) {
        return leadingBlanks(text) == text.length();
    }

    public static String strip(String text) {
        return stripTrailing(stripLeading(text));
    }

    public static String stripLeading(String text) {
        return part(text, leadingBlanks(text), text.length());
    }

    public static String stripTrailing(String text) {
        int end = text.length();
        while (end > 0 && isBlankAt(text, end - 1)) {
            end--;
        }
        return part(text, 0, end);
    }

    private static int leadingBlanks(String text) {
        int count = 0;
        while (count < text.length() && isBlankAt(text, count)) {
            count++;
        }
        return count;
    }

    private static boolean isBlankAt(String text, int index) {
        Metering.steps(STEPS_PER_CHARACTER);
        return Characters.isWhitespace(text.charAt(index));
    }

    /** Returns a part of a text, and charges for it. */
    static String part(CharSequence text, int from, int to) {
        String part = text.subSequence(from, to).toString();
        ExecutionLimiter limiter = ExecutionLimiter.current();
        long mark = limiter.allocated();
        limiter.allocate(BYTES_PER_STRING + part.length());
        GrowthPrices.created(part, limiter, mark);
        return part;
    }

    public static String toUpperCase(String text) {
        StringBuilder upper = builderFor(text);
        text.codePoints().forEach(codePoint -> Unicode.appendUpper(upper, codePoint));
        return upper.toString();
    }

    public static String toUpperCase(String text, Locale locale) {
        Objects.requireNonNull(locale);
        return toUpperCase(text);
    }

    public static String toLowerCase(String text) {
        StringBuilder lower = builderFor(text);
        int index = 0;
        while (index < text.length()) {
            int codePoint = text.codePointAt(index);
            if (codePoint == FinalSigma.CAPITAL) {
                lower.append(FinalSigma.lowerCaseAt(text, index));
            } else if (codePoint == CAPITAL_I_WITH_DOT) {
                lower.append("i\u0307");
            } else {
                lower.appendCodePoint(Unicode.toLower(codePoint));
            }
            index += Character.charCount(codePoint);
        }
        return lower.toString();
    }

    public static String toLowerCase(String text, Locale locale) {
        Objects.requireNonNull(locale);
        return toLowerCase(text);
    }

    private static StringBuilder builderFor(String text) {
        Metering.steps((long) STEPS_PER_CHARACTER * text.length());
        Metering.allocate(BYTES_PER_STRING + 3L * text.length());
        return new StringBuilder(text.length());
    }

    public static boolean equalsIgnoreCase(String text, String other) {
        int length = text.length();
        return other != null && other.length() == length && compareToIgnoreCase(text, other) == 0;
    }

    public static boolean regionMatches(
            String text, boolean ignoresCase, int from, String other, int otherFrom, int length) {
        if (!ignoresCase) {
            return regionMatches(text, from, other, otherFrom, length);
        }
        Objects.requireNonNull(text);
        if (from < 0
                || otherFrom < 0
                || from > (long) text.length() - length
                || otherFrom > (long) other.length() - length) {
            return false;
        }
        return length <= 0
                || equalsIgnoreCase(part(text, from, from + length), part(other, otherFrom, otherFrom + length));
    }

    public static boolean regionMatches(String text, int from, String other, int otherFrom, int length) {
        Metering.steps(Math.max(0, Math.min(length, text.length())));
        return text.regionMatches(from, other, otherFrom, length);
    }

    public static int compareToIgnoreCase(String text, String other) {
        int shared = Math.min(text.length(), other.length());
        int index = 0;
        while (index < shared) {
            Metering.steps(2 * STEPS_PER_CHARACTER);
            int own = text.codePointAt(index);
            int others = other.codePointAt(index);
            if (own != others && Unicode.fold(own) != Unicode.fold(others)) {
                return differenceAt(text, other, index);
            }
            index += Character.charCount(own);
        }
        return text.length() - other.length();
    }

    /** Java compares a string of Latin-1 characters with the halves of a surrogate pair, and any other with the whole. */
    private static int differenceAt(String text, String other, int index) {
        int own = text.codePointAt(index);
        int others = other.codePointAt(index);
        if (Character.charCount(own) != Character.charCount(others) && (isLatin1(text) || isLatin1(other))) {
            return Unicode.fold(text.charAt(index)) - Unicode.fold(other.charAt(index));
        }
        return Unicode.fold(own) - Unicode.fold(others);
    }

    private static boolean isLatin1(String text) {
        Metering.steps(text.length());
        return text.chars().allMatch(character -> character < 256);
    }

    public static String repeat(String text, int count) {
        Metering.allocate((long) text.length() * count);
        return text.repeat(count);
    }

    public static Stream<String> lines(String text) {
        Metering.steps(text.length());
        return streamOf(text.lines().map(line -> part(line, 0, line.length())).toList());
    }

    /** Like the JDK's streams of parts of a text, it does not know its size, so that no stage is skipped. */
    static <T> Stream<T> streamOf(List<T> parts) {
        return parts.stream().filter(Objects::nonNull);
    }

    public static CharSequence subSequence(CharSequence text, int from, int to) {
        return part(text, from, to);
    }

    public static void setLength(StringBuilder text, int length) {
        Metering.allocate((long) length - text.length());
        text.setLength(length);
    }

    public static String lineSeparator() {
        return "\n";
    }

    public static boolean matches(String text, String regex) {
        return ContractPattern.matches(regex, text);
    }

    public static String[] split(String text, String regex) {
        return split(text, regex, 0);
    }

    public static String[] split(String text, String regex, int limit) {
        return ContractPattern.compile(regex).split(text, limit);
    }

    public static String replaceAll(String text, String regex, String replacement) {
        return ContractPattern.compile(regex).matcher(text).replaceAll(replacement);
    }

    public static String replaceFirst(String text, String regex, String replacement) {
        return ContractPattern.compile(regex).matcher(text).replaceFirst(replacement);
    }

    public static String format(String format, Object[] arguments) {
        return StringFormat.format(format, arguments);
    }

    public static String format(Locale locale, String format, Object[] arguments) {
        return StringFormat.format(format, arguments);
    }

    public static String formatted(String format, Object[] arguments) {
        return StringFormat.format(format, arguments);
    }
}
