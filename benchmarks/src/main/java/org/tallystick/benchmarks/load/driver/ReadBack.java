package org.tallystick.benchmarks.load.driver;

import java.util.ArrayList;
import java.util.List;

/** Compares the values that were read with those that were written. Not thread-safe. */
final class ReadBack {
    private long read;
    private long wrong;

    /** Checks the value that was read for the write with a number. */
    void check(long number, String value) {
        read++;
        if (!RandomText.of(number).equals(value)) {
            wrong++;
        }
    }

    /** Returns the problems, given the number of acknowledged writes. */
    List<String> problems(long writes) {
        List<String> problems = new ArrayList<>();
        if (read != writes) {
            problems.add(writes + " writes were acknowledged, but " + read + " were read back");
        }
        if (wrong > 0) {
            problems.add(wrong + " values differ from those that were written");
        }
        return problems;
    }
}
