package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.p2p.wire.Wire;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.spi.transport.PeerInfo;
import org.tallystick.spi.transport.Topic;
import org.tallystick.testkit.net.TestNode;

/** A peer that does not read, or does not finish what it writes, costs a bounded amount of memory and is shed. */
@Timeout(60)
@Tag("slow")
class SlowPeerTest extends TransportTestBase {
    private static final TransportLimits SMALL = TransportLimits.DEFAULT.withQueues(2 << 20, 64 << 10, 1 << 20);

    @Test
    void aPeerThatDoesNotReadItsConsensusMessagesIsShed() throws Exception {
        TestNode node = start(1, transport().limits(SMALL));
        TestNode healthy = start(3, transport(node));
        awaitConnected(node, healthy);
        peerOf(node, 2);
        long most = 0;
        byte[] payload = new byte[100_000];
        while (node.network().send(idOf(2), MessageKind.CONSENSUS, payload)) {
            most = Math.max(most, queued(node));
        }
        assertThat(most).isBetween(1L << 20, 2L << 20);
        await("the end", () -> node.listener().disconnected().size() == 1);
        assertThat(node.listener().disconnected().get(0).reason()).contains("TOO_SLOW");
        assertThat(node.knows(healthy)).isTrue();
    }

    @Test
    void noMorePeersAreShedThanMemoryNeeds() throws Exception {
        TestNode node = start(1, transport().limits(SMALL));
        int slow = 6;
        for (int i = 0; i < slow; i++) {
            peerOf(node, 2 + i);
        }
        byte[] payload = new byte[100_000];
        for (int round = 1; node.listener().disconnected().isEmpty(); round++) {
            int sent = 0;
            while (node.network().send(idOf(2 + sent % slow), MessageKind.CONSENSUS, payload)) {
                sent++;
            }
            for (int i = 0; i < slow; i++) { // less than shedding one peer frees
                node.network().send(idOf(2 + i), MessageKind.CONSENSUS, payload);
            }
            peerOf(node, 1 + slow + round); // by now all that was to be done on the I/O thread has been
        }
        assertThat(node.listener().disconnected()).hasSize(1);
    }

    @Test
    void bulkForAPeerThatDoesNotReadIsDroppedAndConsensusIsNot() throws Exception {
        TestNode node = start(1, transport().limits(SMALL));
        peerOf(node, 2);
        byte[] payload = new byte[100_000];
        int accepted = 0;
        while (node.network().send(idOf(2), MessageKind.SYNC_RESPONSE, payload)) {
            accepted++;
        }
        assertThat(accepted).isLessThan(200);
        for (int i = 0; i < 100; i++) {
            node.network().publish(Topic.TRANSACTIONS, item(i), payload);
        }
        assertThat(node.network().send(idOf(2), MessageKind.CONSENSUS, payload)).isTrue();
        assertThat(queued(node)).isLessThan(2L << 20);
        assertThat(node.listener().disconnected()).isEmpty();
    }

    @Test
    void peersThatTakeAllMemoryLeaveSpaceForSmallFramesAndYieldToLargeOnes() throws Exception {
        Duration hour = Duration.ofHours(1); // simulates peers that read just enough
        TestNode node = start(
                1,
                timed(t -> t.withWriteStall(hour).withKeepAlive(hour, hour.plus(hour)))
                        .limits(SMALL));
        TestNode healthy = start(20, transport(node));
        awaitConnected(node, healthy);
        peerOf(node, 2).roundTrip();
        int slow = 12;
        for (int i = 0; i < slow; i++) {
            peerOf(node, 3 + i).roundTrip();
        }
        while (queued(node) < 1_500_000) { // peer 2 holds most, but only urgent frames
            assertThat(node.network().send(idOf(2), MessageKind.CONSENSUS, new byte[100_000]))
                    .isTrue();
        }
        for (int size : new int[] {200_000, 20_000, 2_000, 200}) {
            boolean isTaken = true;
            while (isTaken && node.listener().disconnected().isEmpty()) {
                isTaken = false;
                for (int i = 0; i < slow; i++) {
                    isTaken |= node.network().send(idOf(3 + i), MessageKind.SYNC_RESPONSE, new byte[size]);
                }
            }
        }

        assertThat(node.network().send(healthy.id(), MessageKind.STATUS, new byte[1_000]))
                .as("a small frame fits immediately")
                .isTrue();
        await("room", () -> node.network().send(healthy.id(), MessageKind.SYNC_RESPONSE, new byte[300_000]));
        await("both messages", () -> healthy.listener().messages().size() == 2);
        assertThat(healthy.listener().disconnected()).isEmpty();
        assertThat(node.network().peers()).extracting(PeerInfo::id).contains(idOf(2));
    }

