package org.tallystick.consensus.bft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Rejection;
import org.tallystick.consensus.bft.BftSimEngine;
import org.tallystick.consensus.pow.PowSimEngine;
import org.tallystick.model.Parameters;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.sim.LedgerNodes;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimEngine;
import org.tallystick.testkit.sim.SimFlood;
import org.tallystick.testkit.sim.scenario.Scenario;
import org.tallystick.testkit.sim.scenario.ScenarioText;

/** More is wanted of a ledger than it can do. */
@Tag("slow")
class OverloadTest {
    private static final long SECOND = 1_000_000_000L;
    private static final int ACCOUNTS = 128;

    @Test
    void ofTwiceTheCapacityTheExcessIsRejectedAndTheRestIsFinalWithinASecond() {
        SimCluster cluster = cluster(new BftSimEngine(), 120, 1);
        SimFlood flood = new SimFlood(cluster, 0, ACCOUNTS);
        cluster.run(SECOND);

        flood.start(6_000, 3 * SECOND); // more than the blocks can hold
        cluster.run(3 * SECOND);
        int peak = flood.finals() / 3;

        flood.start(2 * peak, 4 * SECOND);
        cluster.run(4 * SECOND);

        assertThat(cluster.checks().violations()).isEmpty();
        assertThat(flood.finals() / 4).as("of a peak of %d", peak).isGreaterThan(peak * 8 / 10);
        assertThat(flood.quantile(0.99)).isLessThan(SECOND);
        assertThat(flood.maxInFlight()).isLessThan(2 * peak);
        assertThat(flood.rejected()).containsOnlyKeys(Rejection.Reason.BUSY);
        assertThat(flood.other()).isZero();
    }

    /** Only the clients that exceed their share get rejections. */
    @Test
    void anApplicationThatWantsTooMuchOfItsNodeTakesNothingFromThoseOfOtherNodes() {
        SimCluster cluster = cluster(new BftSimEngine(), 120, 1);
        SimFlood greedy = new SimFlood(cluster, 0, ACCOUNTS).at(0);
        SimFlood modest = new SimFlood(cluster, ACCOUNTS, 4).at(2);
        cluster.run(SECOND);

        greedy.start(12_000, 5 * SECOND);
        cluster.run(2 * SECOND);
        modest.start(100, 2 * SECOND);
        cluster.run(4 * SECOND);

        assertThat(cluster.checks().violations()).isEmpty();
        assertThat(greedy.rejected()).containsOnlyKeys(Rejection.Reason.BUSY);
        assertThat(modest.rejected()).isEmpty();
        assertThat(modest.finals()).isEqualTo(modest.submitted());
        assertThat(modest.quantile(0.99)).isLessThan(SECOND);
    }

    /** Some 2.5 s times 800 are always on their way, which is no overload. */
    @Test
    void anEngineThatTakesItsTimeRejectsHardlyAnythingThatItCanDo() {
        SimCluster cluster = cluster(new PowSimEngine(), 2_000, 1);
        SimFlood flood = new SimFlood(cluster, 0, ACCOUNTS);
        flood.start(800, 7 * SECOND);
        cluster.run(14 * SECOND);

        assertThat(cluster.checks().violations()).isEmpty();
        assertThat(flood.maxInFlight()).isGreaterThan(1_500);
        assertThat(flood.finals()).as("rejected: %s", flood.rejected()).isGreaterThan(flood.submitted() * 9 / 10);
    }

    private static SimCluster cluster(SimEngine engine, int blockTransactions, long seed) {
        Parameters parameters = Scenario.parameters(1_000, 4_000, blockTransactions).toBuilder()
                .engineSettings(engine.settings())
                .build();
        SimCluster.Shape shape = new SimCluster.Shape(4, 0, 0, List.of(), parameters, engine.name());
        SimCluster cluster = new SimCluster(shape, SimCrypto.MOCK, new LedgerNodes(engine), seed);
        for (int from = 0; from < 4; from++) {
            for (int to = 0; to < 4; to++) {
                ScenarioText.profile("uniform:20000000+1000000")
                        .apply(cluster.network().link(from, to), from, to);
            }
        }
        cluster.network().linksChanged(false);
        cluster.startAll();
        return cluster;
    }
}
