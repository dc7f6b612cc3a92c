package org.tallystick.internal.code;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One of the {@linkplain InvalidCodeException#problems problems} in a contract's code, split into its parts.
 *
 * @param file the simple name of the source file; empty if the problem has no location
 * @param line from 1; 0 if the problem has no location
 */
public record Finding(String file, int line, String text) {
    private static final Pattern LOCATED = Pattern.compile("([^\\s:]+):(\\d{1,5}): (.*)", Pattern.DOTALL);

    /** Parses {@code Shop.java:12: text}, or a text without a location. */
    public static Finding parse(String problem) {
        Matcher parts = LOCATED.matcher(problem);
        return parts.matches()
                ? new Finding(parts.group(1), Integer.parseInt(parts.group(2)), parts.group(3))
                : new Finding("", 0, problem);
    }

    /** Returns {@code Shop.java:12}; empty if there is no location. */
    String location() {
        return file.isEmpty() ? "" : file + ":" + line;
    }

    @Override
    public String toString() {
        return file.isEmpty() ? text : location() + ": " + text;
    }
}
