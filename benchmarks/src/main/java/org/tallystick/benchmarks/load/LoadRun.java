package org.tallystick.benchmarks.load;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.benchmarks.load.driver.LoadDriver;
import tools.jackson.databind.JsonNode;

/**
 * One scenario on one commit, as the responses of its {@link LoadDriver}.
 *
 * @param commit the {@linkplain CommitBuild#name name} of the commit, or {@link EtcdInstallation#NAME}
 * @param warmup empty for a scenario without one
 */
record LoadRun(
        LoadScenario scenario, String commit, Optional<JsonNode> warmup, List<JsonNode> rounds, JsonNode summary) {
    boolean isOfCheckout() {
        return commit.equals(CommitBuild.CHECKOUT);
    }

    /** The mean of a field over the rounds, so that a stall in any round counts. */
    double mean(String field) {
        return rounds.stream()
                .mapToDouble(round -> round.get(field).asDouble())
                .average()
                .orElseThrow();
    }

    double rate() {
        return mean("per_s");
    }

    /** The rate of one round, counted from 0. */
    double rate(int round) {
        return rounds.get(round).get("per_s").asDouble();
    }

    /** The CPU time of all the system's processes for one operation, in milliseconds. */
    double cpuPerOperation() {
        return mean("cpu_ms_per_op");
    }

    /** The median latency of the operations of all rounds, in milliseconds. */
    double p50() {
        return summary.get("p50_ms").asDouble();
    }

    double p99() {
        return summary.get("p99_ms").asDouble();
    }

    double bytesPerWrite() {
        return summary.get("disk_bytes").asDouble() / summary.get("writes").asDouble();
    }

    /** What the read-back found. Only this checkout has to keep the order of appends, which earlier commits did not promise. */
    List<String> problems() {
        List<String> problems = new ArrayList<>();
        summary.get("problems").forEach(problem -> problems.add(problem.asString()));
        long reordered = summary.get("reordered").asLong();
        if (isOfCheckout() && reordered > 0) {
            problems.add(reordered + " appends are out of order");
        }
        return problems.stream()
                .map(problem -> scenario + " on " + commit + ": " + problem)
                .toList();
    }

    Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("scenario", scenario.toString());
        fields.put("commit", commit);
        fields.put("in_flight", scenario.inFlight());
        fields.put("per_s", rate());
        summary.properties().forEach(field -> fields.put(field.getKey(), field.getValue()));
        warmup.ifPresent(response -> fields.put("warmup", response));
        fields.put("rounds", rounds);
        return fields;
    }
}
