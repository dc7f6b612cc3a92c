package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.model.NodeId;
import org.tallystick.testkit.MockSigner;

class DialSharesTest {
    private static final int MAX_ATTEMPTS = 1_000;

    private final DialShares shares = new DialShares();

    private static NodeId node(int number) {
        return new NodeId(MockSigner.numbered(number).publicKey());
    }

    private static DialTarget newTarget() {
        return new DialTarget(InetSocketAddress.createUnresolved("peer.invalid", 1));
    }

    private List<DialTarget> takeAll(NodeId payer) {
        List<DialTarget> taken = new ArrayList<>();
        DialTarget next = newTarget();
        while (taken.size() < MAX_ATTEMPTS && shares.tryTake(next, payer)) {
            taken.add(next);
            next = newTarget();
        }
        return taken;
    }

    @Test
    void eachNodeGetsHalfOfWhatIsFreeAndAlwaysOne() {
        List<Integer> places = new ArrayList<>();
        for (int number = 1; number <= 12; number++) {
            places.add(takeAll(node(number)).size());
        }

        assertThat(places).containsExactly(256, 128, 64, 32, 16, 8, 4, 2, 1, 1, 1, 1);
    }

    @Test
    void freedPlacesCanBeTakenAgainButNotTwice() {
        List<DialTarget> taken = takeAll(node(1));

        taken.forEach(shares::free);
        taken.forEach(shares::free);

        assertThat(takeAll(node(1))).hasSameSizeAs(taken);
    }

    @Test
    void aRepeatedAttemptKeepsOnePlace() {
        DialTarget repeated = newTarget();
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            assertThat(shares.tryTake(repeated, node(1))).isTrue();
        }

        assertThat(takeAll(node(1))).hasSize(255);
    }
}
