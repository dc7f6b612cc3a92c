package org.tallystick.benchmarks;

import java.util.Arrays;

/** The figure that stands for several runs. */
public final class Median {
    private Median() {}

    /** The middle one of at least one value, or the mean of the two in the middle. */
    public static double of(double... values) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }
}
