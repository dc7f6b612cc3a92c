package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.ByteString;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.internal.common.crypto.JdkProvider;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.p2p.wire.Wire;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.testkit.net.RecordingListener;
import org.tallystick.testkit.net.TestNode;

/** How nodes find each other, settle on one connection, and reach those that they are not connected with. */
@Timeout(60)
@Tag("slow")
class TopologyTest extends TransportTestBase {
    @Test
    void nodesThatDialEachOtherConcurrentlySettleOnOneConnectionEach() {
        List<InetSocketAddress> all = new ArrayList<>();
        for (int i = 1; i <= 4; i++) {
            TestNode node = start(i, transport());
            all.add(addressOf(node));
            node.close();
        }
        List<TestNode> nodes = new ArrayList<>();
        for (int i = 1; i <= 4; i++) {
            nodes.add(start(
                    i,
                    NettyTransport.listen(all.get(i - 1))
                            .timings(NettyTransportTest.FAST)
                            .bootstrap(all)));
        }
        for (TestNode node : nodes) {
            for (TestNode other : nodes) {
                if (!node.equals(other)) {
                    awaitConnected(node, other);
                }
            }
        }
        for (TestNode node : nodes) {
            // A connection may have been replaced while they were starting, but none is missing and none is double.
            assertThat(node.network().peers()).hasSize(3);
            assertThat(node.listener().up()).hasSize(3).doesNotHaveDuplicates();
            assertThat(rejections(node)).isEmpty();
        }
    }

    @Test
    void nodesLearnOfEachOtherThroughACommonPeer() {
        TestNode hub = start(1, transport());
        TestNode node2 = start(2, transport(hub));
        TestNode node3 = start(3, transport(hub));
        awaitConnected(node2, node3);
        TestNode node4 = start(4, transport(node3));
        awaitConnected(node4, hub);
        awaitConnected(node4, node2);
    }

    @Test
    void peersAreToldTheAddressThatANodeAnnounces() throws Exception {
        TestNode hub = start(1, transport());
        RawPeer listening = peerOf(hub, 2);
        start(3, transport(hub).announce("127.0.0.9", 4_711));
        Wire.Peers told = Wire.Peers.parseFrom(listening.expect(FrameType.PEERS).body());
        assertThat(told.getAddressesList())
                .extracting(Wire.Address::getHost, Wire.Address::getPort)
                .containsExactly(tuple("127.0.0.9", 4_711));
    }

    @ParameterizedTest
    @CsvSource({"node.example.org, 30303", "0.0.0.0, 30303", "::, 30303", "224.0.0.1, 30303", "192.0.2.1, 0", "'', 1"})
    void whatNobodyCanDialIsNotAnnounced(String ip, int port) {
        NettyTransport transport = transport();
        assertThatThrownBy(() -> transport.announce(ip, port))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(ip);
    }

    @Test
    void aSecondLinkOfTheSamePortIsADuplicate() throws Exception {
        TestNode node = start(1, transport());
        PrivateKey larger = portKey(node, 1);
        RawPeer old = closing(RawPeer.connect(addressOf(node), larger)).link();
        old.offer(CHAIN, key(2)).confirm(Wire.Address.getDefaultInstance());
        RawPeer second = closing(RawPeer.connect(addressOf(node), larger));
        second.send(FrameType.HELLO, RawPeer.hello().build());
        assertThat(second.readGoodbye()).isEqualTo(DisconnectReason.DUPLICATE);
        old.send(Frames.direct(MessageKind.STATUS, new byte[] {4}));
        await("the first still being heard", () -> node.numbers().equals(List.of(4)));
    }

    @Test
    void thePortWithTheLargerKeyFollowsTheDecisionOfTheOther() throws Exception {
        TestNode node = start(1, transport());
        PrivateKey smaller = portKey(node, -1);
        RawPeer old = closing(RawPeer.connect(addressOf(node), smaller)).link();
        old.roundTrip();
        closing(RawPeer.connect(addressOf(node), smaller)).link();
        assertThat(old.readGoodbye()).isEqualTo(DisconnectReason.REPLACED);
    }

