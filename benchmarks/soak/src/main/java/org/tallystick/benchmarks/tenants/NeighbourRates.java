package org.tallystick.benchmarks.tenants;

import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * Final transfers per second of all busy ledgers, in three phases that lie close together.
 *
 * @param baseline while the hostile tenant is suspended
 * @param flooded while it floods
 * @param full while it floods with its disk quota used up
 */
record NeighbourRates(double baseline, double flooded, double full) {
    static double mean(List<NeighbourRates> samples, ToDoubleFunction<NeighbourRates> kind) {
        return samples.stream().mapToDouble(kind).average().orElseThrow();
    }

    /** The mean rate of one kind of phase, relative to the baseline phases. */
    static double ratio(List<NeighbourRates> samples, ToDoubleFunction<NeighbourRates> kind) {
        return mean(samples, kind) / mean(samples, NeighbourRates::baseline);
    }

    /** The standard error of {@link #ratio}, treated as a ratio estimator over paired samples. Needs at least two samples. */
    static double standardError(List<NeighbourRates> samples, ToDoubleFunction<NeighbourRates> kind) {
        double ratio = ratio(samples, kind);
        double squares = mean(samples, sample -> Math.pow(kind.applyAsDouble(sample) - ratio * sample.baseline(), 2));
        return Math.sqrt(squares / (samples.size() - 1)) / mean(samples, NeighbourRates::baseline);
    }
}
