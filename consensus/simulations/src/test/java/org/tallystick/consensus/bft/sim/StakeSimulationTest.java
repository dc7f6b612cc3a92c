package org.tallystick.consensus.bft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.consensus.bft.BftSimEngine;
import org.tallystick.testkit.LongRun;
import org.tallystick.testkit.RunLength;
import org.tallystick.testkit.sim.SimEngine;
import org.tallystick.testkit.sim.SimNodes;
import org.tallystick.testkit.sim.scenario.StakeRun;
import org.tallystick.testkit.sim.scenario.StakeScenario;
import org.tallystick.testkit.sim.scenario.StakeScenario.Kind;
import org.tallystick.testkit.sim.scenario.StakeScenario.Move;

/** Uneven and changing stake. {@code bench.sh lab explore --stake} runs thousands of such scenarios. */
class StakeSimulationTest {
    private static final SimEngine BFT = new BftSimEngine();

    private final SimNodes nodes = SimRuns.nodes();

    @Test
    @LongRun
    @Tag("slow")
    void belowAThirdOfTheStakeThereIsNoViolationAndNoStall() {
        for (long seed = 1; seed <= RunLength.of(2, 300); seed++) {
            StakeRun.StakeResult ending = StakeRun.run(StakeScenario.random(seed, BFT), nodes);
            assertThat(ending.run().violations()).as("seed %s", seed).isEmpty();
            assertThat(ending.epochs()).hasSizeGreaterThan(2);
        }
    }

    @Test
    void everyScenarioTakesStakeFromAValidatorThatStaysSoThatASecondElectionIsDue() {
        for (long seed = 1; seed <= 2_000; seed++) {
            List<Move> moves = StakeScenario.random(seed, BFT).moves();
            assertThat(machinesOf(moves, Kind.UNDELEGATE))
                    .as("seed %s", seed)
                    .anyMatch(machine -> !machinesOf(moves, Kind.LEAVE).contains(machine));
        }
    }

    private static List<Integer> machinesOf(List<Move> moves, Kind kind) {
        return moves.stream()
                .filter(move -> move.kind() == kind)
                .map(Move::machine)
                .toList();
    }

    @Test
    @LongRun
    @Tag("slow")
    void electionsContinueWhenStakeIsDelegatedToAValidatorThatLeaves() {
        for (long seed : new long[] {165, 283, 326}) {
            StakeScenario scenario = StakeScenario.random(seed, BFT);
            assertThat(machinesOf(scenario.moves(), Kind.DELEGATE))
                    .containsAnyElementsOf(machinesOf(scenario.moves(), Kind.LEAVE));
            assertThat(StakeRun.run(scenario, nodes).run().violations())
                    .as("seed %s", seed)
                    .isEmpty();
        }
    }

    @Test
    @LongRun
    @Tag("slow")
    void aboveAThirdForksOfEachKindConvictAThirdOfTheStakeAndNoHonestValidator() {
        Set<String> wanted = new TreeSet<>(Set.of("two-finalize-votes", "finalize-and-nullify", "earlier epoch"));
        for (long seed = 1; seed <= 100 && (!wanted.isEmpty() || RunLength.isFull()); seed++) {
            StakeRun.StakeResult ending = StakeRun.fork(StakeScenario.forking(seed, BFT), nodes);
            assertThat(ending.run().violations()).as("seed %s", seed).isEmpty();
            ending.evidence().forEach(proof -> {
                wanted.remove(proof.kind());
                if (proof.epoch() < ending.epochs().size() - 1) {
                    wanted.remove("earlier epoch");
                }
            });
        }
        assertThat(wanted).as("kinds of fork that no seed made").isEmpty();
    }
}
