package org.tallystick.benchmarks.cluster.counters;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BlockCostsTest {
    private static NodeCounters counters(long height, CounterReading... threads) {
        List<CounterReading> readings = new ArrayList<>(List.of(threads));
        readings.add(CounterReading.of(Counter.BLOCKS, height));
        return new NodeCounters(readings);
    }

    private static CounterReading switches(String id, String thread, long value) {
        return new CounterReading(Counter.VOLUNTARY_SWITCHES, id, thread, value);
    }

    @Test
    void growthIsDividedByBlocksAndAveragedOverNodes() throws Exception {
        List<NodeCounters> before = List.of(
                counters(5, switches("1", "engine", 100), switches("2", "ended", 900)),
                counters(5, switches("1", "engine", 0)));
        List<NodeCounters> after = List.of(
                counters(15, switches("1", "engine", 130), switches("3", "started", 10)),
                NodeCounters.decode(counters(15, switches("1", "engine", 20)).encode()));

        assertThat(BlockCosts.between(before, after).fields())
                .containsEntry("blocks", 10L)
                .containsEntry("per_block", Map.of("voluntary_switches", 3.0))
                .containsEntry(
                        "per_block_by_node",
                        List.of(Map.of("voluntary_switches", 4.0), Map.of("voluntary_switches", 2.0)))
                .containsEntry(
                        "per_block_by_thread",
                        Map.of(
                                "engine",
                                Map.of("voluntary_switches", 2.5),
                                "started",
                                Map.of("voluntary_switches", 0.5)));
    }

    @Test
    void aWindowWithoutBlocksReportsNothing() {
        BlockCosts costs = BlockCosts.between(List.of(counters(5)), List.of(counters(5)));

        assertThat(costs.fields()).isEmpty();
        assertThat(costs.lines()).isEmpty();
    }

    @Test
    void theThreadsOfAPoolHaveOneNameOnAllNodes() {
        assertThat(ThreadCounters.groupOf("tallystick-0a1b2c3d/worker-12")).isEqualTo("worker");
        assertThat(ThreadCounters.groupOf("GC Thread#0")).isEqualTo("GC Thread");
    }
}
