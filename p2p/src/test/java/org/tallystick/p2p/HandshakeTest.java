package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.model.Hash;
import org.tallystick.p2p.wire.Wire;
import org.tallystick.testkit.net.TestNode;

/** Peer admission, and the reasons sent to rejected peers. */
@Timeout(60)
@Tag("slow")
class HandshakeTest extends TransportTestBase {
    private static final Hash OTHER_CHAIN = Hash.fromHex("0d".repeat(32));

    @Test
    void theOperatorsOfBothSidesLearnThatTheirChainsDiffer() {
        TestNode node1 = start(1, transport());
        TestNode node2 = start(2, OTHER_CHAIN, 1, id -> true, transport(node1));
        await("the reason", () -> rejected(node1, true, DisconnectReason.WRONG_CHAIN));
        assertThat(rejections(node1).get(0).peer()).isEqualTo(Optional.empty());
        assertThat(node2.network().attempts()).singleElement().asString().contains("does not host this ledger");
        assertThat(node1.listener().connected()).isEmpty();
        assertThat(node2.listener().connected()).isEmpty();
    }

    @Test
    void bothSidesLearnThatTheirVersionsDiffer() {
        TestNode node1 = start(1, transport());
        TestNode node2 = start(2, CHAIN, 7, id -> true, transport(node1));
        await(
                "the reason on both sides",
                () -> knowsWhy(node1, DisconnectReason.WRONG_VERSION)
                        && knowsWhy(node2, DisconnectReason.WRONG_VERSION));
        assertThat(rejections(node1).get(0).text()).contains("version 1").contains("7");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 99})
    void aPeerWithOtherFramesIsToldSoBeforeAnythingElse(int wireVersion) throws Exception {
        TestNode node = start(1, transport());
        RawPeer peer = connect(node);
        peer.send(FrameType.HELLO, RawPeer.hello().setWireVersion(wireVersion).build());
        assertThat(peer.readGoodbye()).isEqualTo(DisconnectReason.WRONG_VERSION);
    }

    @Test
    void aNodeThatIsNotAdmittedIsNamedToTheOperatorAndLetInOnceItIs() {
        AtomicBoolean admitted = new AtomicBoolean();
        TestNode node1 = start(1, CHAIN, 1, id -> admitted.get(), timed(HandshakeTest::withQuickRounds));
        TestNode node2 = start(2, transport(node1));
        await("the reason", () -> rejected(node1, true, DisconnectReason.NOT_ADMITTED));
        assertThat(rejections(node1).get(0).text()).contains(node2.id().toString());
        assertThat(rejections(node2)).isEmpty();
        assertThat(node2.network().attempts()).singleElement().asString().contains("does not admit");
        admitted.set(true);
        awaitConnected(node1, node2);
    }

    @Test
    void aNodeThatWasBehindConnectsWithThePeerItRejected() {
        AtomicBoolean caughtUp = new AtomicBoolean();
        TestNode node1 = start(1, CHAIN, 1, idOf(2)::equals, transport());
        TestNode behind = start(
                2, CHAIN, 1, id -> caughtUp.get() && id.equals(idOf(1)), timed(HandshakeTest::withQuickRounds, node1));
        await("the reason", () -> rejected(behind, true, DisconnectReason.NOT_ADMITTED));
        caughtUp.set(true);
        awaitConnected(node1, behind);
    }

    @Test
    void aNodeThatIsNoLongerAdmittedIsSentAway() {
        boolean[] admitted = {true};
        TestNode node1 = start(
                1,
                CHAIN,
                1,
                id -> admitted[0],
                timed(t -> t.withKeepAlive(Duration.ofMillis(80), Duration.ofSeconds(9))));
        TestNode node2 = start(2, transport(node1));
        awaitConnected(node1, node2);
        admitted[0] = false;
        await("the end", () -> rejected(node2, false, DisconnectReason.NOT_ADMITTED));
        assertThat(node1.listener().disconnected().get(0).reason()).contains("NOT_ADMITTED");
    }

    @Test
    void aNodeDoesNotConnectWithItself() throws Exception {
        TestNode node1 = start(1, transport());
        RawPeer itself = connect(node1).link().offer(CHAIN, key(1));
        assertThat(itself.readGoodbye()).isEqualTo(DisconnectReason.SELF);
        assertThat(node1.listener().connected()).isEmpty();
    }

    @Test
    void aNodeThatIsGivenItsOwnAddressConnectsOnlyWithOthers() {
        TestNode first = start(1, transport());
        NettyTransport again = NettyTransport.listen(addressOf(first)).timings(NettyTransportTest.FAST);
        TestNode node2 = start(2, transport());
        first.close();
        TestNode node1 = start(1, again.bootstrap(NettyTransportTest.addresses(List.of(first, node2))));
        awaitConnected(node1, node2);
        assertThat(node1.network().peers()).hasSize(1);
        assertThat(node1.listener().connected()).containsExactly(node2.id());
    }

    @Test
    void aFullNodeSaysSo() {
        TestNode node1 = start(1, transport().limits(TransportLimits.DEFAULT.withMaxPeers(1)));
        TestNode node2 = start(2, transport(node1));
        awaitConnected(node1, node2);
        TestNode node3 = start(3, transport(node1));
        await("the reason", () -> rejected(node3, false, DisconnectReason.FULL));
        assertThat(node1.knows(node2)).isTrue();
    }

    @Test
    void unknownPeersDoNotCrowdOutAnEssentialNode() {
        NettyTransport small = transport().limits(TransportLimits.DEFAULT.withMaxPeers(1));
        TestNode node1 = start(1, small, idOf(3)::equals);
        TestNode node2 = start(2, transport(node1));
        awaitConnected(node1, node2);
        TestNode node3 = start(3, transport(node1));
        awaitConnected(node1, node3);
        await("the reason", () -> rejected(node2, false, DisconnectReason.FULL));
        assertThat(node1.network().peers()).hasSize(1);
        assertThat(node1.knows(node3)).isTrue();
    }

    @Test
    void anEssentialNodeIsDialledAlsoByOneThatIsFull() {
        TestNode node3 = start(3, transport());
        InetSocketAddress address = addressOf(node3);
        node3.close();
        NettyTransport small = transport().limits(TransportLimits.DEFAULT.withMaxPeers(1));
        TestNode node1 = start(1, small.bootstrap(List.of(address)), idOf(3)::equals);
        TestNode node2 = start(2, transport(node1));
        awaitConnected(node1, node2);
        TestNode back = start(3, NettyTransport.listen(address).timings(NettyTransportTest.FAST));
        awaitConnected(node1, back);
    }

    @Test
    void aPeerThatNeverGreetsIsGivenUp() throws Exception {
        TestNode node = start(1, timed(t -> t.withHandshake(Duration.ofSeconds(1), Duration.ofSeconds(2))));
        RawPeer peer = connect(node);
        assertThat(peer.readGoodbye()).isEqualTo(DisconnectReason.HANDSHAKE_FAILED);
    }

    @Test
    void aLinkWithoutAChannelEnds() throws Exception {
        TestNode node = start(1, timed(t -> t.withHandshake(Duration.ofSeconds(1), Duration.ofSeconds(5))));
        RawPeer peer = connect(node).link().offer(OTHER_CHAIN, key(2));
        assertThat(peer.readGoodbye()).isEqualTo(DisconnectReason.UNUSED);
    }

    @Test
    void aLinkWhoseLastChannelHasClosedCountsAsUnknownAgain() throws Exception {
        Duration minute = Duration.ofMinutes(1);
        TestNode node = start(
                1, timed(t -> t.withHandshake(minute, minute)).limits(TransportLimits.DEFAULT.withMaxHandshakes(1)));
        RawPeer peer = peerOf(node, 2);
        peer.send(Frames.close(peer.channel(), DisconnectReason.OTHER, "for now"));
        peer.roundTrip();
        connect(node);
        assertThat(peer.readGoodbye()).isEqualTo(DisconnectReason.FULL);
    }

    @Test
    void framesBeforeTheHandshakeAreRejected() throws Exception {
        TestNode node = start(1, transport());
        RawPeer peer = connect(node);
        peer.send(FrameType.PING, Wire.Ping.getDefaultInstance());
        assertThat(peer.readGoodbye()).isEqualTo(DisconnectReason.VIOLATION);
        await("the reason", () -> rejected(node, true, DisconnectReason.VIOLATION));
        assertThat(node.listener().connected()).isEmpty();
    }

    @Test
    void aSecondHelloIsRejected() throws Exception {
        TestNode node = start(1, transport());
        RawPeer peer = peerOf(node, 2);
        peer.send(FrameType.HELLO, RawPeer.hello().build());
        assertThat(peer.readGoodbye()).isEqualTo(DisconnectReason.VIOLATION);
    }

    @Test
    void aBannedPeerStaysOutUntilTheBanEnds() {
        TestNode node1 = start(1, timed(t -> withQuickRounds(t).withBan(Duration.ofSeconds(3))));
        TestNode node2 = start(2, transport(node1));
        awaitConnected(node1, node2);
        for (int i = 0; i < 10; i++) {
            node1.network().penalize(node2.id(), "nonsense");
        }
        await(
                "it is rejected when it comes back",
                () -> rejections(node2).stream()
                        .anyMatch(r -> !r.byUs()
                                && r.code() == DisconnectReason.BANNED
                                && r.text().startsWith("banned for")));
        assertThat(node2.listener().disconnected().get(0).reason())
                .contains("BANNED")
                .contains("nonsense");
        await("it is let in again", () -> node2.listener().connected().size() == 2);
    }

    /** Standing offers are looked at every 100 ms. */
    private static TransportTimings withQuickRounds(TransportTimings timings) {
        return timings.withWriteStall(Duration.ofMillis(400));
    }

    private static boolean knowsWhy(TestNode node, DisconnectReason code) {
        return rejections(node).stream().anyMatch(r -> r.code() == code);
    }
}
