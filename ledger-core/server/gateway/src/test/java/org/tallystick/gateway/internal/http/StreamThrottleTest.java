package org.tallystick.gateway.internal.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class StreamThrottleTest {
    private long now = Long.MAX_VALUE - 1; // the clock may wrap
    private final StreamThrottle pace = new StreamThrottle(() -> now);

    private void pass(long millis) {
        now += Duration.ofMillis(millis).toNanos();
    }

    @Test
    void aHeartbeatIsDueImmediatelyAndFiveSecondsAfterEachWrite() {
        assertThat(pace.isHeartbeatDue()).isTrue();
        pace.onWritten();
        pass(4_999);
        assertThat(pace.isHeartbeatDue()).isFalse();
        pass(1);
        assertThat(pace.isHeartbeatDue()).isTrue();
    }

    @Test
    void onlyAStreamWithoutBudgetPausesAndItsHeartbeatStaysDue() {
        assertThat(pace.isPaused()).isFalse();
        pace.onThrottled();
        pass(1_999);
        assertThat(pace.isPaused()).isTrue();
        assertThat(pace.isHeartbeatDue()).isTrue();
        pass(1);
        assertThat(pace.isPaused()).isFalse();
    }
}
