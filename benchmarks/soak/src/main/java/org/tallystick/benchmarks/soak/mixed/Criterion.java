package org.tallystick.benchmarks.soak.mixed;

import java.util.List;
import java.util.function.ToLongFunction;

/** Judges how one resource of one node has developed over a run. */
sealed interface Criterion {
    /**
     * One measurement.
     *
     * @param minute the time since the start of the load
     * @param height the node's block height at that time
     * @param writes the number of acknowledged calls at that time
     * @param value in the unit of the resource
     */
    record Reading(double minute, long height, long writes, double value) {}

    /** A figure that is derived from the readings, and the most that it may be. A figure that is not a number fails. */
    record Finding(double figure, double limit) {
        boolean passed() {
            return figure <= limit;
        }
    }

    /** Judges readings that are evenly spaced in time, oldest first. */
    Finding judge(List<Reading> readings);

    /** Says what the figure of a finding is. */
    String figureName();

    /**
     * Levelling off: the last third of the run exceeds the middle third by at most the tolerance, or by the slack if that is more. The first
     * third is for caches to fill.
     *
     * @param quantile represents a third; above 0, and at most 1
     * @param slack the step in which the resource is allocated or freed
     * @param tolerance a share of the middle third
     */
    record Plateau(double quantile, double slack, double tolerance) implements Criterion {
        /** For threads and files. A leak of one in each epoch or backup fails, however many there are. */
        static final Plateau COUNT = new Plateau(0.5, 1, 0);

        static final double TOLERANCE = 0.03;
        private static final int MIN_READINGS = 9;

        /** Uses the 90th percentile, which follows the peaks of a sawtooth and ignores single spikes. */
        Plateau(double slack) {
            this(0.9, slack, TOLERANCE);
        }

        @Override
        public Finding judge(List<Reading> readings) {
            if (readings.size() < MIN_READINGS) {
                return new Finding(Double.NaN, slack);
            }
            int third = readings.size() / 3;
            int end = readings.size();
            double middle = percentile(readings.subList(end - 2 * third, end - third));
            double last = percentile(readings.subList(end - third, end));
            return new Finding(last - middle, Math.max(slack, tolerance * middle));
        }

        private double percentile(List<Reading> readings) {
            double[] sorted =
                    readings.stream().mapToDouble(Reading::value).sorted().toArray();
            return sorted[(int) Math.ceil(quantile * sorted.length) - 1];
        }

        @Override
        public String figureName() {
            return "rise in the last third";
        }
    }

    /** For a resource that grows by design until a documented limit, which a run need not reach. */
    record Ceiling(double limit) implements Criterion {
        @Override
        public Finding judge(List<Reading> readings) {
            return new Finding(
                    readings.stream().mapToDouble(Reading::value).max().orElse(Double.NaN), limit);
        }

        @Override
        public String figureName() {
            return "maximum";
        }
    }

    /**
     * For data, in MiB, that is kept for ever by design: the least-squares slope after the first third of the run.
     *
     * @param item what the data grows with
     * @param count the number of such items at a reading
     */
    record GrowthRate(double maxBytesPerItem, String item, ToLongFunction<Reading> count) implements Criterion {
        @Override
        public Finding judge(List<Reading> readings) {
            List<Reading> later = readings.subList(readings.size() / 3, readings.size());
            double mean = later.stream().mapToLong(count).average().orElse(0);
            double covariance = 0;
            double variance = 0;
            for (Reading reading : later) {
                double offset = count.applyAsLong(reading) - mean;
                covariance += offset * reading.value();
                variance += offset * offset;
            }
            return new Finding(covariance / variance * Resource.MIB, maxBytesPerItem);
        }

        @Override
        public String figureName() {
            return "bytes per " + item;
        }
    }
}
