package org.tallystick.model;

import java.util.HexFormat;

/**
 * Makes untrusted text safe for a terminal, a log or a verdict: text from the ledger, a peer, a file or an HTTP client.
 *
 * <p>A character that does not show as itself becomes its JSON escape: a backslash, {@code u} and four hex digits. These
 * are control characters (line breaks and C1 included), format characters (such as bidirectional overrides), unusual
 * spaces, blank letters, and private or unassigned code points. Other text stays as it is, in every script.
 *
 * <p>What is unassigned depends on the JDK, so a contract must not use this class. Safe for use by several threads.
 */
public final class SafeText {
    private static final HexFormat HEX = HexFormat.of();

    /** Letters, marks and symbols without a shape: the grapheme joiner, Hangul fillers, Khmer vowels, blank Braille. */
    private static final String BLANK = "\u034f\u115f\u1160\u17b4\u17b5\u2800\u3164\uffa0";

    /** The space, and the two no-break spaces that formatted amounts and times have. */
    private static final String SPACES = " \u00a0\u202f";

    private SafeText() {}

    /**
     * Returns a text as one line. Escaping twice changes nothing more, so every layer may do it.
     *
     * @param text null gives {@code "null"}, as the message of an exception may be null
     */
    public static String line(String text) {
        return escape(String.valueOf(text), false);
    }

    /** As {@link #line(String)}, of the first {@code maxLength} code points; {@code ...} marks a text that was cut. */
    public static String line(String text, int maxLength) {
        String whole = String.valueOf(text);
        if (whole.codePointCount(0, whole.length()) <= maxLength) {
            return line(whole);
        }
        return line(whole.substring(0, whole.offsetByCodePoints(0, maxLength))) + "...";
    }

    /**
     * As {@link #line(String)}, but keeps line feeds. This is the last guard for a program's whole output. Untrusted parts
     * must have passed {@link #line(String)} or {@link #quote} before, or they could add lines of their own.
     */
    public static String lines(String text) {
        return escape(String.valueOf(text), true);
    }

    /**
     * Returns a text as a JSON string, for use inside a sentence: a reader sees where the text ends, so it cannot pass for
     * the program's own words. A space after a space is escaped too, as padding could push words to the start of a line.
     */
    public static String quote(String text) {
        StringBuilder out = new StringBuilder("\"");
        boolean afterSpace = false;
        for (char c : line(text.replace("\\", "\\\\").replace("\"", "\\\"")).toCharArray()) {
            boolean space = SPACES.indexOf(c) >= 0;
            if (space && afterSpace) {
                appendEscape(out, c);
            } else {
                out.append(c);
            }
            afterSpace = space;
        }
        return out.append('"').toString();
    }

    private static String escape(String text, boolean keepLineFeeds) {
        if (text.chars().allMatch(c -> c >= ' ' && c <= '~')) {
            return text;
        }
        StringBuilder out = new StringBuilder(text.length() + 16);
        text.codePoints().forEach(codePoint -> {
            if (showsAsItself(codePoint) || (keepLineFeeds && codePoint == '\n')) {
                out.appendCodePoint(codePoint);
            } else {
                for (char unit : Character.toChars(codePoint)) {
                    appendEscape(out, unit);
                }
            }
        });
        return out.toString();
    }

    private static void appendEscape(StringBuilder out, char unit) {
        out.append("\\u").append(HEX.toHexDigits(unit));
    }

    private static boolean showsAsItself(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> false;
            case Character.SPACE_SEPARATOR -> SPACES.indexOf(codePoint) >= 0;
            default -> BLANK.indexOf(codePoint) < 0;
        };
    }
}
