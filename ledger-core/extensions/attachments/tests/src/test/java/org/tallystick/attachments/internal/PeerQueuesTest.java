package org.tallystick.attachments.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.NodeId;
import org.tallystick.testkit.MockSigner;

class PeerQueuesTest {
    private final NodeId member = newNode();
    private final Queue<Runnable> runnable = new ArrayDeque<>();
    private final PeerQueues queues =
            new PeerQueues(member::equals, new TransferLimiter(new SimulatedTime().runtime()), runnable::add);
    private final List<String> served = new ArrayList<>();

    private static NodeId newNode() {
        return new NodeId(PrivateKey.generate(new SecureRandom()).publicKey());
    }

    private CompletableFuture<Void> serve(String request) {
        served.add(request);
        return IoFutures.done();
    }

    private void serveAll() {
        while (!runnable.isEmpty()) {
            runnable.remove().run();
        }
    }

    @Test
    void unknownPeersWithEverNewKeysShareOneQueueAndLeaveCapacityForAMember() {
        long taken = IntStream.range(0, 300)
                .filter(unused -> queues.add(newNode(), false, pace -> serve("stranger")))
                .count();

        assertThat(taken).isEqualTo(PeerQueues.MAX_QUEUED);
        assertThat(queues.add(member, false, pace -> serve("member"))).isTrue();
        serveAll();
        assertThat(served.indexOf("member")).isEqualTo(1);
        assertThat(served).hasSize(PeerQueues.MAX_QUEUED + 1);
    }

    @Test
    void aRequestStartsWhenTheOneBeforeItHasEndedAlsoInAFailure() {
        CompletableFuture<Void> first = new CompletableFuture<>();
        queues.add(member, false, pace -> first);
        queues.add(member, false, pace -> serve("second"));
        serveAll();
        assertThat(served).isEmpty();

        first.completeExceptionally(new IOException("no answer"));
        serveAll();
        assertThat(served).containsExactly("second");
    }

    @Test
    void aFullQueueOfOffersLeavesCapacityForReadingAndComesFreeAgain() {
        for (int i = 0; i < PeerQueues.MAX_QUEUED; i++) {
            queues.add(member, true, pace -> IoFutures.done());
        }

        assertThat(queues.add(member, true, pace -> IoFutures.done())).isFalse();
        assertThat(queues.add(member, false, pace -> IoFutures.done())).isTrue();
        serveAll();
        assertThat(queues.add(member, true, pace -> IoFutures.done())).isTrue();
    }

    @Test
    void nodesThatAnOrganisationListsInTurnKeepOutNoMember() {
        Set<NodeId> listed = new HashSet<>(Set.of(member));
        PeerQueues shared =
                new PeerQueues(listed::contains, new TransferLimiter(new SimulatedTime().runtime()), runnable::add);
        CompletableFuture<Void> stalled = new CompletableFuture<>();
        for (int i = 0; i < 300; i++) {
            NodeId node = new NodeId(MockSigner.numbered(i).publicKey());
            listed.add(node);
            shared.add(node, true, pace -> stalled);
            shared.add(node, true, pace -> serve("former member"));
            serveAll();
            listed.remove(node);
        }

        assertThat(shared.add(member, true, pace -> serve("member"))).isTrue();
        stalled.complete(null);
        serveAll();
        assertThat(served).startsWith("member").hasSizeLessThan(50);
    }
}
