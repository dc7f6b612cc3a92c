package org.tallystick.benchmarks.cold;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WarmingCurvesTest {
    @Test
    void allRunsAreSetAgainstTheBestBound() throws Exception {
        WarmingCurves curves = WarmingCurves.measure(
                new TreeMap<>(Map.of("fast", rising(20, 8_000), "slow", rising(10, 10_000))), 120);

        assertThat(curves.lines().get(1)).contains("fast", "first minute 1,200 (0.12), warm 4,200 (0.42)");
        assertThat(curves.lines().get(2)).contains("slow", "first minute 600 (0.06), warm 2,100 (0.21)");
        assertThat(curves.svg()).contains("signatures alone", "fast", "slow");
        assertThat(curves.fields()).containsOnlyKeys("fast", "slow");
    }

    /** It has completed {@code factor * t * t} requests after t seconds. */
    private static BenchmarkVariant rising(int factor, int bound) {
        return options -> {
            assertThat(options).isEqualTo("--clients 800 --warmup 90s --duration 30s");
            return new ClusterResult(
                    Map.of(
                            "completed_by_second",
                            IntStream.rangeClosed(0, 120)
                                    .mapToObj(t -> factor * t * t)
                                    .toList(),
                            "throughput_tps",
                            factor * 210,
                            "bound",
                            Map.of("bare_provider_tps", bound)),
                    List.of());
        };
    }
}
