package org.tallystick.benchmarks.lab;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.tallystick.benchmarks.cluster.workload.WorkloadSpec;

/**
 * The loads that are put on one cluster of processes, one after another.
 *
 * @param engine name
 * @param nodes how many
 * @param workload what the clients call and ask
 */
record ClusterSeries(String engine, int nodes, WorkloadSpec workload) {
    /** Runs a cluster, from the root of the checkout. */
    static final List<String> COMMAND = List.of("sh", "benchmarks/bench.sh", "cluster");

    /**
     * What all series have in common.
     *
     * @param clients of the closed loop that finds the peak
     * @param loads that follow it, as parts of the peak
     * @param warmupMillis once, before the peak
     * @param durationMillis of the peak and of each load
     * @param crypto who checks signatures
     */
    record Settings(int clients, List<Double> loads, long warmupMillis, long durationMillis, String crypto) {
        private String loads(String between) {
            return loads.stream().map(String::valueOf).collect(Collectors.joining(between));
        }

        String text() {
            return String.format(
                    Locale.ROOT, "%dc-%dms-%dms-%s-x%s", clients, warmupMillis, durationMillis, crypto, loads("-"));
        }
    }

    /** For files. */
    String name(Settings settings) {
        return String.format(Locale.ROOT, "%s-n%d-%s-%s", engine, nodes, workload.name(), settings.text());
    }

    /** For people. */
    String text() {
        return String.format(Locale.ROOT, "%s, %d nodes, %s", engine, nodes, workload.text());
    }

    /** The command that does it, without where its result goes. */
    List<String> command(Settings settings) {
        List<String> command = new ArrayList<>(COMMAND);
        command.addAll(List.of("--engine", engine, "--nodes", "" + nodes));
        command.addAll(workload.arguments());
        command.addAll(List.of("--crypto", settings.crypto(), "--seed", "1"));
        command.addAll(List.of("--warmup", settings.warmupMillis() + "ms"));
        command.addAll(List.of("--duration", settings.durationMillis() + "ms"));
        command.addAll(List.of("--clients", "" + settings.clients(), "--loads", settings.loads(",")));
        return command;
    }
}
