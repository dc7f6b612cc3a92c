package org.tallystick.internal.limiter.text;

import java.util.List;
import java.util.function.IntPredicate;

/**
 * A set of code points in a regular expression. Immutable.
 *
 * @param steps the price of one test
 */
record CharClass(IntPredicate test, int steps) {
    static final CharClass ANY = new CharClass(codePoint -> true, 0);
    static final CharClass LINE_TERMINATOR = ranges("\n\n\r\r\u0085\u0085\u2028\u2029");

    private static final int STEPS_PER_LOOKUP = 6;
    private static final int JOINER = 0x200D;

    /** The general categories, at the index of their constants in {@link Character}. */
    private static final List<String> CATEGORIES = List.of(
            "Cn Lu Ll Lt Lm Lo Mn Me Mc Nd Nl No Zs Zl Zp Cc Cf -- Co Cs Pd Ps Pe Pc Po Sm Sc Sk So Pi Pf".split(" "));

    /** How letters are compared. */
    enum Case {
        EXACT,
        IGNORED_IN_ASCII,
        IGNORED
    }

    boolean contains(int codePoint) {
        return test.test(codePoint);
    }

    CharClass negated() {
        return new CharClass(test.negate(), steps + 1);
    }

    CharClass intersection(CharClass other) {
        return new CharClass(test.and(other.test), steps + other.steps);
    }

    static CharClass union(List<CharClass> members) {
        CharClass[] all = members.toArray(CharClass[]::new);
        IntPredicate any = codePoint -> {
            for (CharClass member : all) {
                if (member.contains(codePoint)) {
                    return true;
                }
            }
            return false;
        };
        return new CharClass(
                any, 1 + members.stream().mapToInt(CharClass::steps).sum());
    }

    static CharClass of(int wanted, Case mode) {
        if (mode != Case.IGNORED) {
            return range(wanted, wanted, mode);
        }
        int folded = Unicode.fold(wanted);
        boolean hasCase = folded != Unicode.toUpper(wanted);
        IntPredicate test = codePoint -> {
            if (codePoint == wanted || Unicode.fold(codePoint) != folded) {
                return codePoint == wanted;
            } else if (!hasCase) { // Java's answer for the sharp s depends on the rest of the pattern
                throw Unicode.differs(codePoint);
            }
            return true;
        };
        return new CharClass(test, 2 * STEPS_PER_LOOKUP);
    }

    static CharClass range(int first, int last, Case mode) {
        IntPredicate exact = codePoint -> codePoint >= first && codePoint <= last;
        if (mode == Case.EXACT) {
            return new CharClass(exact, 1);
        }
        boolean isAscii = mode == Case.IGNORED_IN_ASCII;
        IntPredicate otherCase = codePoint -> (codePoint < 128 || !isAscii)
                && (exact.test(Unicode.toUpper(codePoint)) || exact.test(Unicode.fold(codePoint)));
        return new CharClass(exact.or(otherCase), isAscii ? STEPS_PER_LOOKUP : 3 * STEPS_PER_LOOKUP);
    }

    /** Takes the first and last character of each range. */
    static CharClass ranges(String bounds) {
        IntPredicate test = codePoint -> {
            for (int i = 0; i < bounds.length(); i += 2) {
                if (codePoint >= bounds.charAt(i) && codePoint <= bounds.charAt(i + 1)) {
                    return true;
                }
            }
            return false;
        };
        return new CharClass(test, 1 + bounds.length() / 4);
    }

    private static CharClass unicode(int flags, int categories) {
        return new CharClass(codePoint -> Unicode.is(codePoint, flags, categories), STEPS_PER_LOOKUP);
    }

    /** Returns the class of an escape such as {@code \d}, given its letter in lower case; null if there is none. */
    static CharClass predefined(int letter, boolean isUnicode) {
        return switch (letter) {
            case 'd' -> isUnicode ? unicode(0, Unicode.DIGITS) : ranges("09");
            case 's' ->
                isUnicode
                        ? union(List.of(ranges("\t\r\u0085\u0085"), unicode(0, Unicode.SEPARATORS)))
                        : ranges("\t\r  ");
            case 'w' -> isUnicode ? unicodeWord() : ranges("az09AZ__");
            case 'h' ->
                ranges("  \t\t\u00a0\u00a0\u1680\u1680\u180e\u180e\u2000\u200a\u202f\u202f\u205f\u205f\u3000\u3000");
            default -> null;
        };
    }

    private static CharClass unicodeWord() {
        int categories = Unicode.MARKS | Unicode.DIGITS | Unicode.categories(Character.CONNECTOR_PUNCTUATION);
        return union(List.of(unicode(Unicode.ALPHABETIC, categories), range(JOINER - 1, JOINER, Case.EXACT)));
    }

    /** Returns a POSIX class of ASCII characters, such as {@code Alpha}; null if there is none. */
    static CharClass posix(String name, Case mode) {
        String bounds = switch (name) {
            case "Lower" -> mode == Case.EXACT ? "az" : "azAZ";
            case "Upper" -> mode == Case.EXACT ? "AZ" : "azAZ";
            case "Alpha" -> "azAZ";
            case "Digit" -> "09";
            case "Alnum" -> "azAZ09";
            case "XDigit" -> "afAF09";
            case "Punct" -> "!/:@[`{~";
            case "Graph" -> "!~";
            case "Print" -> " ~";
            case "Blank" -> "\t\t  ";
            case "Space" -> "\t\r  ";
            case "Cntrl" -> "\0\037\177\177";
            case "ASCII" -> "\0\177";
            default -> null;
        };
        return bounds == null ? null : ranges(bounds);
    }

    /** Returns a general category such as {@code L} or {@code IsLu}, or a binary property; null if there is none. */
    static CharClass property(String name, Case mode) {
        String category = switch (name) {
            case "IsLetter" -> "L";
            case "IsDigit" -> "Nd";
            case "IsPunctuation" -> "P";
            default -> name.startsWith("Is") ? name.substring(2) : name;
        };
        if (name.equals("IsAlphabetic")) {
            return unicode(Unicode.ALPHABETIC, 0);
        }
        int mask = 0;
        for (int i = 0; i < CATEGORIES.size(); i++) {
            if (!category.isEmpty()
                    && category.charAt(0) != '-'
                    && CATEGORIES.get(i).startsWith(category)) {
                mask |= 1 << i;
            }
        }
        boolean coversAllCases = mode != Case.EXACT && (mask & Unicode.CASED_LETTERS) != 0;
        return mask == 0 ? null : unicode(0, coversAllCases ? mask | Unicode.CASED_LETTERS : mask);
    }
}
