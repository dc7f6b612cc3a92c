package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.NodeId;

class EarlyRequestsTest {
    private static final NodeId PEER =
            new NodeId(PrivateKey.fromSeed(new byte[32]).publicKey());

    private final EarlyRequests requests = new EarlyRequests();
    private final List<Integer> sizes = new ArrayList<>();

    private void open() {
        requests.open((from, payload) -> sizes.add(payload.length));
    }

    @Test
    void whatCameEarlyArrivesFirst() {
        requests.received(PEER, new byte[1]);
        requests.received(PEER, new byte[2]);
        open();
        requests.received(PEER, new byte[EarlyRequests.MAX_BYTES + 1]);

        assertThat(sizes).containsExactly(1, 2, EarlyRequests.MAX_BYTES + 1);
    }

    @Test
    void onlyFewAndSmallOnesAreKept() {
        requests.received(PEER, new byte[EarlyRequests.MAX_BYTES + 1]);
        for (int i = 0; i <= EarlyRequests.MAX_KEPT; i++) {
            requests.received(PEER, new byte[1]);
        }
        open();

        assertThat(sizes).hasSize(EarlyRequests.MAX_KEPT).containsOnly(1);
    }
}
