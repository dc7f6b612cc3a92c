package org.tallystick.benchmarks.jmh;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The JMH result of one benchmark and parameter set.
 *
 * @param suite the class, without the common package prefix
 * @param name the method
 * @param parameters the parameters as text; empty if there are none
 * @param score the mean
 * @param error half the confidence interval; NaN if there were too few samples
 * @param unit the unit of score and error
 * @param isRate whether higher is better
 * @param allocation bytes allocated per operation
 */
record JmhScore(
        String suite,
        String name,
        String parameters,
        double score,
        double error,
        String unit,
        boolean isRate,
        OptionalDouble allocation) {
    private static final String COMMON = "org.tallystick.";
    private static final String ALLOCATION = "gc.alloc.rate.norm";

    /** Reads a JMH JSON result file. */
    static List<JmhScore> read(Path file) throws IOException {
        List<JmhScore> scores = new ArrayList<>();
        for (JsonNode result : JsonMapper.builder().build().readTree(Files.readString(file))) {
            scores.add(of(result));
        }
        return scores;
    }

    private static JmhScore of(JsonNode result) {
        String full = result.get("benchmark").asString();
        int dot = full.lastIndexOf('.');
        StringBuilder parameters = new StringBuilder();
        JsonNode given = result.path("params");
        for (String key : given.propertyNames()) {
            parameters.append(' ').append(key).append('=').append(given.get(key).asString());
        }
        JsonNode primary = result.get("primaryMetric");
        JsonNode allocated = result.path("secondaryMetrics").path(ALLOCATION).path("score");
        return new JmhScore(
                full.substring(0, dot).replace(COMMON, "").replace("benchmarks.", ""),
                full.substring(dot + 1),
                parameters.toString().trim(),
                primary.get("score").asDouble(),
                primary.get("scoreError").isNumber() ? primary.get("scoreError").asDouble() : Double.NaN,
                primary.get("scoreUnit").asString(),
                result.get("mode").asString().equals("thrpt"),
                allocated.isNumber() ? OptionalDouble.of(allocated.asDouble()) : OptionalDouble.empty());
    }

    /** Whether this is a baseline for the hardware or an underlying library. */
    boolean isBaseline() {
        return name.startsWith("raw");
    }

    /** Whether the given result is a baseline for this one. */
    boolean hasBaseline(JmhScore baseline) {
        return baseline.isBaseline() && baseline.suite.equals(suite) && baseline.parameters.equals(parameters);
    }

    /** Returns the speed relative to another score. */
    double ratioTo(JmhScore other) {
        return isRate ? score / other.score : other.score / score;
    }

    /** Microseconds per operation. */
    double micros() {
        String time = isRate ? unit.substring("ops/".length()) : unit.substring(0, unit.indexOf('/'));
        double unitMicros = switch (time) {
            case "ns" -> 1e-3;
            case "us" -> 1;
            case "ms" -> 1e3;
            case "s" -> 1e6;
            case "min" -> 60e6;
            default -> throw new IllegalStateException("JMH has no unit " + unit);
        };
        return isRate ? unitMicros / score : unitMicros * score;
    }

    /** Suite, method and parameters. */
    String title() {
        return (suite + "." + name + " " + parameters).trim();
    }
}
