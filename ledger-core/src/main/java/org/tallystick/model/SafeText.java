package org.tallystick.model;

import java.util.Collections;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Makes untrusted text safe for a terminal, a log or a verdict: text from the ledger, a peer, a file or an HTTP client.
 *
 * <p>A character that does not show as itself becomes its JSON escape: a backslash, {@code u} and four hex digits. These
 * are control characters (line breaks and C1 included), format characters (such as bidirectional overrides), unusual
 * spaces, blank letters, and code points for private use. Other text stays as it is, in every script.
 *
 * <p>The result does not depend on the JDK's version of Unicode. Thread-safe.
 */
public final class SafeText {
    private static final HexFormat HEX = HexFormat.of();

    /** The first and last code point of each range that is escaped, ascending. */
    private static final int[][] HIDDEN = {
        {0x0000, 0x001f}, // C0 controls
        {0x007f, 0x009f}, // delete, C1 controls
        {0x00ad, 0x00ad}, // soft hyphen
        {0x034f, 0x034f}, // grapheme joiner
        {0x0600, 0x0605}, // this and the next five: format characters of Arabic and Syriac
        {0x061c, 0x061c},
        {0x06dd, 0x06dd},
        {0x070f, 0x070f},
        {0x0890, 0x0891},
        {0x08e2, 0x08e2},
        {0x115f, 0x1160}, // Hangul fillers
        {0x1680, 0x1680}, // Ogham space
        {0x17b4, 0x17b5}, // blank Khmer vowels
        {0x180b, 0x180f}, // Mongolian selectors
        {0x2000, 0x200f}, // spaces, joiners, direction marks
        {0x2028, 0x202e}, // line and paragraph separator, direction overrides
        {0x205f, 0x206f}, // invisible operators, direction isolates
        {0x2800, 0x2800}, // blank Braille
        {0x3000, 0x3000}, // ideographic space
        {0x3164, 0x3164}, // Hangul filler
        {0xd800, 0xf8ff}, // unpaired surrogates, private use
        {0xfeff, 0xfeff}, // byte order mark
        {0xffa0, 0xffa0}, // Hangul filler
        {0xfff0, 0xfffb}, // annotations
        {0x110bd, 0x110bd}, // this and the next four: format characters of historic scripts and notations
        {0x110cd, 0x110cd},
        {0x13430, 0x1343f},
        {0x1bca0, 0x1bca3},
        {0x1d173, 0x1d17a},
        {0xe0000, 0x10ffff} // tags, private use
    };

    /** The maximum number of causes and suppressed exceptions inspected per exception. */
    private static final int MAX_RELATED = 64;

    /** The regular space and the two no-break spaces used in formatted amounts and times. */
    private static final String SPACES = " \u00a0\u202f";

    private SafeText() {}

    /**
     * Returns a text as one line. Idempotent, so every layer may apply it.
     *
     * @param text null gives {@code "null"}, as the message of an exception may be null
     */
    public static String line(String text) {
        return escape(String.valueOf(text), false);
    }

    /** Like {@link #line(String)}, but truncates to {@code maxLength} code points and appends {@code ...} if truncated. */
    public static String line(String text, int maxLength) {
        String whole = String.valueOf(text);
        if (whole.codePointCount(0, whole.length()) <= maxLength) {
            return line(whole);
        }
        return line(whole.substring(0, whole.offsetByCodePoints(0, maxLength))) + "...";
    }

    /**
     * Like {@link #line(String)}, but preserves line feeds. Use it as a final safeguard on a program's entire output. Untrusted
     * parts must first go through {@link #line(String)} or {@link #quote}, or they could inject lines.
     */
    public static String lines(String text) {
        return escape(String.valueOf(text), true);
    }

    /**
     * Quotes text as a JSON string for embedding in a message, so that it cannot be mistaken for the program's own output.
     * Repeated spaces are escaped too, as padding could push text to the start of a line.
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

    /**
     * Sanitises an exception for logging. Messages from contracts, listeners or databases may echo untrusted text.
     *
     * @return the exception itself if it and its causes print safely; otherwise a copy with escaped messages and the same
     *     stack traces
     */
    public static Throwable thrown(Throwable thrown) {
        try {
            return thrown(thrown, Collections.newSetFromMap(new IdentityHashMap<>()));
        } catch (RuntimeException | Error e) { // a contract-defined exception's methods run contract code
            return new LedgerException(thrown.getClass().getName() + ", which cannot be printed");
        }
    }

    private static Throwable thrown(Throwable thrown, Set<Throwable> seen) {
        if (thrown == null || seen.size() == MAX_RELATED || !seen.add(thrown)) {
            return null;
        }
        String text = thrown.toString();
        Throwable cause = thrown(thrown.getCause(), seen);
        List<Throwable> suppressed = Stream.of(thrown.getSuppressed())
                .map(other -> thrown(other, seen))
                .filter(Objects::nonNull)
                .toList();
        if (line(text).equals(text)
                && Objects.equals(cause, thrown.getCause())
                && suppressed.equals(List.of(thrown.getSuppressed()))) {
            return thrown;
        }
        Throwable copy = new LedgerException(text, cause);
        copy.setStackTrace(thrown.getStackTrace());
        suppressed.forEach(copy::addSuppressed);
        return copy;
    }

    private static boolean isPrintableAscii(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < ' ' || text.charAt(i) > '~') {
                return false;
            }
        }
        return true;
    }

    private static String escape(String text, boolean keepLineFeeds) {
        if (isPrintableAscii(text)) {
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
        for (int[] range : HIDDEN) {
            if (codePoint <= range[1]) {
                return codePoint < range[0];
            }
        }
        return true;
    }
}
