package org.tallystick.internal.attachment;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.tallystick.model.PublicKey;
import org.tallystick.testkit.MockSigner;

class SlowHoldersTest {
    private static final PublicKey HOLDER = MockSigner.numbered(1).publicKey();

    private long nanoTime;
    private final SlowHolders slow = new SlowHolders(() -> nanoTime);

    /** The part of an hour that a thread waits, if it asks the holder whenever that does not count as slow. */
    private double partWaited(Duration perAnswer) {
        long hour = Duration.ofHours(1).toNanos();
        long waited = 0;
        for (long end = nanoTime + hour; nanoTime < end; ) {
            long sentAt = nanoTime;
            boolean asks = slow.now().isEmpty();
            nanoTime += perAnswer.toNanos();
            if (asks) {
                slow.waitedFor(HOLDER, sentAt);
                waited += perAnswer.toNanos();
            }
        }
        return (double) waited / hour;
    }

    @Test
    void aHolderThatAnswersJustBeforeEachTimeoutGetsAboutAQuarterOfAThreadAndIsForgiven() {
        assertThat(partWaited(Duration.ofMillis(4_900))).isBetween(0.1, 0.3);
        nanoTime += Duration.ofSeconds(30).toNanos();
        assertThat(partWaited(Duration.ofMillis(200))).isEqualTo(1);
    }
}
