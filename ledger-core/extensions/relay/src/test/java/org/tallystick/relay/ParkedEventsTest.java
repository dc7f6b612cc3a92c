package org.tallystick.relay;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.bridge.BridgeContract;
import org.tallystick.bridge.BridgeContract.Delivery;
import org.tallystick.model.Hash;

class ParkedEventsTest {
    private static final Instant NOW = Instant.EPOCH;

    private final ParkedEvents parked = new ParkedEvents();

    private static Delivery event(int index) {
        return new Delivery(Hash.ZERO, index, 0);
    }

    @Test
    void pausesDoubleUpToAnHour() {
        parked.park(event(0), "no", NOW);
        parked.park(event(0), "no", NOW);
        assertThat(parked.dueAt(NOW.plusSeconds(1))).isEmpty();
        assertThat(parked.dueAt(NOW.plusSeconds(2))).containsExactly(event(0));

        for (int i = 0; i < 100; i++) {
            parked.park(event(0), "no", NOW);
        }
        assertThat(parked.nextAttempt()).contains(NOW.plusSeconds(3_600));
    }

    @Test
    void aCorrectedClockEndsAPause() {
        parked.park(event(0), "no", NOW.plusSeconds(30 * 86_400));

        assertThat(parked.dueAt(NOW)).containsExactly(event(0));
    }

    @Test
    void theOldestLosesItsPlace() {
        for (int i = 0; i < BridgeContract.MAX_PARKED; i++) {
            assertThat(parked.park(event(i), "no", NOW)).isEmpty();
        }

        assertThat(parked.park(event(0), "again", NOW)).isEmpty();
        assertThat(parked.park(event(-1), "no", NOW)).contains(event(0));
    }

    @Test
    void aBookmarkAddsItsEventsAsDueAndKeepsKnownPauses() {
        parked.park(event(0), "no", NOW);
        parked.park(event(1), "no", NOW);

        parked.replaceBy(List.of(event(1), event(2)), NOW);

        assertThat(parked.all()).containsExactly(event(1), event(2));
        assertThat(parked.dueAt(NOW)).containsExactly(event(2));
    }
}
