package org.tallystick.benchmarks.cluster.workload;

import java.util.Arrays;
import java.util.random.RandomGenerator;

/**
 * A Zipf sampler: item i, counted from 0, has a probability proportional to 1 / (i + 1)<sup>skew</sup>. It searches the
 * cumulative distribution, so it is exact for every skew and uses 8 bytes per item. Immutable.
 */
final class Zipf {
    private final int items;

    /** Cumulative item weights; empty if there is no skew. */
    private final double[] cumulative;

    /** Requires at least two items. A skew of 0 gives the uniform distribution. */
    Zipf(int items, double skew) {
        this.items = items;
        this.cumulative = new double[skew == 0 ? 0 : items];
        double sum = 0;
        for (int i = 0; i < cumulative.length; i++) {
            sum += StrictMath.pow(i + 1, -skew);
            cumulative[i] = sum;
        }
    }

    int next(RandomGenerator random) {
        if (cumulative.length == 0) {
            return random.nextInt(items);
        }
        int found = Arrays.binarySearch(cumulative, random.nextDouble() * cumulative[items - 1]);
        return found >= 0 ? found : -found - 1;
    }

    /** Samples an item other than the given one. */
    int nextExcept(int other, RandomGenerator random) {
        int item = next(random);
        while (item == other) {
            item = next(random);
        }
        return item;
    }
}
