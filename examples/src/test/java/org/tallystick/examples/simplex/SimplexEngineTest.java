package org.tallystick.examples.simplex;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.sim.LedgerNodes;
import org.tallystick.testkit.sim.scenario.Scenario;
import org.tallystick.testkit.sim.scenario.SimRun;

/** The tests of the guide "Write a consensus engine". */
@Tag("slow")
class SimplexEngineTest {
    @Test
    void survivesRandomFaults() {
        ConsensusEngine engine = new SimplexEngine();
        SimRun.Result result = SimRun.run(Scenario.random(1, engine), SimCrypto.MOCK, new LedgerNodes(engine));
        assertThat(result.violations()).isEmpty();
    }
}