    /** They could use up the capacity again before a second attempt, so the first must succeed. */
    @Test
    void peersThatEachHoldLessThanAResponseYieldToItImmediately() throws Exception {
        Duration hour = Duration.ofHours(1);
        TestNode node = start(
                1,
                timed(t -> t.withWriteStall(hour).withKeepAlive(hour, hour.plus(hour)))
                        .limits(SMALL));
        TestNode healthy = start(20, transport(node));
        awaitConnected(node, healthy);
        RawPeer idle = peerOf(node, 2);
        int slow = 8;
        for (int i = 0; i < slow; i++) {
            peerOf(node, 3 + i).roundTrip();
        }
        byte[] piece = new byte[200_000];
        long nearlyFull = SMALL.totalQueueBytes() * 3 / 4 - 2L * piece.length;
        for (int sent = 0; queuedForAll(node) < nearlyFull; sent++) {
            node.network().send(idOf(3 + sent % slow), MessageKind.SYNC_RESPONSE, piece);
            idle.roundTrip(); // lets the sockets take what they can
        }

        assertThat(node.network().send(healthy.id(), MessageKind.SYNC_RESPONSE, new byte[1_000_000]))
                .isTrue();

        await("the answer", () -> healthy.listener().messages().size() == 1);
        assertThat(healthy.listener().disconnected()).isEmpty();
    }

    @Test
    void aPeerThatStopsReadingIsShedAfterAWhile() throws Exception {
        TestNode node =
                start(1, timed(t -> t.withWriteStall(Duration.ofMillis(500))).limits(SMALL));
        peerOf(node, 2);
        byte[] payload = new byte[100_000];
        while (node.network().send(idOf(2), MessageKind.SYNC_RESPONSE, payload)) {
            assertThat(node.listener().disconnected()).isEmpty();
        }
        await("the end", () -> node.listener().disconnected().size() == 1);
        assertThat(node.listener().disconnected().get(0).reason()).contains("has not read for 500 ms");
    }

    @Test
    void urgentMessagesOvertakeBulk() throws Exception {
        TestNode node = start(1, transport());
        RawPeer peer = peerOf(node, 2);
        node.network().send(idOf(2), MessageKind.SYNC_RESPONSE, new byte[16 << 20]);
        node.network().send(idOf(2), MessageKind.STATUS, new byte[3]);
        node.network().send(idOf(2), MessageKind.CONSENSUS, new byte[3]);
        int bulk = 0;
        Set<FrameType> awaited = EnumSet.of(FrameType.STATUS, FrameType.CONSENSUS);
        while (!awaited.isEmpty()) {
            if (!awaited.remove(peer.read().type())) {
                bulk++;
            }
        }
        // The congestion window of the large one is ahead, and no more.
        assertThat(bulk).isLessThan(16);
    }

