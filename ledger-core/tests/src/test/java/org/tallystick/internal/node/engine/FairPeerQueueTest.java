package org.tallystick.internal.node.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.model.NodeId;
import org.tallystick.testkit.MockSigner;

class FairPeerQueueTest {
    private static final int PLACE = FairPeerQueue.OVERHEAD;

    private final List<Runnable> tasks = new ArrayList<>();
    private final List<Integer> read = new ArrayList<>();
    private final FairPeerQueue queue = new FairPeerQueue(tasks::add, 4 * PLACE, 6 * PLACE);

    private static NodeId peer(int number) {
        return new NodeId(MockSigner.numbered(number).publicKey());
    }

    private void send(int peer, int messages) {
        for (int i = 0; i < messages; i++) {
            queue.add(peer(peer), 0, () -> read.add(peer));
        }
    }

    private List<Integer> readAll() {
        while (!tasks.isEmpty()) {
            assertThat(tasks).hasSize(1);
            tasks.remove(0).run();
        }
        return read;
    }

    @Test
    void peersAreServedRoundRobinWithinTheirOwnLimit() {
        send(1, 100);
        send(2, 2);
        assertThat(readAll()).containsExactly(1, 2, 1, 2, 1, 1);
    }

    @Test
    void aFullQueueEvictsFromTheLargestPeer() {
        send(1, 100);
        send(2, 100);
        send(3, 2);
        send(1, 100);
        send(2, 100);
        assertThat(readAll()).containsExactly(1, 2, 3, 1, 2, 3);
    }

    @Test
    void aLargeMessagePushesOutNoSmallerLine() {
        send(1, 3);
        queue.add(peer(2), 3 * PLACE, () -> read.add(2));
        assertThat(readAll()).containsExactly(1, 1, 1);
    }

    @Test
    void aRemovedPeerFreesItsCapacity() {
        send(1, 4);
        queue.removePeer(peer(1));
        send(2, 4);
        assertThat(readAll()).containsExactly(2, 2, 2, 2);
    }

    @Test
    void aReadingThatThrowsHoldsUpNoOther() {
        queue.add(peer(1), 0, () -> {
            throw new IllegalStateException();
        });
        send(2, 1);
        assertThatIllegalStateException().isThrownBy(tasks.remove(0)::run);
        assertThat(readAll()).containsExactly(2);
    }
}
