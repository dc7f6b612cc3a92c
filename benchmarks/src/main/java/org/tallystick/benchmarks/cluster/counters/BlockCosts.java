package org.tallystick.benchmarks.cluster.counters;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What the nodes did in a measurement window, divided by the blocks that each finalised in it.
 *
 * @param nodes the growth of each node's counters; empty if they were not read
 */
public record BlockCosts(List<NodeCounters> nodes) {
    /** Copies the list. */
    public BlockCosts {
        nodes = List.copyOf(nodes);
    }

    /** Returns the costs between two readings of the same processes. */
    public static BlockCosts between(List<NodeCounters> before, List<NodeCounters> after) {
        return new BlockCosts(IntStream.range(0, after.size())
                .mapToObj(node -> after.get(node).since(before.get(node)))
                .toList());
    }

    private long blocksOfAllNodes() {
        return nodes.stream().mapToLong(node -> node.total(Counter.BLOCKS)).sum();
    }

    /** Returns the fields for a JSON result; none if no block became final. */
    public Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        if (blocksOfAllNodes() > 0) {
            fields.put("blocks", blocksOfAllNodes() / nodes.size());
            fields.put("per_block", named(mean()));
            fields.put(
                    "per_block_by_node",
                    nodes.stream()
                            .map(node -> named(new BlockCosts(List.of(node)).mean()))
                            .toList());
            fields.put("per_block_by_thread", byThread());
        }
        return fields;
    }

    private List<CounterReading> readings() {
        return nodes.stream().flatMap(node -> node.readings().stream()).toList();
    }

    private Map<Counter, Double> mean() {
        return perBlock(readings());
    }

    private Map<Counter, Double> perBlock(List<CounterReading> readings) {
        long blocks = Math.max(1, blocksOfAllNodes());
        Map<Counter, Double> values = new EnumMap<>(Counter.class);
        for (CounterReading reading : readings) {
            values.merge(reading.counter(), reading.counter().inReportUnit(reading.value()) / blocks, Double::sum);
        }
        values.remove(Counter.BLOCKS);
        return values;
    }

    /** Lists the threads that ran, by descending CPU time. */
    private Map<String, Object> byThread() {
        Map<String, Object> fields = new LinkedHashMap<>();
        readings().stream()
                .filter(reading -> !reading.thread().isEmpty())
                .collect(Collectors.groupingBy(CounterReading::thread))
                .entrySet()
                .stream()
                .map(thread -> Map.entry(thread.getKey(), perBlock(thread.getValue())))
                .filter(thread -> thread.getValue().values().stream().anyMatch(value -> value > 0))
                .sorted(Comparator.comparingDouble(thread -> -thread.getValue().getOrDefault(Counter.CPU_MS, 0.0)))
                .forEach(thread -> fields.put(thread.getKey(), named(thread.getValue())));
        return fields;
    }

    private static Map<String, Object> named(Map<Counter, Double> values) {
        Map<String, Object> fields = new LinkedHashMap<>();
        values.forEach((counter, value) -> fields.put(counter.field(), Math.round(value * 1000) / 1000.0));
        return fields;
    }

    /** Returns the rows for a printed report, without those whose counters are missing; none if no block became final. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        if (blocksOfAllNodes() == 0) {
            return lines;
        }
        String blocks = String.format(Locale.ROOT, "%,d", blocksOfAllNodes() / nodes.size());
        row(
                lines,
                "blocks",
                blocks + "; each %,.1f transactions, %,.2f ms of CPU per node",
                Counter.TRANSACTIONS,
                Counter.CPU_MS);
        row(lines, "  syncs", "%.2f of the journal, %.2f of the store", Counter.JOURNAL_SYNCS, Counter.STORE_SYNCS);
        row(
                lines,
                "  store writes",
                "%.2f batches, %,.1f rows, %,.0f bytes",
                Counter.STORE_BATCHES,
                Counter.STORE_ROWS,
                Counter.STORE_BYTES);
        row(lines, "  sent", "%,.1f messages, %,.0f bytes", Counter.MESSAGES_SENT, Counter.BYTES_SENT);
        row(lines, "  signatures", "%.1f made, %,.1f verified", Counter.SIGNATURES_MADE, Counter.SIGNATURES_VERIFIED);
        row(
                lines,
                "  switches",
                "%,.1f voluntary, %,.1f involuntary",
                Counter.VOLUNTARY_SWITCHES,
                Counter.INVOLUNTARY_SWITCHES);
        row(lines, "  allocated", "%,.0f bytes", Counter.ALLOCATED_BYTES);
        return lines;
    }

    private void row(List<String> lines, String name, String format, Counter... counters) {
        Map<Counter, Double> mean = mean();
        List<Counter> shown = List.of(counters);
        if (mean.keySet().containsAll(shown)) {
            String text = String.format(
                    Locale.ROOT, format, shown.stream().map(mean::get).toArray());
            lines.add(String.format(Locale.ROOT, "  %-16s %s", name, text));
        }
    }
}
