package org.tallystick.internal.common.text;

/** Validates text fields of records, so that each text has exactly one encoding. */
public final class TextBounds {
    private TextBounds() {}

    /** Rejects a string that has an unpaired surrogate, or whose UTF-8 length is out of range. */
    public static void requireUtf8(String text, int min, int max, String what) {
        long size = 0;
        int index = 0;
        while (index < text.length()) {
            int c = text.codePointAt(index);
            if (c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE) {
                throw new IllegalArgumentException(what + " has an unpaired surrogate, which UTF-8 cannot encode");
            }
            size += utf8Size(c);
            index += Character.charCount(c);
        }
        if (size < min || size > max) {
            throw new IllegalArgumentException(
                    what + " has " + min + " to " + max + " bytes of UTF-8, not " + size + ": " + quoted(text, max));
        }
    }

    private static int utf8Size(int codePoint) {
        if (codePoint < 0x800) {
            return codePoint < 0x80 ? 1 : 2;
        }
        return Character.isBmpCodePoint(codePoint) ? 3 : 4;
    }

    /** Rejects a string that is not 1 to {@code max} printable ASCII characters. */
    public static void requireAscii(String text, int max, String what) {
        if (!isAscii(text, max)) {
            throw new IllegalArgumentException(notAscii(text, max, what));
        }
    }

    /** Like {@link #requireAscii(String, int, String)}, for a string whose bounds are a limit of a call. */
    public static void requireAscii(String text, int max, String what, CallLimit limit) {
        if (!isAscii(text, max)) {
            throw limit.exceeded(notAscii(text, max, what));
        }
    }

    private static boolean isAscii(String text, int max) {
        boolean printable = true;
        for (int i = 0; printable && i < text.length(); i++) {
            printable = text.charAt(i) >= 0x20 && text.charAt(i) < 0x7F;
        }
        return !text.isEmpty() && text.length() <= max && printable;
    }

    private static String notAscii(String text, int max, String what) {
        return what + " has 1 to " + max + " printable ASCII characters: " + quoted(text, max);
    }

    /** Returns the start of a rejected text for an error message, quoted so that it cannot spoof program output. */
    public static String quoted(String text, int max) {
        boolean isCut = text.length() > 2L * max || text.codePointCount(0, text.length()) > max;
        return TextEscaper.quote(isCut ? text.substring(0, text.offsetByCodePoints(0, max)) + "…" : text);
    }
}
