package org.tallystick.benchmarks.lab;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Sets what clients saw of real nodes beside what they saw in the simulator, for one manifest after another. */
final class WanComparison {
    /** By this part of the prediction the median and the throughput may differ from it. */
    static final double TOLERANCE = 0.15;

    /** The percentiles of the time to a receipt that both kinds of run report. */
    static final List<Integer> PERCENTILES = List.of(10, 25, 50, 75, 90, 99);

    private record Pair(Map<String, Object> simulated, Map<String, Object> real) {
        int validators() {
            return (int) Figures.number(simulated, "validators");
        }

        Difference latency(int percentile) {
            return new Difference(
                    Figures.number(simulated, "receipt_ms", "p" + percentile),
                    Figures.number(real, "finality_ms", "p" + percentile));
        }

        Difference throughput() {
            return new Difference(
                    Figures.number(simulated, "throughput_per_s"), Figures.number(real, "throughput_tps"));
        }
    }

    private record Difference(double simulated, double real) {
        double part() {
            return real / simulated - 1;
        }

        boolean isTolerated() {
            return Math.abs(part()) <= TOLERANCE;
        }
    }

    private final List<Pair> pairs = new ArrayList<>();

    /** Takes the figures of {@link LabMeasurement} and those of {@link RealRun}. */
    void add(Map<String, Object> simulated, Map<String, Object> real) {
        pairs.add(new Pair(simulated, real));
    }

    /** Whether the median and the throughput of every pair are within the tolerance. */
    boolean agrees() {
        return pairs.stream()
                .allMatch(pair ->
                        pair.latency(50).isTolerated() && pair.throughput().isTolerated());
    }

    /** A table for people, whose last line is the verdict. */
    List<String> lines() {
        List<String> lines = new ArrayList<>(List.of("validators  figure        simulated      real  difference"));
        for (Pair pair : pairs) {
            for (int percentile : List.of(50, 90, 99)) {
                lines.add(row(pair, "p" + percentile + ", ms", pair.latency(percentile)));
            }
            lines.add(row(pair, "transfers/s", pair.throughput()));
        }
        lines.add(String.format(
                Locale.ROOT,
                agrees()
                        ? "PASSED: p50 and throughput are within %.0f %% of the prediction"
                        : "FAILED: a p50 or a throughput is more than %.0f %% from the prediction",
                100 * TOLERANCE));
        return lines;
    }

    private static String row(Pair pair, String figure, Difference values) {
        return String.format(
                Locale.ROOT,
                "%10d  %-12s %10.1f %9.1f %+9.1f %%",
                pair.validators(),
                figure,
                values.simulated(),
                values.real(),
                100 * values.part());
    }

    /** As named fields, with all figures of each run. */
    Map<String, Object> fields() {
        List<Map<String, Object>> runs = new ArrayList<>();
        for (Pair pair : pairs) {
            Map<String, Object> run = new LinkedHashMap<>();
            run.put("validators", pair.validators());
            run.put("p50_ratio", Figures.round(1 + pair.latency(50).part()));
            run.put("throughput_ratio", Figures.round(1 + pair.throughput().part()));
            run.put("simulated", pair.simulated());
            run.put("real", pair.real());
            runs.add(run);
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("agrees", agrees());
        fields.put("runs", runs);
        return fields;
    }

    Chart chart(String network) {
        Chart chart = new Chart(
                "Real sockets beside the simulator, network " + network,
                "percentile of the transfers",
                "ms from submission to receipt");
        for (Pair pair : pairs) {
            for (int percentile : PERCENTILES) {
                Difference latency = pair.latency(percentile);
                chart.add(pair.validators() + " validators, real", percentile, latency.real());
                chart.add(pair.validators() + " validators, simulated", percentile, latency.simulated());
            }
        }
        return chart;
    }
}
