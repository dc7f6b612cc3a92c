package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.model.NodeId;
import org.tallystick.testkit.MockSigner;

class DialLimiterTest {
    private static final int MAX_ATTEMPTS = 1_000;

    private final DialLimiter shares = new DialLimiter();

    private static NodeId node(int number) {
        return new NodeId(MockSigner.numbered(number).publicKey());
    }

    private static DialTarget newTarget() {
        return new DialTarget(InetSocketAddress.createUnresolved("peer.invalid", 1));
    }

    private List<DialTarget> takeAll(NodeId payer) {
        List<DialTarget> taken = new ArrayList<>();
        DialTarget next = newTarget();
        while (taken.size() < MAX_ATTEMPTS && shares.tryAcquire(next, payer)) {
            taken.add(next);
            next = newTarget();
        }
        return taken;
    }

    @Test
    void eachNodeGetsHalfOfWhatIsFreeAndAlwaysOne() {
        List<Integer> slots = new ArrayList<>();
        for (int number = 1; number <= 12; number++) {
            slots.add(takeAll(node(number)).size());
        }

        assertThat(slots).containsExactly(256, 128, 64, 32, 16, 8, 4, 2, 1, 1, 1, 1);
    }

    @Test
    void releasedSlotsCanBeReacquiredOnlyOnce() {
        List<DialTarget> taken = takeAll(node(1));

        taken.forEach(shares::release);
        taken.forEach(shares::release);

        assertThat(takeAll(node(1))).hasSameSizeAs(taken);
    }

    @Test
    void aRepeatedAttemptKeepsOnePlace() {
        DialTarget repeated = newTarget();
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            assertThat(shares.tryAcquire(repeated, node(1))).isTrue();
        }

        assertThat(takeAll(node(1))).hasSize(255);
    }
}