    @Test
    void thePeerWithTheMostUnfinishedBytesIsCutOffWhenMemoryIsShort() throws Exception {
        TestNode node = start(1, transport().limits(TransportLimits.DEFAULT.withTotalUnfinishedBytes(1 << 20)));
        RawPeer modest = peerOf(node, 2);
        RawPeer greedy = peerOf(node, 3);
        byte[] segment = new byte[Segments.MAX_BODY];
        modest.sendSegment(FrameType.BLOCK.code() | Segments.MORE, segment);
        for (int i = 0; i < 16; i++) {
            greedy.sendSegment(FrameType.BLOCK.code() | Segments.MORE, segment);
        }
        assertThat(greedy.readGoodbye()).isEqualTo(DisconnectReason.OVERLOAD);
        await("the end", () -> node.listener().disconnected().size() == 1);
        assertThat(node.listener().disconnected().get(0).peer()).isEqualTo(idOf(3));
        assertThat(node.listener().up()).containsExactly(idOf(2));
    }

    @Test
    void unknownPeersThatEachHoldLittleYieldToAValidatorsLargeMessage() throws Exception {
        TransportLimits limits = TransportLimits.DEFAULT.withTotalUnfinishedBytes(16L * Segments.MAX_BODY);
        TestNode node = start(1, transport().limits(limits), idOf(2)::equals);
        RawPeer validator = peerOf(node, 2);
        for (int unknownPeer = 10; unknownPeer < 15; unknownPeer++) {
            beginFrame(peerOf(node, unknownPeer), 2);
        }

        beginFrame(validator, 7);

        await("the end", () -> node.listener().disconnected().size() == 1);
        assertThat(node.listener().up()).contains(idOf(2));
    }

    private static void beginFrame(RawPeer peer, int segments) throws IOException {
        for (int i = 0; i < segments; i++) {
            peer.sendSegment(FrameType.CONSENSUS.code() | Segments.MORE, new byte[Segments.MAX_BODY]);
        }
        peer.roundTrip();
    }

    @Test
    void aSilentPeerIsPingedAndDroppedWithoutAResponse() throws Exception {
        TestNode node = start(1, timed(t -> t.withKeepAlive(Duration.ofMillis(200), Duration.ofSeconds(2))));
        RawPeer peer = peerOf(node, 2);
        Wire.Ping ping = Wire.Ping.parseFrom(peer.expect(FrameType.PING).body());
        peer.send(
                FrameType.PONG, Wire.Pong.newBuilder().setNonce(ping.getNonce()).build());
        peer.expect(FrameType.PING);
        assertThat(peer.readGoodbye()).isEqualTo(DisconnectReason.SILENT);
        await("the end", () -> node.listener().disconnected().size() == 1);
    }

    @Test
    void aPeerThatSendsTooFastWaitsForCreditAndLosesNothing() {
        int perSecond = 2_000;
        TestNode node = start(1, transport().limits(TransportLimits.DEFAULT.withInboundRates(1 << 20, perSecond)));
        TestNode eager = start(2, transport(node));
        awaitConnected(node, eager);
        int count = ReceiveWindow.SIZE / ReceiveWindow.cost(0) + 2 * perSecond; // its credit, the reserve, and a second
        long start = node.context().runtime().nanoTime();
        for (int i = 0; i < count; i++) {
            eager.network().send(node.id(), MessageKind.STATUS, new byte[] {1});
        }
        await("all", () -> node.listener().messages().size() == count);
        assertThat(node.context().runtime().nanoTime() - start).isGreaterThan(1_000_000_000L);
    }

    @Test
    void aPeerThatReadsAndGivesNoCreditLosesItsChannel() throws Exception {
        TestNode node = start(1, timed(t -> t.withWriteStall(Duration.ofSeconds(1))));
        RawPeer peer = peerOf(node, 2);
        node.network().send(idOf(2), MessageKind.SYNC_RESPONSE, new byte[ReceiveWindow.SIZE]);
        peer.readGoodbye();
        await("the end", () -> node.listener().disconnected().size() == 1);
        assertThat(node.listener().disconnected().get(0).reason()).contains("TOO_SLOW");
    }

    private static long queuedForAll(TestNode node) {
        return node.network().peers().stream().mapToLong(PeerInfo::queuedBytes).sum();
    }

    private static long queued(TestNode node) {
        return node.network().peers().stream()
                .filter(peer -> peer.id().equals(idOf(2)))
                .mapToLong(PeerInfo::queuedBytes)
                .sum();
    }
}
