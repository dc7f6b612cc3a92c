package org.tallystick.attachments.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.tallystick.model.PublicKey;
import org.tallystick.testkit.MockSigner;

class SlowCustodianTrackerTest {
    private static final PublicKey CUSTODIAN = MockSigner.numbered(1).publicKey();

    private long nanoTime;
    private final SlowCustodianTracker slow = new SlowCustodianTracker(() -> nanoTime);

    /** The fraction of an hour that a thread waits if it queries the custodian whenever it is not marked as slow. */
    private double partWaited(Duration perAnswer) {
        long hour = Duration.ofHours(1).toNanos();
        long waited = 0;
        for (long end = nanoTime + hour; nanoTime < end; ) {
            long sentAt = nanoTime;
            boolean asks = slow.currentlySlow().isEmpty();
            nanoTime += perAnswer.toNanos();
            if (asks) {
                slow.recordLatency(CUSTODIAN, sentAt);
                waited += perAnswer.toNanos();
            }
        }
        return (double) waited / hour;
    }

    @Test
    void aCustodianThatAnswersJustBeforeEachTimeoutGetsAboutAQuarterOfAThreadAndIsForgiven() {
        assertThat(partWaited(Duration.ofMillis(4_900))).isBetween(0.1, 0.3);
        nanoTime += Duration.ofSeconds(30).toNanos();
        assertThat(partWaited(Duration.ofMillis(200))).isEqualTo(1);
    }
}
