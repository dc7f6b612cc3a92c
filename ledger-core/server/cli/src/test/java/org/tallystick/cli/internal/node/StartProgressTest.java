package org.tallystick.cli.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Health;
import org.tallystick.api.Projection;
import org.tallystick.internal.node.health.findings.Findings;

class StartProgressTest {
    private final List<String> lines = new ArrayList<>();
    private final StartProgress progress = new StartProgress(lines::add);

    private static Optional<Projection.Lag> behind(long blocks, Duration time) {
        return Optional.of(new Projection.Lag(blocks, time, Optional.empty(), 0));
    }

    @Test
    void eachStepIsToldUntilTheStartIsComplete() {
        progress.report();
        progress.onOpeningStore();
        progress.report();
        progress.report(Optional.empty());
        progress.report();
        assertThat(lines)
                .containsExactly(
                        "Starting, 3 s: Opening the keys and the application.",
                        "Starting, 6 s: Opening and checking the store.",
                        "Startup complete.");
    }

    @Test
    void aWaitWithoutNewsIsToldOnceAMinuteAfterItsFirst() {
        for (int round = 0; round < 100; round++) {
            progress.report(Optional.of("No peer."));
        }
        progress.report(Optional.of("A peer."));
        assertThat(lines).hasSize(20 + 4 + 1).endsWith("Starting, 303 s: A peer.");
    }

    @Test
    void theStartIncludesCatchingUpAndTheLists() {
        Health running = Health.of(Health.State.RUNNING);
        assertThat(StartProgress.activity(
                        Health.of(
                                Health.State.CATCHING_UP, Findings.of(Health.Cause.BEHIND, "It is at block 5 of 90.")),
                        Optional.empty()))
                .get()
                .asString()
                .startsWith("It is at block 5 of 90.");
        assertThat(StartProgress.activity(running, behind(70, Duration.ofSeconds(3))))
                .contains("Writing the SQL tables: 70 blocks to go.");
        assertThat(StartProgress.activity(running, behind(1, Duration.ofMillis(5))))
                .isEmpty();
    }
}
