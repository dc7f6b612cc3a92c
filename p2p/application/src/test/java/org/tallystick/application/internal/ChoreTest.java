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

class ChoreTest {
    private final AtomicBoolean fails = new AtomicBoolean(true);
    private final Chore chore = new Chore("count", Duration.ofSeconds(1), () -> {
        if (fails.get()) {
            throw new IllegalStateException("Zoë");
        }
        return false;
    });

    @Test
    void failuresLengthenThePauseAndShowInHealthUntilOneSucceeds() {
        List<Long> pauses = new ArrayList<>();
        for (int attempt = 0; attempt < 6; attempt++) {
            chore.attempt();
            pauses.add(chore.nextPause().toSeconds());
        }
        assertThat(pauses).containsExactly(2L, 4L, 8L, 16L, 30L, 30L);
        assertThat(chore.warning())
                .contains("The application cannot count: java.lang.IllegalStateException. It tries again.");

        fails.set(false);
        chore.attempt();
        assertThat(chore.nextPause()).hasSeconds(1);
        assertThat(chore.warning()).isEmpty();
    }

    private static Chore failingWith(RuntimeException... faults) {
        Queue<RuntimeException> left = new ArrayDeque<>(List.of(faults));
        return new Chore("file", Duration.ofHours(6), () -> {
            if (!left.isEmpty()) {
                throw left.remove();
            }
            return false;
        });
    }

    @Test
    void workThatARequestHasOvertakenIsRepeatedAtOnceAndIsNoFault() {
        for (RuntimeException lost : List.of(Operation.refusal("Overtaken"), new RevertedException("Overtaken", ""))) {
            Chore overtaken = failingWith(lost);

            overtaken.attempt();

            assertThat(overtaken.warning()).isEmpty();
        }
    }

    @Test
    void workThatIsOvertakenTwiceOrFailsOtherwiseShowsInHealth() {
        Chore twice = failingWith(Operation.refusal("Overtaken"), Operation.refusal("Overtaken"));
        Chore other = failingWith(new RevertedException("MissingRole", ""));

        twice.attempt();
        other.attempt();

        assertThat(twice.warning()).isPresent();
        assertThat(other.warning()).isPresent();
    }
}
