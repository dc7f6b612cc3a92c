package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.NodeId;

class EarlyRequestBufferTest {
    private static final NodeId PEER =
            new NodeId(PrivateKey.fromSeed(new byte[32]).publicKey());

    private final EarlyRequestBuffer requests = new EarlyRequestBuffer();
    private final List<Integer> sizes = new ArrayList<>();

    private void open() {
        requests.open((from, payload) -> sizes.add(payload.length));
    }

    @Test
    void whatCameEarlyArrivesFirst() {
        requests.received(PEER, new byte[1]);
        requests.received(PEER, new byte[2]);
        open();
        requests.received(PEER, new byte[EarlyRequestBuffer.MAX_BYTES + 1]);

        assertThat(sizes).containsExactly(1, 2, EarlyRequestBuffer.MAX_BYTES + 1);
    }

    @Test
    void onlyFewAndSmallOnesAreKept() {
        requests.received(PEER, new byte[EarlyRequestBuffer.MAX_BYTES + 1]);
        for (int i = 0; i <= EarlyRequestBuffer.MAX_BUFFERED; i++) {
            requests.received(PEER, new byte[1]);
        }
        open();

        assertThat(sizes).hasSize(EarlyRequestBuffer.MAX_BUFFERED).containsOnly(1);
    }
}
