package org.tallystick.benchmarks.load;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** The results of the command {@code load}, for the console and as JSON. */
final class LoadReport {
    private final List<LoadRun> runs;
    private final Map<LoadGoal, Double> results = new EnumMap<>(LoadGoal.class);

    LoadReport(List<LoadRun> runs) {
        this.runs = List.copyOf(runs);
        for (LoadGoal goal : LoadGoal.values()) {
            goal.valueIn(runs).ifPresent(value -> results.put(goal, value));
        }
    }

    /** Whether every write was read back, and every measured target is met. */
    boolean hasPassed() {
        return problems().isEmpty()
                && results.entrySet().stream()
                        .allMatch(result -> result.getKey().isMetBy(result.getValue()));
    }

    private List<String> problems() {
        return runs.stream().flatMap(run -> run.problems().stream()).toList();
    }

    Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        results.forEach((goal, value) -> fields.put(goal.field(), value));
        fields.put("runs", runs.stream().map(LoadRun::fields).toList());
        return fields;
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("scenario        commit     in flight   writes/s    p50 ms    p99 ms   JIT   warm-up");
        runs.forEach(run -> lines.add(row(run)));
        if (!results.isEmpty()) {
            lines.add("");
            lines.add("result                  value   target");
        }
        results.forEach((goal, value) -> lines.add(String.format(
                Locale.ROOT,
                "%-20s %8.2f   %-9s %s",
                goal.field(),
                value,
                goal.target(),
                goal.isMetBy(value) ? "met" : "MISSED")));
        lines.add("");
        lines.addAll(problems().isEmpty() ? List.of("Every write was read back.") : problems());
        return lines;
    }

    private static String row(LoadRun run) {
        return String.format(
                Locale.ROOT,
                "%-15s %-10s %,9d %,10.0f %,9.2f %,9.2f %3.0f %%   %s",
                run.scenario(),
                run.commit(),
                run.scenario().inFlight(),
                run.rate(),
                run.p50(),
                run.p99(),
                100 * run.mean("jit_share"),
                run.warmup().map(LoadReport::describeWarmup).orElse("none"));
    }

    static String describeWarmup(JsonNode warmup) {
        return Math.round(warmup.get("seconds").asDouble()) + " s"
                + (warmup.get("settled").asBoolean() ? "" : ", JIT not settled");
    }
}
