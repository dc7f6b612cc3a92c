package org.tallystick.internal.node.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.model.Bytes;
import org.tallystick.model.Evidence;
import org.tallystick.model.Hash;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.sim.SimClock;
import org.tallystick.testkit.sim.SimRuntime;
import org.tallystick.testkit.sim.SimScheduler;
import org.tallystick.testkit.sim.SimTrace;

class EvidenceRebroadcasterTest {
    private final SimScheduler scheduler = new SimScheduler();
    private final SimRuntime runtime =
            new SimRuntime(0, scheduler, new SimClock(), 1, new SimTrace(), (node, thrown) -> {
                throw new AssertionError(thrown);
            });
    private final List<Evidence> unpunished = new ArrayList<>();
    private final List<Evidence> shown = new ArrayList<>();
    private final EvidenceRebroadcaster reminder =
            new EvidenceRebroadcaster(runtime, Runnable::run, () -> unpunished, shown::add);

    private void hold(int proofs) {
        for (int epoch = 0; epoch < proofs; epoch++) {
            unpunished.add(Evidence.of(
                    Hash.ZERO,
                    "bft",
                    epoch,
                    MockSigner.numbered(1).publicKey(),
                    "two",
                    Bytes.utf8("a"),
                    Bytes.utf8("b")));
            reminder.schedule();
        }
    }

    private void pause() {
        scheduler.run(EvidenceRebroadcaster.INTERVAL.plusMillis(500).toNanos());
    }

    @Test
    void aFewAreShownAtATimeAndNoneHidesBehindOthers() {
        hold(EvidenceRebroadcaster.MAX_PER_ROUND + 1);
        pause();
        assertThat(shown).hasSize(EvidenceRebroadcaster.MAX_PER_ROUND);
        pause();
        assertThat(shown).containsAll(unpunished);
    }

    @Test
    void itFallsSilentWhenAllArePunished() {
        hold(1);
        pause();
        unpunished.clear();
        pause();
        long steps = scheduler.steps();
        pause();
        assertThat(shown).hasSize(1);
        assertThat(scheduler.steps()).isEqualTo(steps);
    }
}
