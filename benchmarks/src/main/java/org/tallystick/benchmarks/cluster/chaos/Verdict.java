package org.tallystick.benchmarks.cluster.chaos;

import java.util.List;

/**
 * The result of the final consistency check.
 *
 * @param height the last block, the same on every node
 * @param transactions final transactions of this run
 * @param rootsEqual whether every node has the same hash and state root at every height, each block upon the one before
 * @param lost acknowledged transactions that some node does not have
 * @param duplicated transactions that some node has more than once
 * @param rejectedButFinal transactions that were reported as rejected and are in a block nevertheless
 * @param stateAsModelled whether the outcomes, and the state of every node, are those that follow from the load's final
 *     calls, and all money is accounted for
 * @param readsChecked reads whose responses were compared with the state at their height
 * @param problems descriptions of the violations
 */
public record Verdict(
        long height,
        long transactions,
        boolean rootsEqual,
        long lost,
        long duplicated,
        long rejectedButFinal,
        boolean stateAsModelled,
        long readsChecked,
        List<String> problems) {
    /** Copies the list. */
    public Verdict {
        problems = List.copyOf(problems);
    }

    /** Whether the check passed. */
    public boolean passed() {
        return rootsEqual
                && lost == 0
                && duplicated == 0
                && rejectedButFinal == 0
                && stateAsModelled
                && problems.isEmpty();
    }
}
