package org.tallystick.benchmarks.cold;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.tallystick.benchmarks.Median;

/** Runs two variants and evaluates each {@link Goal} on their medians. */
final class ColdComparison {
    private static final String ROW = "%-27s %9s %9s %6s  %-7s  %s";
    private static final Set<String> COUNT_FIELDS = Set.of(
            "clients",
            "throughput_tps",
            "finality_ms",
            "core_ms_per_tx",
            "rss_mb_per_node",
            "blocks",
            "per_block",
            "per_block_by_thread");

    private final Map<Scenario, List<ClusterResult>> before = new EnumMap<>(Scenario.class);
    private final Map<Scenario, List<ClusterResult>> after = new EnumMap<>(Scenario.class);

    private ColdComparison() {}

    /**
     * Runs each scenario on both variants back to back, in alternating order, so that changes in machine speed affect both.
     */
    static ColdComparison measure(BenchmarkVariant earlier, BenchmarkVariant later, int rounds)
            throws IOException, InterruptedException {
        ColdComparison comparison = new ColdComparison();
        for (int turn = 0; turn < rounds; turn++) {
            boolean earlierFirst = turn % 2 == 0;
            for (Scenario scenario : Scenario.values()) {
                if (earlierFirst) {
                    run(earlier, scenario, comparison.before);
                }
                run(later, scenario, comparison.after);
                if (!earlierFirst) {
                    run(earlier, scenario, comparison.before);
                }
            }
        }
        return comparison;
    }

    private static void run(BenchmarkVariant variant, Scenario scenario, Map<Scenario, List<ClusterResult>> results)
            throws IOException, InterruptedException {
        results.computeIfAbsent(scenario, unused -> new ArrayList<>()).add(variant.run(scenario.options()));
    }

    private static double[] samples(Goal goal, Map<Scenario, List<ClusterResult>> results) {
        return results.get(goal.scenario()).stream().mapToDouble(goal::metricOf).toArray();
    }

    /** Returns the value to compare with the target. */
    private double value(Goal goal) {
        double median = Median.of(samples(goal, after));
        return goal.isRelative() ? median / Median.of(samples(goal, before)) : median;
    }

    /** The goals that were not met. */
    List<Goal> missed() {
        return Arrays.stream(Goal.values())
                .filter(goal -> !goal.isMetBy(value(goal)))
                .toList();
    }

    /** Returns the ordered report fields, including each round's result. */
    Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        Map<String, Object> rounds = new LinkedHashMap<>();
        for (Goal goal : Goal.values()) {
            fields.put(goal.field(), Double.isNaN(value(goal)) ? null : Math.round(value(goal) * 1000) / 1000.0);
            Map<String, Object> runs = new LinkedHashMap<>();
            runs.put("figure", goal.label());
            runs.put("options", goal.scenario().options());
            if (goal.isRelative()) {
                runs.put("before", samples(goal, before));
            }
            runs.put("after", samples(goal, after));
            rounds.put(goal.field(), runs);
        }
        fields.put("missed", missed().stream().map(Goal::field).toList());
        fields.put("turns", rounds);
        fields.put("same_flags", !flags(before).isEmpty() && flags(before).equals(flags(after)));
        fields.put("node_flags", Map.of("before", flags(before), "after", flags(after)));
        fields.put("differences", differences());
        fields.put("counts", counts());
        fields.put("limits", after.get(Scenario.SATURATED).get(0).fields().get("limits"));
        return fields;
    }

    private static List<String> flags(Map<Scenario, List<ClusterResult>> results) {
        return results.get(Scenario.DEFAULT).get(0).nodeFlags();
    }

    /** Lists what differs between the sides, apart from the code of the node. */
    private List<String> differences() {
        List<String> differences = new ArrayList<>();
        differences.add("each side runs its own load generator and has its own CDS archive");
        if (!before.get(Scenario.DEFAULT).get(0).has("per_block")) {
            differences.add("before: the nodes count nothing, and get requests on standard input");
        }
        if (flags(before).isEmpty() || flags(after).isEmpty()) {
            differences.add("the JVM flags of the nodes could not be observed");
            return differences;
        }
        flags(before).stream()
                .filter(flag -> !flags(after).contains(flag))
                .forEach(flag -> differences.add("only before: " + flag));
        flags(after).stream()
                .filter(flag -> !flags(before).contains(flag))
                .forEach(flag -> differences.add("only after: " + flag));
        return differences;
    }

    /** Returns this checkout's figures for each scenario, all from its run with the median throughput. */
    private Map<String, Object> counts() {
        Map<String, Object> counts = new LinkedHashMap<>();
        after.forEach((scenario, runs) -> {
            ClusterResult median = runs.stream()
                    .sorted(Comparator.comparingDouble(run -> run.number("throughput_tps")))
                    .toList()
                    .get((runs.size() - 1) / 2);
            Map<String, Object> figures = new LinkedHashMap<>(median.fields());
            figures.keySet().retainAll(COUNT_FIELDS);
            counts.put(scenario.field(), figures);
        });
        return counts;
    }

    /** Returns a summary of at most 80 columns. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add(String.format(Locale.ROOT, ROW, "medians", "before", "after", "ratio", "goal", "")
                .stripTrailing());
        for (Goal goal : Goal.values()) {
            lines.add(String.format(
                    Locale.ROOT,
                    ROW,
                    goal.label(),
                    goal.isRelative() ? number(Median.of(samples(goal, before))) : "",
                    number(Median.of(samples(goal, after))),
                    goal.isRelative() ? number(value(goal)) : "",
                    goal.target(),
                    goal.isMetBy(value(goal)) ? "met" : "MISSED"));
        }
        lines.add("Apart from the code of the node, the sides differ in this:");
        differences().forEach(difference -> lines.add("  " + difference));
        return lines;
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, value >= 100 ? "%,.0f" : "%.2f", value);
    }
}
