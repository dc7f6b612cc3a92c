package org.tallystick.consensus.bft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.consensus.bft.BftSimEngine;
import org.tallystick.testkit.LongRun;
import org.tallystick.testkit.RunLength;
import org.tallystick.testkit.sim.scenario.AttachmentRun;

/** Attachments under all faults of the simulator. {@code bench.sh lab attachments} runs thousands of these scenarios. */
@Tag("slow")
class AttachmentSimulationTest {

    private static AttachmentRun.Result play(long seed) {
        return AttachmentRun.run(seed, new BftSimEngine());
    }

    @Test
    @LongRun
    void nothingErasedIsServedNoCustodianConfirmsEarlyAndNothingIsLost() {
        List<AttachmentRun.Result> results = new ArrayList<>();
        for (long seed = 1; seed <= RunLength.of(3, 12); seed++) {
            AttachmentRun.Result result = play(seed);
            assertThat(result.violations()).as("seed %d", seed).isEmpty();
            results.add(result);
        }
        assertThat(results)
                .as("the runs have deposited, erased and read")
                .anyMatch(result ->
                        result.erased() > 0 && result.registered() > result.erased() && result.delivered() > 0);
        assertThat(play(1)).as("a seed repeats its run").isEqualTo(results.get(0));
    }
}
