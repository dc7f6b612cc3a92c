package org.tallystick.internal.node.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.NodeId;

/** Unread peer messages use bounded memory. */
class PeerTaskQueueTest {
    private static final int PART = 100_000;

    private final Queue<Runnable> thread = new ArrayDeque<>();
    private final List<Integer> read = new ArrayList<>();
    private final PeerTaskQueue backlog = new PeerTaskQueue(thread::add, 350_000, 800_000);

    private static NodeId peer(int number) {
        byte[] seed = new byte[PrivateKey.SEED_SIZE];
        seed[0] = (byte) number;
        return new NodeId(PrivateKey.fromSeed(seed).publicKey());
    }

    private void send(int peer, int messages, int bytes) {
        NodeId from = peer(peer);
        for (int i = 0; i < messages; i++) {
            backlog.add(from, bytes, () -> read.add(peer));
        }
    }

    private List<Integer> readAll() {
        read.clear();
        while (!thread.isEmpty()) {
            thread.remove().run();
        }
        return read;
    }

    @Test
    void aSmallHeapLowersBothLimits() {
        backlog.limitToHeap(250_000, 350_000);
        send(1, 10, PART);
        assertThat(readAll()).hasSize(2);

        send(1, 10, PART);
        send(2, 10, PART);
        assertThat(readAll()).hasSize(3).contains(1, 2);
    }

    @Test
    void boundsEachPeer() {
        send(1, 10, PART);

        assertThat(readAll()).hasSize(3);
    }

    @Test
    void aFullQueueEvictsFromTheLargestPeers() {
        send(1, 10, PART);
        send(2, 10, PART);
        send(3, 2, PART);
        send(1, 10, PART);
        send(2, 10, PART);

        assertThat(readAll()).hasSize(7).filteredOn(peer -> peer == 3).hasSize(2);
    }

    @Test
    void smallMessagesOfManyPeersKeepOutNoLargeOne() {
        for (int flooder = 2; flooder < 12; flooder++) {
            send(flooder, 100, 0);
        }
        send(1, 1, 300_000);

        assertThat(readAll()).contains(1);
    }

    @Test
    void readingFreesCapacity() {
        send(1, 10, PART);
        thread.remove().run();
        send(1, 10, PART);
        assertThat(readAll()).hasSize(3);
        send(1, 10, PART);
        assertThat(readAll()).hasSize(3);
    }

    @Test
    void anUnreadableMessageLeaksNoCapacity() {
        backlog.add(peer(1), 300_000, () -> {
            throw new IllegalStateException("made for the test");
        });
        assertThatThrownBy(() -> thread.remove().run()).isInstanceOf(IllegalStateException.class);
        send(1, 10, PART);
        assertThat(readAll()).hasSize(3);
    }

    @Test
    void verySmallMessagesAreBoundedToo() {
        send(1, 10_000, 0);

        assertThat(readAll()).hasSizeBetween(100, 1_000);
    }

    @Test
    void aFloodDelaysAnotherPeerByOnlyAFewTasks() {
        send(1, 100, 0);
        send(2, 1, 0);

        assertThat(readAll()).hasSize(101);
        assertThat(read.indexOf(2)).isEqualTo(PeerTaskQueue.MAX_TASKS_PER_PEER);
    }

    @Test
    void aDisconnectedPeerKeepsOnlyItsScheduledTasks() {
        send(1, 100, 0);
        backlog.disconnected(peer(1));

        assertThat(readAll()).hasSize(PeerTaskQueue.MAX_TASKS_PER_PEER);
    }
}