    @Test
    void aLateReadyThroughAThirdPartyDoesNotReplaceADirectLink() throws Exception {
        TestNode node = start(1, timed(t -> t.withKeepAlive(Duration.ofHours(1), Duration.ofHours(2))));
        PrivateKey smaller = portKey(node, -1);
        Wire.Address.Builder own = Wire.Address.newBuilder()
                .setHost("127.0.0.1")
                .setPort(addressOf(node).getPort());
        RawPeer direct = closing(RawPeer.connect(addressOf(node), smaller))
                .link(RawPeer.hello().setDialled(own));
        direct.offer(CHAIN, key(2)).confirm(Wire.Address.getDefaultInstance());
        RawPeer relayed = closing(RawPeer.connect(addressOf(node), smaller)).link();
        assertThat(relayed.readGoodbye()).isEqualTo(DisconnectReason.DUPLICATE);
        assertThat(direct.roundTrip()).doesNotContain(FrameType.GOODBYE);
    }

    @Test
    void consensusMessagesReachANodeThatIsNotConnectedThroughACommonPeer() {
        TestNode[] line = line();
        assertThat(line[0].network().send(line[2].id(), MessageKind.CONSENSUS, new byte[] {9}))
                .isTrue();
        await("the relayed message", () -> line[2].numbers().equals(List.of(9)));
        RecordingListener.Received received = line[2].listener().messages().get(0);
        assertThat(received.relayed()).isTrue();
        assertThat(received.from()).isEqualTo(line[1].id());
        assertThat(line[0].network().send(line[2].id(), MessageKind.STATUS, new byte[] {9}))
                .isFalse();
        assertThat(line[0].network().send(line[2].id(), MessageKind.SYNC_REQUEST, new byte[] {9}))
                .isFalse();
    }

    @Test
    void aRelayGoesOneHopOnly() {
        TestNode[] line = line();
        line[0].network().send(idOf(77), MessageKind.CONSENSUS, new byte[] {9});
        line[0].network().send(line[2].id(), MessageKind.CONSENSUS, new byte[] {8});
        await("the second message", () -> line[2].numbers().contains(8));
        assertThat(line[1].listener().messages()).isEmpty();
        assertThat(line[2].numbers()).containsExactly(8);
    }

    @Test
    void relaysForOnePeerAreLimited() throws Exception {
        TestNode relay = start(1, transport());
        RawPeer eager = peerOf(relay, 2);
        RawPeer target = peerOf(relay, 3);
        for (int i = 0; i < 2_000; i++) {
            eager.send(Frames.relay(idOf(3), new byte[10]));
        }
        eager.send(Frames.direct(MessageKind.STATUS, new byte[] {1}));
        await("all looked at", () -> relay.numbers().contains(1));
        relay.network().send(idOf(3), MessageKind.CONSENSUS, new byte[] {1});
        int relayed = 0;
        while (target.expectAny(FrameType.RELAYED, FrameType.CONSENSUS).type() == FrameType.RELAYED) {
            relayed++;
        }
        assertThat(relayed).isBetween(400, 1_500);
    }

    @Test
    void aRelayThatCannotReachTheTargetIsNotTriedAgainForAWhile() throws Exception {
        TestNode node = start(1, transport());
        RawPeer deadEnd = peerOf(node, 2);
        assertThat(node.network().send(idOf(9), MessageKind.CONSENSUS, new byte[] {1}))
                .isTrue();
        deadEnd.expect(FrameType.RELAY);
        deadEnd.send(Frames.unreachable(idOf(9)));
        deadEnd.send(Frames.direct(MessageKind.STATUS, new byte[] {1}));
        await("the answer", () -> node.numbers().contains(1));
        node.network().send(idOf(9), MessageKind.CONSENSUS, new byte[] {2});
        node.network().send(idOf(2), MessageKind.CONSENSUS, new byte[] {3});
        assertThat(deadEnd.read().type()).isEqualTo(FrameType.CONSENSUS);
    }

    @Test
    void addressesThatMustNotBeDialledAreIgnored() throws Exception {
        TestNode node = start(1, transport());
        RawPeer peer = peerOf(node, 2);
        TestNode real = start(3, transport());
        peer.send(
                FrameType.PEERS,
                Wire.Peers.newBuilder()
                        .addAddresses(address("localhost", addressOf(real).getPort()))
                        .addAddresses(address("0.0.0.0", addressOf(real).getPort()))
                        .addAddresses(address("224.0.0.1", 80))
                        .addAddresses(address("127.0.0.1", 70_000))
                        .addAddresses(address("", 1))
                        .build());
        peer.send(Frames.direct(MessageKind.STATUS, new byte[] {1}));
        await("all looked at", () -> node.numbers().contains(1));
        assertThat(real.listener().connected()).isEmpty();
        peer.send(
                FrameType.PEERS,
                Wire.Peers.newBuilder()
                        .addAddresses(address("127.0.0.1", addressOf(real).getPort()))
                        .build());
        awaitConnected(node, real);
    }

