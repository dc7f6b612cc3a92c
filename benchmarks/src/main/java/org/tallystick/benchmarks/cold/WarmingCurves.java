package org.tallystick.benchmarks.cold;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.tallystick.benchmarks.lab.Chart;

/**
 * Throughput over time of each variant, with 800 clients.
 *
 * @param runs the results by variant name
 * @param seconds the length of each run
 */
record WarmingCurves(Map<String, ClusterResult> runs, int seconds) {
    private static final int FIRST_MINUTE = 60;

    /** The number of seconds at the end of a run that count as warmed up. */
    private static final int WARM = 30;

    /** Seconds per chart point. */
    private static final int STEP = 10;

    private static final String BOUND = "bound.bare_provider_tps";

    static WarmingCurves measure(Map<String, BenchmarkVariant> variants, int seconds)
            throws IOException, InterruptedException {
        String options = "--clients 800 --warmup " + (seconds - WARM) + "s --duration " + WARM + "s";
        Map<String, ClusterResult> runs = new LinkedHashMap<>();
        for (Map.Entry<String, BenchmarkVariant> contender : variants.entrySet()) {
            runs.put(contender.getKey(), contender.getValue().run(options));
        }
        return new WarmingCurves(runs, seconds);
    }

    /**
     * The ceiling for unbatched verification with the provider; batch verification can be faster. Uses the best of all runs,
     * because a slow sample would inflate the nodes' ratio.
     */
    private double bound() {
        return runs.values().stream()
                .mapToDouble(run -> run.number(BOUND))
                .max()
                .orElseThrow();
    }

    String svg() {
        Chart chart = new Chart("Four new nodes under 800 clients", "seconds of load", "final transfers per second");
        runs.forEach((name, run) -> {
            for (int end = STEP; end <= seconds; end += STEP) {
                chart.add(name, end, run.rate(end - STEP, end));
            }
        });
        chart.limit("signatures alone", bound());
        return chart.svg();
    }

    /** The full result of each run, keyed by name. */
    Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        runs.forEach((name, run) -> fields.put(name, run.fields()));
        return fields;
    }

    /** Returns a summary of at most 80 columns. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add(String.format(Locale.ROOT, "transfers/s, and their part of the bare provider's %,.0f/s", bound()));
        runs.forEach((name, run) -> lines.add(String.format(
                Locale.ROOT,
                "  %-18s first minute %s, warm %s",
                name,
                withShare(run.rate(0, FIRST_MINUTE)),
                withShare(run.number("throughput_tps")))));
        return lines;
    }

    private String withShare(double rate) {
        return String.format(Locale.ROOT, "%,.0f (%.2f)", rate, rate / bound());
    }
}
