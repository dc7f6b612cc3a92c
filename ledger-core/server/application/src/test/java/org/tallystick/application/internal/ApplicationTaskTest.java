package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.tallystick.api.RevertedException;
import org.tallystick.application.Operation;

class ApplicationTaskTest {
    private final AtomicBoolean fails = new AtomicBoolean(true);
    private final ApplicationTask task = new ApplicationTask("count", Duration.ofSeconds(1), () -> {
        if (fails.get()) {
            throw new IllegalStateException("Zoë");
        }
        return false;
    });

    @Test
    void failuresLengthenThePauseAndShowInHealthUntilOneSucceeds() {
        List<Long> pauses = new ArrayList<>();
        for (int attempt = 0; attempt < 6; attempt++) {
            task.attempt();
            pauses.add(task.nextDelay().toSeconds());
        }
        assertThat(pauses).containsExactly(2L, 4L, 8L, 16L, 30L, 30L);
        assertThat(task.warning()).contains("The application cannot count: java.lang.IllegalStateException. Retrying.");

        fails.set(false);
        task.attempt();
        assertThat(task.nextDelay()).hasSeconds(1);
        assertThat(task.warning()).isEmpty();
    }

    private static ApplicationTask failingWith(RuntimeException... faults) {
        Queue<RuntimeException> left = new ArrayDeque<>(List.of(faults));
        return new ApplicationTask("file", Duration.ofHours(6), () -> {
            if (!left.isEmpty()) {
                throw left.remove();
            }
            return false;
        });
    }

    @Test
    void workThatARequestHasOvertakenIsRepeatedImmediatelyAndIsNoFault() {
        for (RuntimeException lost :
                List.of(Operation.rejection("Overtaken"), new RevertedException("Overtaken", ""))) {
            ApplicationTask overtaken = failingWith(lost);

            overtaken.attempt();

            assertThat(overtaken.warning()).isEmpty();
        }
    }

    @Test
    void workThatIsOvertakenTwiceOrFailsOtherwiseShowsInHealth() {
        ApplicationTask twice = failingWith(Operation.rejection("Overtaken"), Operation.rejection("Overtaken"));
        ApplicationTask other = failingWith(new RevertedException("MissingRole", ""));

        twice.attempt();
        other.attempt();

        assertThat(twice.warning()).isPresent();
        assertThat(other.warning()).isPresent();
    }
}
