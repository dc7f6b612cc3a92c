package org.tallystick.internal.limiter.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.tallystick.internal.limiter.ExecutionLimitError;

/**
 * The properties of characters, from {@code unicode.txt} and never from the running JDK. The table has the answers of Java 17
 * (Unicode 13) and Java 25 (Unicode 16). A question that they answer differently aborts the call. Immutable.
 */
final class Unicode {
    static final int UPPER_CASE = 1;
    static final int LOWER_CASE = 2;
    static final int ALPHABETIC = 4;

    static final int CASED_LETTERS =
            categories(Character.UPPERCASE_LETTER, Character.LOWERCASE_LETTER, Character.TITLECASE_LETTER);
    static final int LETTERS = CASED_LETTERS | categories(Character.MODIFIER_LETTER, Character.OTHER_LETTER);
    static final int DIGITS = categories(Character.DECIMAL_DIGIT_NUMBER);
    static final int MARKS =
            categories(Character.NON_SPACING_MARK, Character.ENCLOSING_MARK, Character.COMBINING_SPACING_MARK);
    static final int SEPARATORS =
            categories(Character.SPACE_SEPARATOR, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR);

    private static final Unicode TABLE = new Unicode();
    private static final Properties NO_CHARACTER = new Properties(Character.UNASSIGNED, 0, 0, 0);
    private static final Range OUTSIDE = new Range(0, NO_CHARACTER, NO_CHARACTER);

    private final List<Range> ranges = new ArrayList<>();
    private final Map<Integer, String> longUpperCase = new HashMap<>();
    private final int[] starts;
    private final Range[] latin = new Range[256];

    /**
     * @param category as {@link Character#getType} returns it
     * @param toUpper the distance to the character's upper case
     */
    record Properties(int category, int flags, int toUpper, int toLower) {}

    /** The characters from {@code start} up to the next range. */
    record Range(int start, Properties oldest, Properties newest) {}

    private Unicode() {
        try (InputStream in = Unicode.class.getResourceAsStream("unicode.txt")) {
            new String(in.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .forEach(line -> add(line.split(" ", -1)));
        } catch (IOException e) {
            throw new UncheckedIOException("the library's jar cannot be read", e);
        }
        starts = ranges.stream().mapToInt(Range::start).toArray();
        Arrays.setAll(latin, this::search);
    }

    private void add(String[] words) {
        int start = Integer.parseInt(words[0], 16);
        if (words[1].equals("=")) {
            StringBuilder upper = new StringBuilder();
            Arrays.stream(words).skip(2).forEach(word -> upper.appendCodePoint(Integer.parseInt(word, 16)));
            longUpperCase.put(start, upper.toString());
        } else {
            ranges.add(new Range(start, properties(words[1]), properties(words[words.length - 1])));
        }
    }

    private static Properties properties(String word) {
        int[] numbers = new int[4];
        String[] parts = word.split(",", -1);
        for (int i = 0; i < parts.length; i++) {
            numbers[i] = Integer.parseInt(parts[i]);
        }
        return new Properties(numbers[0], numbers[1], numbers[2], numbers[3]);
    }

    private Range search(int codePoint) {
        int index = Arrays.binarySearch(starts, codePoint);
        return ranges.get(index >= 0 ? index : -index - 2);
    }

    static Range rangeOf(int codePoint) {
        if (!Character.isValidCodePoint(codePoint)) {
            return OUTSIDE;
        }
        return codePoint < TABLE.latin.length ? TABLE.latin[codePoint] : TABLE.search(codePoint);
    }

    /** Returns a set of general categories, as a bit mask. */
    static int categories(int... categories) {
        int mask = 0;
        for (int category : categories) {
            mask |= 1 << category;
        }
        return mask;
    }

    static boolean isIn(int codePoint, int categories) {
        return is(codePoint, 0, categories);
    }

    /** Whether a character has one of the flags, or is in one of the categories. */
    static boolean is(int codePoint, int flags, int categories) {
        Predicate<Properties> test = of -> (of.flags() & flags) != 0 || (categories >> of.category() & 1) != 0;
        return agreed(codePoint, of -> test.test(of) ? 1 : 0) == 1;
    }

    static int toUpper(int codePoint) {
        return codePoint + agreed(codePoint, Properties::toUpper);
    }

    static int toLower(int codePoint) {
        return codePoint + agreed(codePoint, Properties::toLower);
    }

    /** Returns the form in which characters are compared if case is ignored. */
    static int fold(int codePoint) {
        return toLower(toUpper(codePoint));
    }

    /** Appends the upper case of a character, which may have up to three characters. */
    static void appendUpper(StringBuilder text, int codePoint) {
        String several = codePoint < 128 ? null : TABLE.longUpperCase.get(codePoint);
        if (several == null) {
            text.appendCodePoint(toUpper(codePoint));
        } else {
            text.append(several);
        }
    }

    /** Returns the value of a decimal digit of any script, or -1. Each script has its ten digits in order. */
    static int decimalValue(int codePoint) {
        return isIn(codePoint, DIGITS) ? (codePoint - rangeOf(codePoint).start()) % 10 : -1;
    }

    private static int agreed(int codePoint, ToIntFunction<Properties> question) {
        Range range = rangeOf(codePoint);
        int answer = question.applyAsInt(range.oldest());
        if (answer != question.applyAsInt(range.newest())) {
            throw differs(codePoint);
        }
        return answer;
    }

    /** Aborts the call for a character that Java's versions treat differently. */
    static ExecutionLimitError differs(int codePoint) {
        return Metering.unsupported(String.format(
                Locale.ROOT,
                "classifies the character U+%04X, which Java's versions do differently; leave it out of the text",
                codePoint));
    }
}
