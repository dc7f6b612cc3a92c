package org.tallystick.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ClockPauseTest {
    @Test
    void itEndsAfterItsLengthOrWhenTheClockWasSetBackByAsMuch() {
        Instant since = Instant.parse("2030-01-01T00:00:00Z");
        ClockPause pause = new ClockPause(since, Duration.ofSeconds(60));

        assertThat(pause.isOver(since.plusSeconds(59))).isFalse();
        assertThat(pause.isOver(since.minusSeconds(59))).isFalse();
        assertThat(pause.isOver(since.plusSeconds(60))).isTrue();
        assertThat(pause.isOver(since.minusSeconds(60))).isTrue();
    }
}
