package org.tallystick.benchmarks.flood;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.tallystick.benchmarks.flood.FloodProcess.Totals;

class FloodProcessTest {
    private static Totals sent(long ofPeers, long ofClients) {
        return new Totals(ofPeers, ofClients, 0, Duration.ZERO);
    }

    @Test
    void attackersThatDoNotGetThroughMakeNoFlood() {
        assertThat(sent(499, 100).isFloodOf(1_000, 100)).isFalse();
        assertThat(sent(1_000, 0).isFloodOf(1_000, 100)).isFalse();
    }

    @Test
    void clientsMayBeSlowedOrLeftOut() {
        assertThat(sent(500, 1).isFloodOf(1_000, 100)).isTrue();
        assertThat(sent(500, 0).isFloodOf(1_000, 0)).isTrue();
    }
}
