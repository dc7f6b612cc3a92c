package org.tallystick.internal.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.tallystick.internal.runtime.SystemRuntime;

class LedgerClockTest {
    @Test
    void hostClockChangesAreFollowedImmediately() {
        AtomicLong days = new AtomicLong();
        InstantSource moved = () -> Instant.now().plus(Duration.ofDays(days.get()));
        try (SystemRuntime runtime =
                new SystemRuntime("moved", (thread, e) -> {}, moved.withZone(ZoneOffset.UTC), Duration.ZERO)) {
            LedgerClock clock = new LedgerClock(runtime, () -> 0);
            long before = clock.now();
            days.set(30);
            assertThat(Duration.ofMillis(clock.now() - before)).isCloseTo(Duration.ofDays(30), Duration.ofHours(1));
        }
    }
}
