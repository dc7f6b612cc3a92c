package org.tallystick.benchmarks.realnodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WanComparisonTest {
    /** The simulator predicts 200, 300 and 400 ms. The real cluster uses a fifth of two processors. */
    private static WanComparison of(double realP50, double realP90, Map<String, Object> more) {
        Map<String, Object> real = new HashMap<>(Map.of("core_ms_per_tx", 20, "requests_per_s", 20, "nodes", 4));
        real.put("finality_ms", Map.of("p50", realP50, "p90", realP90, "p99", 800));
        real.put("limits", Map.of("processors", 2));
        real.putAll(more);
        WanComparison comparison = new WanComparison();
        comparison.add(
                Map.of(
                        "engine", "ibft",
                        "validators", 4,
                        "receipt_p50_ms", 200,
                        "receipt_p90_ms", 300,
                        "receipt_p99_ms", 400),
                real);
        return comparison;
    }

    @Test
    void theMedianAndThe90thPercentileMustBeWithinFifteenPercentEitherWay() {
        assertThat(of(235, 262, Map.of()).agrees()).isTrue();
        assertThat(of(236, 300, Map.of()).agrees()).isFalse();
        assertThat(of(173, 300, Map.of()).agrees()).isFalse();
        assertThat(of(200, 360, Map.of()).agrees()).isFalse();
    }

    @Test
    void aSaturatedRunFailsEvenIfItsLatencyMatches() {
        assertSaturated("core_ms_per_tx", 80, "CPU above 70 %");
        assertSaturated("machine_cpu_utilization", 0.9, "CPU above 70 %");
        assertSaturated("per_block", Map.of("cpu_ms", 51), "too many nodes for the processors");
        assertSaturated("refused", 1, "requests shed");
        assertSaturated("placement", Map.of("router", Map.of("lost", 1)), "packets lost");
    }

    private static void assertSaturated(String metric, Object value, String cause) {
        WanComparison comparison = of(200, 300, Map.of(metric, value));

        assertThat(comparison.agrees()).as(metric).isFalse();
        assertThat(comparison.table()).last().asString().endsWith("| saturated: " + cause + " |");
        assertThat(comparison.verdict()).contains("idle machine");
    }

    @Test
    void theTableShowsBothSidesAndTheError() {
        assertThat(of(250, 300, Map.of("machine_cpu_utilization", 0.3)).table())
                .contains("| `ibft` | 4 | 200 / 250 | -20.0 % | 300 / 300 | +0.0 % | 400 / 800 | -50.0 %"
                        + " | 20 / 30 % | differs |");
    }
}
