package org.tallystick.benchmarks.realnodes;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.benchmarks.lab.ResultValues;
import org.tallystick.benchmarks.lab.SteadyStateRun;

/** Compares the client latency of real nodes with that of the simulator, per manifest. */
final class WanComparison {
    /** The allowed error of the simulator, relative to the real latency. */
    static final double TOLERANCE = 0.15;

    /** Above this utilization of the machine's processors, the nodes delay one another. */
    static final double MAX_CPU_UTILIZATION = 0.7;

    private static final List<Integer> PERCENTILES = List.of(50, 90, 99);

    /** The 99th percentile of a short run rests on a few requests, so it is only reported. */
    private static final List<Integer> CHECKED_PERCENTILES = List.of(50, 90);

    private record Pair(Map<String, Object> simulated, Map<String, Object> real) {
        double simulatedMillis(int percentile) {
            return ResultValues.number(simulated, "receipt_p" + percentile + "_ms");
        }

        double realMillis(int percentile) {
            return ResultValues.number(real, "finality_ms", "p" + percentile);
        }

        double error(int percentile) {
            return simulatedMillis(percentile) / realMillis(percentile) - 1;
        }

        boolean agrees() {
            return saturationOf(real).isEmpty()
                    && CHECKED_PERCENTILES.stream().allMatch(percentile -> Math.abs(error(percentile)) <= TOLERANCE);
        }

        String row() {
            StringBuilder row =
                    new StringBuilder("| `" + simulated.get("engine") + "` | " + simulated.get("validators"));
            for (int percentile : PERCENTILES) {
                row.append(String.format(
                        Locale.ROOT,
                        " | %.0f / %.0f | %+.1f %%",
                        simulatedMillis(percentile),
                        realMillis(percentile),
                        100 * error(percentile)));
            }
            String verdict =
                    saturationOf(real).map(cause -> "saturated: " + cause).orElse(agrees() ? "agrees" : "differs");
            return row
                    + String.format(
                            Locale.ROOT,
                            " | %.0f / %.0f %% | %s |",
                            100 * clusterCpu(real),
                            100 * machineCpu(real),
                            verdict);
        }
    }

    private final List<Pair> pairs = new ArrayList<>();

    /** Returns why a real run measured the machine rather than the protocol; empty if it did not. */
    static Optional<String> saturationOf(Map<String, Object> real) {
        if (machineCpu(real) > MAX_CPU_UTILIZATION) {
            return Optional.of(String.format(Locale.ROOT, "CPU above %.0f %%", 100 * MAX_CPU_UTILIZATION));
        }
        // All nodes work on a block at once, so they queue for the processors even if these are mostly idle.
        if (blockMillisPerProcessor(real) > ResultValues.number(real, "finality_ms", "p50") / 2) {
            return Optional.of("too many nodes for the processors");
        }
        // Requests without a receipt are missing from the real percentiles.
        if (Stream.of("refused", "indeterminate").anyMatch(count -> ResultValues.number(real, count) > 0)) {
            return Optional.of("requests shed");
        }
        if (ResultValues.number(real, "placement", "router", "lost") > 0) {
            return Optional.of("packets lost");
        }
        return Optional.empty();
    }

    /** The share of all processors that the nodes and the load generator used. */
    private static double clusterCpu(Map<String, Object> real) {
        double millisPerSecond =
                ResultValues.number(real, "core_ms_per_tx") * ResultValues.number(real, "requests_per_s");
        return millisPerSecond / 1000 / ResultValues.number(real, "limits", "processors");
    }

    private static double blockMillisPerProcessor(Map<String, Object> real) {
        return ResultValues.number(real, "per_block", "cpu_ms")
                * ResultValues.number(real, "nodes")
                / ResultValues.number(real, "limits", "processors");
    }

    private static double machineCpu(Map<String, Object> real) {
        return Math.max(clusterCpu(real), ResultValues.number(real, "machine_cpu_utilization"));
    }

    /** Adds the metrics of a {@link SteadyStateRun} and a {@link RealRun}. */
    void add(Map<String, Object> simulated, Map<String, Object> real) {
        pairs.add(new Pair(simulated, real));
    }

    /** Whether no real run was saturated, and all checked percentiles are within the tolerance. */
    boolean agrees() {
        return pairs.stream().allMatch(Pair::agrees);
    }

    /** Returns the lines of a Markdown table. */
    List<String> table() {
        List<String> lines = new ArrayList<>(List.of(
                "| engine | validators | p50 simulated / real, ms | error | p90, ms | error | p99, ms | error"
                        + " | CPU of the cluster / machine | result |",
                "|---|--:|--:|--:|--:|--:|--:|--:|--:|---|"));
        pairs.forEach(pair -> lines.add(pair.row()));
        return lines;
    }

    String verdict() {
        if (pairs.stream().anyMatch(pair -> saturationOf(pair.real()).isPresent())) {
            return "FAILED: a saturated run says nothing about the simulator; repeat the command on an idle machine, or"
                    + " with a lower --rate or fewer --validators";
        }
        return String.format(
                Locale.ROOT,
                agrees()
                        ? "PASSED: the simulated p50 and p90 are within %.0f %% of the real ones"
                        : "FAILED: a simulated p50 or p90 is more than %.0f %% from the real one",
                100 * TOLERANCE);
    }

    /** Returns the report fields, with all metrics of each run. */
    Map<String, Object> fields() {
        List<Map<String, Object>> runs = new ArrayList<>();
        for (Pair pair : pairs) {
            Map<String, Object> run = new LinkedHashMap<>();
            run.put("saturated", saturationOf(pair.real()).isPresent());
            PERCENTILES.forEach(
                    percentile -> run.put("p" + percentile + "_error", ResultValues.round(pair.error(percentile))));
            run.put("simulated", pair.simulated());
            run.put("real", pair.real());
            runs.add(run);
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("agrees", agrees());
        fields.put("runs", runs);
        return fields;
    }
}
