package org.tallystick.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;
import org.tallystick.benchmarks.Json;
import tools.jackson.databind.JsonNode;

class LoadReportTest {
    private static final String OTHER = "ff8fb3d0e";

    private static LoadRun run(LoadScenario scenario, String commit, double p50, int reordered, double... rates) {
        List<JsonNode> rounds = DoubleStream.of(rates)
                .mapToObj(rate -> Json.parse(Json.text(Map.of("per_s", rate, "jit_share", 0))))
                .toList();
        Map<String, Object> summary = Map.of(
                "p50_ms",
                p50,
                "p99_ms",
                30,
                "writes",
                10,
                "disk_bytes",
                6_000,
                "reordered",
                reordered,
                "problems",
                List.of());
        return new LoadRun(scenario, commit, Optional.empty(), rounds, Json.parse(Json.text(summary)));
    }

    private static LoadRun ofCheckout(LoadScenario scenario, double... rates) {
        return run(scenario, CommitBuild.CHECKOUT, 10, 0, rates);
    }

    @Test
    void aComparisonHasTheRatiosOfThisCheckoutToTheOtherCommit() {
        List<LoadRun> runs = new ArrayList<>(List.of(ofCheckout(LoadScenario.DISK, 1)));
        for (LoadScenario scenario : LoadScenario.values()) {
            if (scenario.isCompared()) {
                runs.add(run(scenario, OTHER, 20, 0, 100, 100));
                runs.add(ofCheckout(scenario, 400, 600));
            }
        }
        LoadReport report = new LoadReport(runs);
        Map<String, Object> fields = report.fields();

        assertThat(fields.remove("runs")).isInstanceOf(List.class);
        assertThat(fields)
                .containsExactly(
                        entry("log_ratio", 5.0),
                        entry("log_cluster_ratio", 5.0),
                        entry("kv_ratio", 5.0),
                        entry("contract_ratio", 5.0),
                        entry("remote_ratio", 5.0),
                        entry("lone_p50_ratio", 0.5),
                        entry("tail", 3.0),
                        entry("bytes_per_entry", 600.0));
        assertThat(report.hasPassed()).isTrue();
    }

    @Test
    void aMissedTargetFails() {
        LoadReport report =
                new LoadReport(List.of(run(LoadScenario.LOG, OTHER, 10, 0, 100), ofCheckout(LoadScenario.LOG, 84)));
        assertThat(report.hasPassed()).isFalse();
        assertThat(report.lines()).anyMatch(line -> line.matches("log_ratio +0.84 +>= 0.85 +MISSED"));
    }

    @Test
    void aBaselineWithoutWritesMeetsNoTarget() {
        List<LoadRun> runs = List.of(run(LoadScenario.LOG, OTHER, 10, 0, 0), ofCheckout(LoadScenario.LOG, 100));
        assertThat(new LoadReport(runs).hasPassed()).isFalse();
    }

    @Test
    void onlyThisCheckoutMustKeepTheOrder() {
        assertThat(new LoadReport(List.of(run(LoadScenario.LOG, OTHER, 10, 2, 1))).hasPassed())
                .isTrue();
        assertThat(new LoadReport(List.of(run(LoadScenario.LOG, CommitBuild.CHECKOUT, 10, 2, 1))).hasPassed())
                .isFalse();
    }

    @Test
    void theLastMillionIsComparedWithTheSecond() {
        LoadReport report = new LoadReport(List.of(ofCheckout(LoadScenario.VOLUME, 50, 100, 90, 40)));
        assertThat(report.fields()).containsEntry("last_million_ratio", 0.4);
        assertThat(report.hasPassed()).isFalse();
    }
}
