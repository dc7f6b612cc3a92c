package org.tallystick.benchmarks;

import java.util.Locale;

/** Prints results to standard output. */
public final class Output {
    private Output() {}

    /** Prints one line. Numbers have the same form in every locale. */
    public static void say(String format, Object... values) {
        System.out.printf(Locale.ROOT, format + "%n", values);
    }
}
