package org.tallystick.consensus.internal.forkchoice;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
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
import org.tallystick.testkit.sim.scenario.ScenarioText;
import org.tallystick.testkit.sim.scenario.SimRun;

/** Whole clusters of the engines that choose among forks, under all faults that each says it bears. */
@Timeout(600)
class ForkSimulationTest {
    private static final int RUNS = Integer.getInteger("sim.runs", RunLength.of(3, 25));

    private static final String LATE_REJECTIONS =
            "seed=1046381 engine=pow validators=4 observers=1 twins=0 byzantine=withholding "
                    + "view-timeout=1000 max-view-timeout=4000 block-transactions=2 "
                    + "settings=01140000019000004e202000cccc network=uniform:150000+250000 accounts=3 lanes=2 "
                    + "pause=7938060 malicious-client=false heights=52 min-duration=0"
                    + " faults=nondeterministic-call@3+9909209~1000000:0#7240628431052477837"
                    + ";power-cut@7+14880931~5000000000:0#8939120976036099352"
                    + ";crash-loop@7+563528~174990651:0#7852367641962251963"
                    + ";crash-in-sync@7+3066584~12712635:0#4596593935806437958"
                    + ";clock-freeze@21+11526474~1918456190:0#8343183785662977280"
                    + ";failing-disk@30+3395115~10485326489:0#4751318858774439265"
                    + ";crash-in-sync@38+20915582~18842774:0#6110860211191337509"
                    + ";slow-call@41+17849292~1000000:3#4979084237038378789"
                    + ";nondeterministic-call@47+24049301~1000000:0#8010950409185779430"
                    + ";slow-call@49+16315902~1000000:1#1315139240998621414"
                    + ";crash-loop@50+9176510~479969515:0#3970385856508222549"
                    + ";crash-in-sync@51+4118747~4997225544:0#8231345795646206360"
                    + " protocol=1";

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
        Scenario scenario = ScenarioText.parse(LATE_REJECTIONS);

        assertThat(SimRun.run(scenario, SimCrypto.MOCK, new LedgerNodes(new PowSimEngine()))
                        .violations())
                .isEmpty();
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

    /** Regression: in the run 11500559 slow calls held up the honest miners, and the silent one finalised a chain of its own. */
    @Test
    void slowCallsStrikeOnlyIfAllMinersAreHonest() {
        PowSimEngine engine = new PowSimEngine();

        assertThat(LongStream.rangeClosed(1, 2_000).mapToObj(seed -> Scenario.random(seed, engine)))
                .filteredOn(scenario -> scenario.faults().stream()
                        .anyMatch(fault -> fault.fault().name().equals("slow-call")))
                .isNotEmpty()
                .allMatch(scenario -> scenario.shape().faulty() == 0);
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
