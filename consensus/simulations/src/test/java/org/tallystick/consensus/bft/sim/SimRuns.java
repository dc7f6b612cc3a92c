package org.tallystick.consensus.bft.sim;

import java.util.List;
import org.tallystick.consensus.bft.BftSimEngine;
import org.tallystick.consensus.poa.PoaSimEngine;
import org.tallystick.consensus.pow.PowSimEngine;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.sim.LedgerNodes;
import org.tallystick.testkit.sim.SimEngine;
import org.tallystick.testkit.sim.scenario.Scenario;
import org.tallystick.testkit.sim.scenario.SimRun;

/** Runs random scenarios for the tests of this package. {@code bench.sh lab explore} runs thousands of them. */
final class SimRuns {
    private static final List<SimEngine> ENGINES = List.of(new BftSimEngine(), new PoaSimEngine(), new PowSimEngine());

    private SimRuns() {}

    /** Plays the scenario of {@code bft} that follows from a seed. */
    static SimRun.Result play(long seed) {
        return play(seed, new BftSimEngine());
    }

    static SimRun.Result play(long seed, SimEngine engine) {
        return SimRun.run(Scenario.random(seed, engine), SimCrypto.MOCK, new LedgerNodes(engine));
    }

    static LedgerNodes nodes() {
        return new LedgerNodes(new BftSimEngine());
    }

    /**
     * Prints the trace hashes of the seeds from 1 on, which {@link SimulationTest} compares with those of its own JVM. Fails
     * if a run has a violation.
     *
     * @param arguments the name of an engine, and the number of runs
     */
    public static void main(String[] arguments) {
        SimEngine engine = ENGINES.stream()
                .filter(candidate -> candidate.name().equals(arguments[0]))
                .findFirst()
                .orElseThrow();
        int runs = Integer.parseInt(arguments[1]);
        for (long seed = 1; seed <= runs; seed++) {
            SimRun.Result result = play(seed, engine);
            if (!result.passed()) {
                throw new AssertionError("seed " + seed + ": " + result.violations());
            }
            System.out.println("seed " + seed + " " + result.trace());
        }
    }
}
