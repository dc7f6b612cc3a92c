package org.tallystick.testkit;

import org.tallystick.support.Experimental;

/** The length of a {@link LongRun}: short, unless the system property {@code tallystick.runs} is {@code full}. */
@Experimental
public final class RunLength {
    private RunLength() {}

    /** Whether tests run at their full length. */
    public static boolean isFull() {
        return "full".equals(System.getProperty("tallystick.runs"));
    }

    /** The number of rounds, seeds or samples for this run. */
    public static int of(int shortForm, int fullForm) {
        return isFull() ? fullForm : shortForm;
    }
}
