package org.tallystick.internal.limiter.text;

import java.util.UUID;
import org.tallystick.internal.limiter.ExceptionMessages;

/** Substitutes for the parsers of whole numbers and UUIDs, which accept the digits of every script that the JDK knows. */
public final class NumberParsers {
    private static final int STEPS_PER_CHARACTER = 4;

    private NumberParsers() {}

    /** Translates digits to ASCII, and any other character outside ASCII to one that no parser accepts. */
    static String ascii(String text, int radix) {
        if (text == null) {
            return null;
        }
        Metering.steps((long) STEPS_PER_CHARACTER * text.length());
        Metering.allocate(text.length());
        char[] characters = text.toCharArray();
        for (int i = 0; i < characters.length; i++) {
            if (characters[i] >= 128) {
                Metering.steps(2 * STEPS_PER_CHARACTER);
                int digit = Characters.digit(characters[i], radix);
                characters[i] = digit < 0 ? '?' : Character.forDigit(digit, radix);
            }
        }
        return new String(characters);
    }

    /** Gives the exception Java's message, in a form that the contract may read. */
    private static NumberFormatException malformed(String text, NumberFormatException thrown) {
        return text == null
                ? thrown
                : new NumberFormatException(ExceptionMessages.register("For input string: \"" + text + "\""));
    }

    public static int parseInt(String text) {
        try {
            return parseInt(text, 10);
        } catch (NumberFormatException e) {
            throw malformed(text, e);
        }
    }

    public static int parseInt(String text, int radix) {
        return Integer.parseInt(ascii(text, radix), radix);
    }

    public static long parseLong(String text) {
        try {
            return parseLong(text, 10);
        } catch (NumberFormatException e) {
            throw malformed(text, e);
        }
    }

    public static long parseLong(String text, int radix) {
        return Long.parseLong(ascii(text, radix), radix);
    }

    public static int parseUnsignedInt(String text) {
        return parseUnsignedInt(text, 10);
    }

    public static int parseUnsignedInt(String text, int radix) {
        return Integer.parseUnsignedInt(ascii(text, radix), radix);
    }

    public static long parseUnsignedLong(String text) {
        return parseUnsignedLong(text, 10);
    }

    public static long parseUnsignedLong(String text, int radix) {
        return Long.parseUnsignedLong(ascii(text, radix), radix);
    }

    public static short parseShort(String text) {
        return parseShort(text, 10);
    }

    public static short parseShort(String text, int radix) {
        return Short.parseShort(ascii(text, radix), radix);
    }

    public static byte parseByte(String text) {
        return parseByte(text, 10);
    }

    public static byte parseByte(String text, int radix) {
        return Byte.parseByte(ascii(text, radix), radix);
    }

    public static UUID fromString(String text) {
        return UUID.fromString(ascii(text, 16));
    }

    /** The methods of {@link Integer} whose names another class has too. */
    public static final class OfInteger {
        private OfInteger() {}

        public static Integer valueOf(String text) {
            return parseInt(text);
        }

        public static Integer valueOf(String text, int radix) {
            return parseInt(text, radix);
        }
    }

    /** The methods of {@link Long} whose names another class has too. */
    public static final class OfLong {
        private OfLong() {}

        public static Long valueOf(String text) {
            return parseLong(text);
        }

        public static Long valueOf(String text, int radix) {
            return parseLong(text, radix);
        }
    }
}
