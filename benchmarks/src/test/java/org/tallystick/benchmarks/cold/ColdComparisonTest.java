package org.tallystick.benchmarks.cold;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.tallystick.benchmarks.fixture.ProcessUsage;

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
                .containsEntry("saturated_ratio", 3.0)
                .containsEntry("rss_ratio", 0.333)
                .containsEntry("lone_voluntary_switches", 14.0)
                .containsEntry("missed", List.of("lone_voluntary_switches"));
        assertThat(comparison.lines()).allMatch(line -> line.length() <= 80);
        assertThat(comparison.lines())
                .filteredOn(line -> line.endsWith("MISSED"))
                .singleElement()
                .asString()
                .startsWith("one client, switches");
    }

    @Test
    void aCommitDoesNotBeatItself() throws Exception {
        assertThat(ColdComparison.measure(contender("old", 5), contender("new", 5), 1)
                        .missed())
                .containsExactly(
                        Goal.THROUGHPUT_RATIO,
                        Goal.LONE_P50_RATIO,
                        Goal.FIRST_FINAL_RATIO,
                        Goal.SATURATED_RATIO,
                        Goal.RSS_RATIO);
    }

    @Test
    void variantsAlternate() throws Exception {
        ColdComparison.measure(contender("old", 1, 1), contender("new", 1, 1), 2);

        assertThat(String.join(" ", order)).isEqualTo("old new old new old new" + " new old new old new old");
    }

    @Test
    void theResultNamesWhatDiffersAndHasTheCountsOfTheMedianRun() throws Exception {
        ColdComparison comparison = ColdComparison.measure(contender("old", 1, 1, 1), contender("new", 7, 1, 3), 3);

        assertThat(comparison.lines())
                .contains("  only before: -Dside=old", "  only after: -Dside=new")
                .anyMatch(line -> line.contains("standard input"))
                .noneMatch(line -> line.contains("-Xmx"));
        assertThat(comparison.fields()).containsEntry("same_flags", false);
        assertThat(new ClusterResult(comparison.fields(), List.of()).number("counts.lone.per_block.voluntary_switches"))
                .isEqualTo(7);
    }

    @Test
    void flagsAreComparedWithoutTheirPaths() {
        assertThat(ProcessUsage.jvmFlags("/jdk/bin/java -Xmx1g -XX:SharedArchiveFile=/tmp/a.jsa -cp a.jar Main -x"))
                .containsExactly("-Xmx1g", "-XX:SharedArchiveFile=PATH");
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
            Map<String, Object> fields = new HashMap<>();
            fields.put("throughput_tps", 1_000 * speed);
            fields.put("first_final_ms", 9_000 / speed);
            fields.put("finality_ms", Map.of("p50", 12 / speed));
            fields.put("rss_mb_per_node", List.of(200 / speed, 400 / speed));
            if (name.equals("new")) {
                fields.put("per_block", Map.of("voluntary_switches", 21 / speed, "transactions", 0.5));
            }
            return new ClusterResult(fields, List.of("-Xmx320m", "-Dside=" + name));
        };
    }
}
