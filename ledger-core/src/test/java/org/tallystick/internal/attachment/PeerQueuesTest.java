package org.tallystick.internal.attachment;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.NodeId;

class PeerQueuesTest {
    private final NodeId member = newNode();
    private final Queue<Runnable> runnable = new ArrayDeque<>();
    private final PeerQueues queues = new PeerQueues(member::equals, () -> bytes -> {}, runnable::add);
    private final List<String> served = new ArrayList<>();

    private static NodeId newNode() {
        return new NodeId(PrivateKey.generate(new SecureRandom()).publicKey());
    }

    private void serveAll() {
        while (!runnable.isEmpty()) {
            runnable.remove().run();
        }
    }

    @Test
    void strangersWithEverNewKeysShareOneQueueAndLeaveRoomToAMember() {
        long taken = IntStream.range(0, 300)
                .filter(unused -> queues.add(newNode(), false, pacer -> served.add("stranger")))
                .count();

        assertThat(taken).isEqualTo(PeerQueues.MAX_WAITING);
        assertThat(queues.add(member, false, pacer -> served.add("member"))).isTrue();
        serveAll();
        assertThat(served.indexOf("member")).isEqualTo(1);
        assertThat(queues.idle()).isDone();
    }

    @Test
    void aFullQueueOfOffersLeavesRoomForReadingAndComesFreeAgain() {
        for (int i = 0; i < PeerQueues.MAX_WAITING; i++) {
            queues.add(member, true, pacer -> {});
        }

        assertThat(queues.add(member, true, pacer -> {})).isFalse();
        assertThat(queues.add(member, false, pacer -> {})).isTrue();
        serveAll();
        assertThat(queues.add(member, true, pacer -> {})).isTrue();
    }
}
