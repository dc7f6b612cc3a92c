package org.tallystick.application.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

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
}
