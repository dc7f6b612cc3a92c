package org.tallystick.benchmarks.lab;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.benchmarks.lab.ResultPage.Column;

/** Chooses the columns and charts for the results of a {@link Sweep} of simulated runs. */
final class CompareReport {
    private static final List<Column> COLUMNS = Stream.of(
                    "engine",
                    "validators",
                    "network",
                    "faults",
                    "seed",
                    "throughput_per_s",
                    "finality_p50_ms",
                    "finality_p99_ms",
                    "finality_p50_delays",
                    "three_delay_bound_ms",
                    "finality_p50_to_bound",
                    "receipt_p50_ms",
                    "receipt_p99_ms",
                    "messages_per_commit",
                    "bytes_per_commit",
                    "abandoned_blocks",
                    "recovery_ms",
                    "forks",
                    "safety",
                    "liveness",
                    "trace_hash",
                    "manifest_hash")
            .map(Column::of)
            .toList();

    private final Sweep sweep;
    private final List<Map<String, Object>> results;

    CompareReport(Sweep sweep, List<Map<String, Object>> results) {
        this.sweep = sweep;
        this.results = results;
    }

    ResultPage page() {
        String about = String.format(
                Locale.ROOT,
                "Network %s, load %s, clients busy for %d s of simulated time, %d seed(s) from %d; %d of %d runs."
                        + " Each run is repeated exactly by its settings and seed.",
                sweep.network(),
                sweep.load(),
                Duration.ofNanos(sweep.durationNanos()).toSeconds(),
                sweep.seeds(),
                sweep.firstSeed(),
                results.size(),
                sweep.runs().size());
        return new ResultPage("Consensus engines compared", List.of(about), charts(), COLUMNS, results);
    }

    private List<Chart> charts() {
        List<Chart> charts = new ArrayList<>();
        charts.add(overValidators("Finality from proposal, median", "ms", "finality_p50_ms"));
        charts.add(overValidators("Finality from proposal, 99th percentile", "ms", "finality_p99_ms"));
        charts.add(overValidators("Finality in units of the bound of three delays", "times", "finality_p50_to_bound"));
        charts.add(overValidators("Throughput", "transactions per second", "throughput_per_s"));
        charts.add(overValidators("Messages for each block", "messages", "messages_per_commit"));
        charts.add(overValidators("Bytes for each block", "bytes", "bytes_per_commit"));
        charts.add(overValidators("Blocks made that did not become final", "part", "abandoned_blocks"));
        charts.add(overValidators("From healing to the next block", "ms", "recovery_ms"));
        charts.add(distribution());
        return charts;
    }

    /** One series per engine and fault list, averaged over seeds. */
    private Chart overValidators(String title, String unit, String metric) {
        Chart chart = new Chart(title, "validators", unit);
        Map<Point, Double> means = results.stream()
                .collect(Collectors.groupingBy(
                        Point::of, Collectors.averagingDouble(result -> ResultValues.number(result, metric))));
        means.forEach((point, mean) -> chart.add(point.line(), point.validators(), mean));
        return chart;
    }

    @SuppressWarnings("unchecked") // the type that LabMeasurement writes
    private Chart distribution() {
        Chart chart = new Chart(
                "Distribution of finality, without faults", "ms from proposal", "percent of blocks and nodes");
        for (Map<String, Object> result : results) {
            if (result.get("faults").equals("") && ResultValues.number(result, "seed") == sweep.firstSeed()) {
                List<Number> quantiles = (List<Number>) result.get("finality_percentiles_ms");
                for (int i = 0; i < quantiles.size(); i++) {
                    chart.add(
                            result.get("engine") + ", n = " + result.get("validators"),
                            quantiles.get(i).doubleValue(),
                            LabMeasurement.PERCENTILES[i]);
                }
            }
        }
        return chart;
    }

    /** A result's position in a chart. Results that differ only in their seeds share a point. */
    private record Point(String line, double validators) {
        static Point of(Map<String, Object> result) {
            String faults = String.valueOf(result.get("faults"));
            String line = result.get("engine") + (faults.isEmpty() ? "" : ", " + faults);
            return new Point(line, ResultValues.number(result, "validators"));
        }
    }
}
