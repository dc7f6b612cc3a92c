package org.tallystick.consensus.research;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.consensus.registry.EngineRegistry;
import org.tallystick.consensus.research.jolteon.JolteonEngine;
import org.tallystick.consensus.research.minimmit.MinimmitEngine;
import org.tallystick.consensus.research.raft.RaftEngine;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.testkit.LongRun;
import org.tallystick.testkit.RunLength;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.sim.LedgerNodes;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimLatency;
import org.tallystick.testkit.sim.scenario.Scenario;
import org.tallystick.testkit.sim.scenario.SimRun;

/** The research engines in the simulator: whole clusters under the random faults that their fault models allow. */
@Timeout(600)
class ResearchEnginesTest {
    private static final int RUNS = RunLength.of(1, 100);

    static Stream<Named<ConsensusEngine>> engines() {
        return Stream.of("tendermint", "ibft", "hotstuff", "jolteon", "raft", "minimmit")
                .map(name -> Named.of(name, EngineRegistry.load(List.of()).named(name)));
    }

    private static void assertPasses(Scenario scenario, ConsensusEngine engine) {
        SimRun.Result result = SimRun.run(scenario, SimCrypto.MOCK, new LedgerNodes(engine));

        assertThat(result.violations()).as("seed %d", scenario.seed()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("engines")
    void clustersOfOneTwoAndSixValidatorsOrderTransactionsAndThenFallSilent(ConsensusEngine engine) {
        for (int validators : new int[] {1, 2, 6}) {
            SimCluster.Shape shape = new SimCluster.Shape(
                    validators, 0, 0, List.of(), Scenario.parameters(200, 1_000, 100), engine.name());
            SimLatency latency = new SimLatency(1_000_000, 1_000_000);

            assertPasses(new Scenario(validators, shape, latency, 1, 1, 1_000_000, false, 4, 0, List.of()), engine);
        }
    }

    @Test
    void aRunWhoseNodesCannotOpenSaysWhy() {
        SimRun.Result result =
                SimRun.run(Scenario.random(1, new RaftEngine()), SimCrypto.MOCK, new LedgerNodes(new JolteonEngine()));

        assertThat(result.violations()).singleElement().asString().contains("the node was given jolteon");
    }

    /** Eleven validators on links of 1.2 Mbit/s. An empty block after each full one would double their votes. */
    @Test
    @Tag("slow")
    void minimmitDoesNotCongestSlowLinksWithEmptyBlocks() {
        ConsensusEngine engine = new MinimmitEngine();

        assertPasses(Scenario.random(1014, engine).withProtocol(1), engine);
    }

    /** Links on which a call takes several view timeouts, so that the validators keep sending summaries of their votes. */
    @Test
    @Tag("slow")
    void antiEntropyDoesNotCongestSlowLinks() {
        ConsensusEngine engine = new JolteonEngine();

        assertPasses(Scenario.random(1_052_487, engine).withProtocol(1), engine);
    }

    /** Two of three servers run, and only one of them has the last entry. */
    @Test
    @Tag("slow")
    void aRaftCandidateWithAStaleLogDoesNotPostponeTheElectionOfAnother() {
        ConsensusEngine engine = new RaftEngine();

        assertPasses(Scenario.random(1_053_113, engine).withProtocol(1), engine);
    }

    @ParameterizedTest
    @MethodSource("engines")
    @Tag("slow")
    @LongRun
    void randomFaultsNeitherForkNorHaltTheLedger(ConsensusEngine engine) {
        for (long seed = 1; seed <= RUNS; seed++) {
            assertPasses(Scenario.random(seed, engine), engine);
        }
    }
}