    @Test
    void aNodeComesBackToPeersThatKilledItsConnectionWithinMoments() throws Exception {
        TestNode node1 = start(1, transport());
        TestNode node2 = start(
                2, timed(t -> t.withRetry(Duration.ofMillis(20), Duration.ofMillis(50), Duration.ofSeconds(1)), node1));
        awaitConnected(node1, node2);
        InetSocketAddress address = addressOf(node1);
        node1.close();
        await("the end", () -> node2.listener().disconnected().size() == 1);
        assertThat(node2.listener().disconnected().get(0).reason()).contains("SHUTTING_DOWN");
        TestNode back = start(1, NettyTransport.listen(address).timings(NettyTransportTest.FAST));
        awaitConnected(back, node2);
        assertThat(node2.network().peers().iterator().next().inbound()).isFalse();
    }

    /** One that gives up no peer while a test runs. */
    private static NettyTransport withLongTimeouts() {
        Duration minute = Duration.ofMinutes(1);
        return timed(t -> t.withHandshake(minute, minute).withKeepAlive(minute, minute.multipliedBy(2)));
    }

    /** Where a node listened that has ended. */
    private InetSocketAddress freeAddress() {
        TestNode node = start(3, transport());
        InetSocketAddress address = addressOf(node);
        node.close();
        return address;
    }

    @Test
    void aGivenAddressIsDialledEvenIfAnotherNodeClaimsToBeThere() throws Exception {
        InetSocketAddress given = freeAddress();
        TestNode node = start(1, withLongTimeouts().bootstrap(List.of(given)));
        peerOf(node, 2, given.getPort());
        TestNode honest = start(3, NettyTransport.listen(given).timings(NettyTransportTest.FAST));
        awaitConnected(node, honest);
    }

    @Test
    void forgedAddressesDoNotCrowdOutConfiguredOnes() throws Exception {
        InetSocketAddress given = freeAddress();
        TestNode node = start(
                1,
                withLongTimeouts()
                        .limits(TransportLimits.DEFAULT.withMaxPeers(2))
                        .bootstrap(List.of(given)));
        RawPeer attacker = peerOf(node, 2);
        ServerSocket silent = closing(new ServerSocket(0, 10, InetAddress.getLoopbackAddress()));
        attacker.send(
                FrameType.PEERS,
                Wire.Peers.newBuilder()
                        .addAddresses(address("127.0.0.1", silent.getLocalPort()))
                        .build());
        closing(silent.accept()); // the other place is taken by an attempt that leads nowhere
        TestNode honest = start(3, NettyTransport.listen(given).timings(NettyTransportTest.FAST));
        awaitConnected(node, honest);
    }

    /** Three nodes of which the outer two do not admit each other. */
    private TestNode[] line() {
        Predicate<NodeId> middle = id -> id.equals(idOf(2));
        TestNode node1 = start(1, CHAIN, 1, middle, transport());
        TestNode node2 = start(2, CHAIN, 1, FakePort.only(1, 3), transport(node1));
        TestNode node3 = start(3, CHAIN, 1, middle, transport(node2));
        awaitConnected(node1, node2);
        awaitConnected(node2, node3);
        return new TestNode[] {node1, node2, node3};
    }

    private static Wire.Address address(String host, int port) {
        return Wire.Address.newBuilder()
                .setHostBytes(ByteString.copyFromUtf8(host))
                .setPort(port)
                .build();
    }

    /** A key above that of a node's port for the sign 1, and below it for -1. */
    private PrivateKey portKey(TestNode node, int sign) throws Exception {
        PublicKey port = connect(node).otherPort();
        return Stream.generate(() -> PrivateKey.generate(JdkProvider.random()))
                .filter(key -> Integer.signum(key.publicKey().compareTo(port)) == sign)
                .findFirst()
                .orElseThrow();
    }
}
