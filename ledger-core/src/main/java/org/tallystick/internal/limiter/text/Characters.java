package org.tallystick.internal.limiter.text;

/** Substitutes for the methods of {@link Character} that depend on the JDK's version of {@link Unicode}. */
public final class Characters {
    private static final int FULLWIDTH_OFFSET = 0xFF21 - 'A';

    private Characters() {}

    public static boolean isDigit(char character) {
        return isDigit((int) character);
    }

    public static boolean isDigit(int codePoint) {
        return Unicode.isIn(codePoint, Unicode.DIGITS);
    }

    public static boolean isLetter(char character) {
        return isLetter((int) character);
    }

    public static boolean isLetter(int codePoint) {
        return Unicode.isIn(codePoint, Unicode.LETTERS);
    }

    public static boolean isLetterOrDigit(char character) {
        return isLetterOrDigit((int) character);
    }

    public static boolean isLetterOrDigit(int codePoint) {
        return Unicode.isIn(codePoint, Unicode.LETTERS | Unicode.DIGITS);
    }

    public static boolean isUpperCase(char character) {
        return isUpperCase((int) character);
    }

    public static boolean isUpperCase(int codePoint) {
        return Unicode.is(codePoint, Unicode.UPPER_CASE, 0);
    }

    public static boolean isLowerCase(char character) {
        return isLowerCase((int) character);
    }

    public static boolean isLowerCase(int codePoint) {
        return Unicode.is(codePoint, Unicode.LOWER_CASE, 0);
    }

    public static boolean isSpaceChar(char character) {
        return isSpaceChar((int) character);
    }

    public static boolean isSpaceChar(int codePoint) {
        return Unicode.isIn(codePoint, Unicode.SEPARATORS);
    }

    public static boolean isAlphabetic(int codePoint) {
        return Unicode.is(codePoint, Unicode.ALPHABETIC, 0);
    }

    public static boolean isWhitespace(char character) {
        return isWhitespace((int) character);
    }

    public static boolean isWhitespace(int codePoint) {
        if (codePoint < ' ') {
            return (codePoint >= '\t' && codePoint <= '\r') || codePoint >= 0x1C;
        }
        boolean isNonBreaking = codePoint == 0xA0 || codePoint == 0x2007 || codePoint == 0x202F;
        return !isNonBreaking && isSpaceChar(codePoint);
    }

    public static char toUpperCase(char character) {
        return (char) toUpperCase((int) character);
    }

    public static int toUpperCase(int codePoint) {
        return Unicode.toUpper(codePoint);
    }

    public static char toLowerCase(char character) {
        return (char) toLowerCase((int) character);
    }

    public static int toLowerCase(int codePoint) {
        return Unicode.toLower(codePoint);
    }

    public static int digit(char character, int radix) {
        return digit((int) character, radix);
    }

    public static int digit(int codePoint, int radix) {
        int latin = codePoint >= 0xFF21 && codePoint <= 0xFF5A ? codePoint - FULLWIDTH_OFFSET : codePoint;
        if (latin < 128) {
            return Character.digit(latin, radix);
        }
        int value = Unicode.decimalValue(codePoint);
        return value < 0 ? -1 : Character.digit('0' + value, radix);
    }

    public static int getNumericValue(char character) {
        return getNumericValue((int) character);
    }

    /** The table lacks the values of fractions, numerals and the letters of scripts without case. */
    public static int getNumericValue(int codePoint) {
        int digit = digit(codePoint, Character.MAX_RADIX);
        int numerals = Unicode.categories(Character.LETTER_NUMBER, Character.OTHER_NUMBER, Character.OTHER_LETTER);
        if (digit < 0 && Unicode.isIn(codePoint, numerals)) {
            throw Metering.unsupported("takes the numeric value of a character that is no digit; use Character.digit");
        }
        return digit;
    }
}
