package org.tallystick.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class WallClockDelayTest {
    @Test
    void itEndsAfterItsLengthOrWhenTheClockWasSetBackByAsMuch() {
        Instant since = Instant.parse("2030-01-01T00:00:00Z");
        WallClockDelay pause = new WallClockDelay(since, Duration.ofSeconds(60));

        assertThat(pause.hasElapsed(since.plusSeconds(59))).isFalse();
        assertThat(pause.hasElapsed(since.minusSeconds(59))).isFalse();
        assertThat(pause.hasElapsed(since.plusSeconds(60))).isTrue();
        assertThat(pause.hasElapsed(since.minusSeconds(60))).isTrue();
    }
}
