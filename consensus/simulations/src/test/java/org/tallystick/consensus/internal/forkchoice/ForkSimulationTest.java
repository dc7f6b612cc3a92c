package org.tallystick.consensus.internal.forkchoice;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.consensus.poa.PoaSimEngine;
import org.tallystick.consensus.pow.PowSimEngine;
import org.tallystick.testkit.LongRun;
import org.tallystick.testkit.RunLength;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.sim.LedgerNodes;
import org.tallystick.testkit.sim.SimEngine;
import org.tallystick.testkit.sim.scenario.Scenario;
import org.tallystick.testkit.sim.scenario.SimRun;

/** Whole clusters of the engines that choose among forks, under all faults that each says it bears. */
@Timeout(600)
class ForkSimulationTest {
    private static final int RUNS = Integer.getInteger("sim.runs", RunLength.of(3, 25));

    static Stream<SimEngine> engines() {
        return Stream.of(new PoaSimEngine(), new PowSimEngine());
    }

    private static SimRun.Result play(long seed, SimEngine engine) {
        return SimRun.run(Scenario.random(seed, engine), SimCrypto.MOCK, new LedgerNodes(engine));
    }

    /** Runs a seed on the protocol on which it has found a bug; the hashes of another one can change the course of the run. */
    private static SimRun.Result replay(long seed, SimEngine engine) {
        return SimRun.run(Scenario.random(seed, engine).withProtocol(1), SimCrypto.MOCK, new LedgerNodes(engine));
    }

    @ParameterizedTest
    @MethodSource("engines")
    @LongRun
    void faultsWithinWhatTheEngineAssumesBreakNothing(SimEngine engine) {
        for (long seed = 1; seed <= RUNS; seed++) {
            SimRun.Result result = play(seed, engine);
            assertThat(result.violations())
                    .as("%s, seed %d", engine.name(), seed)
                    .isEmpty();
            assertThat(result.height()).isGreaterThanOrEqualTo(Scenario.MIN_HEIGHTS);
        }
    }

    @ParameterizedTest
    @MethodSource("engines")
    @Tag("slow")
    void oneSeedGivesOneHistory(SimEngine engine) {
        for (long seed = 1; seed <= 3; seed++) {
            assertThat(play(seed, engine)).isEqualTo(play(seed, engine));
        }
    }

    /** Regression: a read error became a call's outcome, so the node rejected a valid block and mined on a fork. */
    @Test
    @Tag("slow")
    void aMinerWithACorruptDiskStops() {
        assertThat(replay(200_443, new PowSimEngine()).violations()).isEmpty();
    }

    /** Regression: two miners had forgotten their nondeterministic blocks when the rejections arrived, and finalised them. */
    @Test
    @Tag("slow")
    void aMinerAbandonsABranchThatIsRejectedLate() {
        assertThat(replay(1_046_381, new PowSimEngine()).violations()).isEmpty();
    }

    /** Clients had their receipts from an authority that kept its seals to itself; the others were not done yet. */
    @Test
    @Tag("slow")
    void aFaultyAuthorityMayBeTheFirstToHoldABlockFinal() {
        assertThat(replay(705_404, new PoaSimEngine()).violations()).isEmpty();
        assertThat(replay(715_139, new PoaSimEngine()).violations()).isEmpty();
    }

    /** Else it works on a chain of its own, and comes to hold that final, as in the runs 101079, 100563 and 503949 once. */
    @Test
    void noMinerIsLeftAloneForLong() {
        PowSimEngine engine = new PowSimEngine();
        for (long seed = 1; seed <= 2_000; seed++) {
            assertThat(Scenario.random(seed, engine).faults())
                    .filteredOn(fault -> List.of("lying-sync", "power-cut", "clock-freeze")
                            .contains(fault.fault().name()))
                    .allMatch(fault -> fault.duration() <= 5_000_000_000L);
        }
    }

    /** Else others than the few who may be cut off are, and from some only, as in the run 203053 once: two final chains. */
    @Test
    void onlyAFewAuthoritiesLoseTheirConnections() {
        PoaSimEngine engine = new PoaSimEngine();
        for (long seed = 1; seed <= 2_000; seed++) {
            assertThat(Scenario.random(seed, engine).faults())
                    .extracting(fault -> fault.fault().name())
                    .doesNotContain("reset");
        }
    }
}
