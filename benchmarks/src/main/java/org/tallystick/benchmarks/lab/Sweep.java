package org.tallystick.benchmarks.lab;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.benchmarks.DurationParser;

/**
 * A parameter sweep: the cross product of engines, validator counts, fault lists and seeds.
 *
 * @param engines the engine names
 * @param validators the validator counts
 * @param faults fault lists in {@link FaultPlan} syntax; an empty one means no faults
 * @param seeds the number of consecutive seeds
 * @param firstSeed the first seed
 * @param network the network profile of all runs
 * @param load the load of all runs
 * @param durationNanos the duration of each run, in nanoseconds
 */
record Sweep(
        List<String> engines,
        List<Integer> validators,
        List<String> faults,
        int seeds,
        long firstSeed,
        String network,
        LoadSpec load,
        long durationNanos) {
    /** All runs, in deterministic order. */
    List<Manifest> runs() {
        List<Manifest> runs = new ArrayList<>();
        for (int n : validators) { // quick ones first
            for (String fault : faults) {
                for (String engine : engines) {
                    for (int i = 0; i < seeds; i++) {
                        runs.add(new Manifest(engine, n, network, fault, load, firstSeed + i, durationNanos, 0));
                    }
                }
            }
        }
        return runs;
    }

    /**
     * Returns the runs of one shard. For example, {@code 2/5} selects every fifth run, starting with the second.
     *
     * @throws IllegalArgumentException if there is no such shard
     */
    List<Manifest> shard(String part) {
        String[] numbers = part.split("/");
        int which = DurationParser.parseInteger("--shard " + part, numbers[0]);
        int of = numbers.length == 2 ? DurationParser.parseInteger("--shard " + part, numbers[1]) : 0;
        if (which < 1 || which > of) {
            throw new IllegalArgumentException("a shard is from 1/n to n/n, not " + part);
        }
        List<Manifest> all = runs();
        List<Manifest> mine = new ArrayList<>();
        for (int i = which - 1; i < all.size(); i += of) {
            mine.add(all.get(i));
        }
        return mine;
    }
}
