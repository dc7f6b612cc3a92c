package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.p2p.wire.Wire;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.testkit.net.TestNode;

/** What goes wrong in one ledger leaves the other ledgers of its link and its port alone. */
@Timeout(60)
@Tag("slow")
class LedgerIsolationTest extends SharedPortTestBase {
    @Test
    void aViolationEndsOnlyItsChannelAndWhatWasOnItsWayIsDropped() throws Exception {
        PeerPort port = port();
        TestNode calm = join(port, 1, 1);
        TestNode abused = join(port, 2, 1);
        RawPeer peer = peerOf(calm, 2);
        int calmChannel = peer.channel();
        peer.offer(item(2), key(2)).confirm(Wire.Address.getDefaultInstance());

        peer.sendSegment(99, new byte[3]);
        peer.send(Frames.direct(MessageKind.STATUS, new byte[] {1}));
        assertThat(peer.expect(FrameType.CLOSE).code()).isEqualTo(DisconnectReason.VIOLATION);
        peer.use(calmChannel).send(Frames.direct(MessageKind.STATUS, new byte[] {2}));
        await("the other ledger's message", () -> calm.numbers().equals(List.of(2)));
        assertThat(abused.numbers()).isEmpty();
        assertThat(calm.listener().disconnected()).isEmpty();
    }

    @Test
    void aBanAndAFailingRuleHoldInOneLedgerOnly() {
        PeerPort left = port();
        PeerPort right = port();
        AtomicBoolean broken = new AtomicBoolean();
        TestNode calm = join(left, 1, 1);
        TestNode strict = join(left, 2, 1);
        TestNode failing = join(left, 3, 1, id -> {
            if (broken.get()) {
                throw new IllegalStateException("on purpose");
            }
            return true;
        });
        TestNode calmPeer = join(right, 1, 2, left);
        awaitConnected(calm, calmPeer);
        awaitConnected(strict, join(right, 2, 2, left));
        awaitConnected(failing, join(right, 3, 2, left));

        broken.set(true);
        for (int i = 0; i < 20; i++) {
            strict.network().penalize(idOf(2), "nonsense");
        }
        await(
                "both ends",
                () -> strict.listener().up().isEmpty()
                        && failing.listener().up().isEmpty());
        assertCarries(calmPeer, calm);
    }

    @Test
    void aLedgerThatWaitsForCreditHoldsUpNoOther() {
        Duration hour = Duration.ofHours(1);
        PeerPort sending = closing(timed(t -> t.withWriteStall(hour)).openPort());
        PeerPort slow = closing(transport()
                .limits(TransportLimits.DEFAULT.withInboundRates(1 << 10, 1))
                .openPort());
        TestNode flooding = join(sending, 1, 1, slow);
        TestNode flooded = join(slow, 1, 2);
        TestNode calm = join(sending, 2, 1, slow);
        TestNode calmPeer = join(slow, 2, 2);
        awaitConnected(flooding, flooded);
        awaitConnected(calm, calmPeer);

        int fitting = ReceiveWindow.SIZE / ReceiveWindow.cost(60_004);
        for (int i = 0; i < 10 * fitting; i++) {
            flooding.network().send(idOf(2), MessageKind.CONSENSUS, new byte[60_000]);
        }
        await("its credit to be used up", () -> flooded.numbers().size() == fitting);
        assertCarries(calm, calmPeer);
        assertThat(flooded.numbers()).hasSize(fitting);
    }

    @Test
    void aLedgerThatFillsItsQueuesLeavesCapacityForTheOthers() throws Exception {
        PeerPort port = closing(transport()
                .limits(TransportLimits.DEFAULT.withQueues(1 << 20, 1 << 20, 1 << 20))
                .openPort());
        TestNode greedy = join(port, 1, 1);
        TestNode modest = join(port, 2, 1);
        TestNode modestPeer = join(port(), 2, 9, port); // a node that holds much in both ledgers might have to give way
        awaitConnected(modest, modestPeer);
        for (int key = 2; key < 7; key++) {
            peerOf(greedy, key);
            while (greedy.network().send(idOf(key), MessageKind.SYNC_RESPONSE, new byte[50_000])) {
                // until it is dropped
            }
        }

        assertThat(modest.network().send(modestPeer.id(), MessageKind.SYNC_RESPONSE, new byte[1_000_000]))
                .isTrue();
        await("the message", () -> modestPeer.numbers().size() == 1);
    }

    @Test
    void aPeerThatOpensNewChannelsInsteadOfWaitingForCreditIsBanned() throws Exception {
        Duration hour = Duration.ofHours(1);
        TestNode node = start(
                1,
                timed(t -> t.withRetry(hour, hour, hour)).limits(TransportLimits.DEFAULT.withInboundRates(1 << 10, 1)));
        Wire.Address nowhere = Wire.Address.getDefaultInstance();
        for (int i = 0; i < 9; i++) { // one short of a ban
            node.network().penalize(idOf(2), "nonsense");
        }
        for (int tries = 0; !rejected(node, true, DisconnectReason.BANNED); tries++) {
            assertThat(tries).as("points fade, but not that fast").isLessThan(8);
            RawPeer peer = connect(node).link().offer(CHAIN, key(2));
            if (peer.expectAny(FrameType.ACCEPT, FrameType.CLOSE).type() == FrameType.ACCEPT) {
                peer.send(
                        FrameType.CONFIRM,
                        Wire.Confirm.newBuilder()
                                .setChannel(peer.channel())
                                .setListen(nowhere)
                                .build());
                for (int i = 0; i < 20; i++) {
                    peer.send(Frames.direct(MessageKind.SYNC_RESPONSE, new byte[60_000]));
                }
                peer.send(Frames.close(peer.channel(), DisconnectReason.OTHER, ""));
            }
            peer.roundTrip();
        }
    }

    private static void assertCarries(TestNode from, TestNode to) {
        from.network().send(to.id(), MessageKind.SYNC_RESPONSE, new byte[] {7});
        await("a message in the calm ledger", () -> to.numbers().equals(List.of(7)));
        assertThat(to.listener().disconnected()).isEmpty();
    }
}
