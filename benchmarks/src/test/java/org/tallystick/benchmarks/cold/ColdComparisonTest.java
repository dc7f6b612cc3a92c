package org.tallystick.benchmarks.cold;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ColdComparisonTest {
    private final List<String> order = new ArrayList<>();

    @Test
    void ratiosAreOfMediansAndEachGoalHasItsDirection() throws Exception {
        ColdComparison comparison =
                ColdComparison.measure(contender("old", 1, 100, 1), contender("new", 3, 3, 0.01), 3);

        assertThat(comparison.fields())
                .containsEntry("throughput_ratio", 3.0)
                .containsEntry("first_final_ratio", 0.333)
                .containsEntry("lone_p50_ratio", 0.333)
                .containsEntry("trickle_cpu_ratio", 0.333)
                .containsEntry("bound_ratio_60s", 0.3)
                .containsEntry("idle_core_percent", 0.4)
                .containsEntry("missed", List.of("bound_ratio_60s"));
        assertThat(comparison.lines()).allMatch(line -> line.length() <= 80);
        assertThat(comparison.lines())
                .filteredOn(line -> line.endsWith("MISSED"))
                .singleElement()
                .asString()
                .startsWith("800 clients");
    }

    @Test
    void aCommitDoesNotBeatItself() throws Exception {
        assertThat(ColdComparison.measure(contender("old", 5), contender("new", 5), 1)
                        .missed())
                .containsExactly(
                        Goal.THROUGHPUT_RATIO, Goal.FIRST_FINAL_RATIO, Goal.LONE_P50_RATIO, Goal.TRICKLE_CPU_RATIO);
    }

    @Test
    void variantsAlternateAndTheBaselineRunsOnlyComparedScenarios() throws Exception {
        ColdComparison.measure(contender("old", 1, 1), contender("new", 1, 1), 2);

        assertThat(String.join(" ", order))
                .isEqualTo("old new old new new old new new" + " new old new old new new old new");
    }

    @Test
    void aFailedRunGivesNoResults() {
        BenchmarkVariant failing = options -> {
            throw new IOException("a transfer was lost");
        };
        assertThatThrownBy(() -> ColdComparison.measure(contender("old", 1), failing, 1))
                .hasMessageContaining("lost");
    }

    /** Its speed in each turn multiplies rates and divides times. */
    private BenchmarkVariant contender(String name, double... speeds) {
        Map<String, Integer> rounds = new HashMap<>();
        return options -> {
            order.add(name);
            double speed = speeds[rounds.merge(options, 1, Integer::sum) - 1];
            return new ClusterResult(Map.of(
                    "throughput_tps",
                    1_000 * speed,
                    "first_final_ms",
                    9_000 / speed,
                    "finality_ms",
                    Map.of("p50", 12 / speed),
                    "bound",
                    Map.of("bare_provider_ratio", 0.1 * speed),
                    "core_ms_per_tx",
                    60 / speed,
                    "idle_core_percent",
                    1.2 / speed));
        };
    }
}
