package org.tallystick.benchmarks.testnet;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.tallystick.benchmarks.cluster.counters.BlockCosts;

/**
 * The result of the {@code testnet} benchmark. Its fields have the names of the {@code cluster} benchmark's.
 *
 * @param clients the closed-loop clients
 * @param window the measured time
 * @param latencies of the transfers that became final in the window, in microseconds
 * @param clientCpu the CPU time of the clients' process in the window
 * @param costs what the nodes did for each block
 * @param residentMegabytes each node's resident memory at the end of the window
 * @param firstFinal from starting the nodes until all are ready and a call is final
 * @param problems empty if every transfer succeeded, and all balances are right
 */
record TestnetReport(
        int clients,
        Duration window,
        Histogram latencies,
        Duration clientCpu,
        BlockCosts costs,
        List<Long> residentMegabytes,
        Duration firstFinal,
        List<String> problems) {
    private static final int MAX_PROBLEMS = 5;

    private double throughput() {
        return latencies.getTotalCount() * 1e9 / window.toNanos();
    }

    private double millis(double percentile) {
        return latencies.getValueAtPercentile(percentile) / 1000.0;
    }

    private double clientMillis() {
        return clientCpu.toNanos() / 1e6 / Math.max(1, latencies.getTotalCount());
    }

    Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("nodes", residentMegabytes.size());
        fields.put("clients", clients);
        fields.put("duration_s", window.toMillis() / 1000.0);
        fields.put("throughput_tps", Math.round(throughput() * 10) / 10.0);
        fields.put("finality_ms", Map.of("p50", millis(50), "p99", millis(99), "max", millis(100)));
        fields.put("client_cpu_ms_per_tx", Math.round(clientMillis() * 1000) / 1000.0);
        fields.put("rss_mb_per_node", residentMegabytes);
        fields.put("first_final_ms", firstFinal.toMillis());
        fields.putAll(costs.fields());
        fields.put("good", problems.isEmpty());
        fields.put("problems", problems);
        return fields;
    }

    /** Returns a summary of at most 80 columns, unless it has problems, ending with the verdict. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add(String.format(
                Locale.ROOT,
                "%d standalone nodes, %d remote clients, %d s",
                residentMegabytes.size(),
                clients,
                window.toSeconds()));
        row(lines, "throughput", "%,.0f transfers/s", throughput());
        row(lines, "finality", "p50 %.1f ms, p99 %.1f ms, max %.1f ms", millis(50), millis(99), millis(100));
        row(lines, "clients", "%.2f ms of CPU time per transfer", clientMillis());
        lines.addAll(costs.lines());
        double resident =
                residentMegabytes.stream().mapToLong(Long::longValue).average().orElse(0);
        row(lines, "memory", "%,.0f MB per node at the end", resident);
        row(lines, "start", "first call final after %.1f s", firstFinal.toMillis() / 1000.0);
        problems.stream().limit(MAX_PROBLEMS).forEach(problem -> lines.add("  PROBLEM: " + problem));
        lines.add(
                problems.isEmpty()
                        ? "PASSED: every transfer succeeded, and all nodes have the right balances"
                        : "FAILED: " + problems.size() + " problems; --json FILE lists them");
        return lines;
    }

    private static void row(List<String> lines, String name, String format, Object... values) {
        lines.add(String.format(Locale.ROOT, "  %-16s %s", name, String.format(Locale.ROOT, format, values)));
    }
}
