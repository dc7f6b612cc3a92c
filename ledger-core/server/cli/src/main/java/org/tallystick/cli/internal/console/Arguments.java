package org.tallystick.cli.internal.console;

import java.util.Locale;

/**
 * Rejects incorrectly decoded input. Java decodes arguments, environment variables and file names by the locale and silently
 * replaces invalid bytes, so a call could otherwise sign text that the user never entered.
 */
public final class Arguments {
    private static final char REPLACEMENT = 0xFFFD;

    private Arguments() {}

    /**
     * Throws unless the text matches the caller's UTF-8 input.
     *
     * @param what describes the text in the error message; the text itself is omitted because a variable may contain a password
     */
    public static void requireIntact(String what, String text) {
        boolean isUnicode = Shell.LOCAL == Shell.WINDOWS; // see WindowsText
        requireIntact(what, text, isUnicode ? "UTF-8" : System.getProperty("sun.jnu.encoding", "UTF-8"));
    }

    public static void requireIntact(String what, String text, String encoding) {
        boolean isAscii = text.chars().allMatch(c -> c < 0x80);
        if (!isAscii && !encoding.toUpperCase(Locale.ROOT).equals("UTF-8")) {
            throw Exit.USAGE.because(what + " has characters that Java read as " + encoding
                    + "; nothing was done. Set LC_ALL to a UTF-8 locale that is installed, such as C.UTF-8");
        } else if (text.indexOf(REPLACEMENT) >= 0) {
            throw Exit.USAGE.because(what + " is not valid UTF-8; nothing was done. Convert it, as with iconv");
        } else if (text.endsWith("\r")) {
            throw Exit.USAGE.because(
                    what + " ends with a carriage return; nothing was done. Give the script or file Unix line endings");
        }
    }
}
