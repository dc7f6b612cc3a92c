package org.tallystick.testkit.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.spi.transport.Network;
import org.tallystick.spi.transport.NetworkContext;
import org.tallystick.spi.transport.Topic;
import org.tallystick.spi.transport.Transport;

/**
 * The conformance tests for transports. A plug-in extends this class and supplies its transport; a simulated transport also
 * overrides {@link #await} to advance time.
 */
public abstract class AbstractTransportContractTest {
    /** The nodes' default chain id. */
    protected static final Hash CHAIN = Hash.fromHex("c4".repeat(32));

    private final List<TestNode> nodes = new ArrayList<>();

    /** Creates a transport for a new node that connects to the given nodes, which may already be closed. */
    protected abstract Transport transport(List<TestNode> connectTo);

    /** Creates a transport that reuses a closed node's address and connects to the given nodes. */
    protected abstract Transport sameAddress(TestNode closed, List<TestNode> connectTo);

    /** The runtime of a new node. */
    protected NodeRuntime runtime(String name) {
        return new SystemRuntime(name, (thread, e) -> {});
    }

    /** Waits for a condition; fails on timeout. */
    protected void await(String what, BooleanSupplier condition) {
        await(what, Duration.ofSeconds(20), condition);
    }

    private static void await(String what, Duration limit, BooleanSupplier condition) {
        Awaitility.await(what)
                .pollInterval(Duration.ofMillis(2))
                .pollDelay(Duration.ZERO)
                .atMost(limit)
                .until(condition::getAsBoolean);
    }

    /** Derives a node key from a number. */
    protected static PrivateKey key(int number) {
        byte[] seed = new byte[PrivateKey.SEED_SIZE];
        Arrays.fill(seed, (byte) number);
        return PrivateKey.fromSeed(seed);
    }

    /** Returns the node id that corresponds to {@link #key}. */
    protected static NodeId idOf(int number) {
        return new NodeId(key(number).publicKey());
    }

    /** Derives an item id from a number. */
    protected static Hash item(int number) {
        return Hash.of(ByteBuffer.allocate(Hash.SIZE).putInt(0, number).array());
    }

    /** Starts a node. */
    protected final TestNode start(
            int number, Hash chain, int version, Predicate<NodeId> admission, Transport transport) {
        NetworkContext context = new NetworkContext(chain, version, key(number), admission, runtime("node" + number));
        RecordingListener listener = new RecordingListener();
        TestNode node;
        try {
            node = new TestNode(context, transport.open(context, listener), listener);
        } catch (RuntimeException e) {
            context.runtime().close();
            throw e;
        }
        nodes.add(node);
        return node;
    }

    /** Starts a node that admits every peer. */
    protected final TestNode start(int number, TestNode... connectTo) {
        return start(number, CHAIN, 1, id -> true, transport(List.of(connectTo)));
    }

    /** Starts nodes that each connect to all earlier ones, and waits for a full mesh. */
    protected final List<TestNode> mesh(int count) {
        List<TestNode> mesh = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            mesh.add(start(i, mesh.toArray(TestNode[]::new)));
        }
        mesh.forEach(node -> mesh.forEach(other -> awaitConnected(node, other)));
        return mesh;
    }

    /** Starts nodes each of which admits only its two neighbours. */
    protected final List<TestNode> line(int count) {
        List<TestNode> line = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            int number = i;
            Predicate<NodeId> neighbour = id -> id.equals(idOf(number - 1)) || id.equals(idOf(number + 1));
            List<TestNode> before = i == 1 ? List.of() : List.of(line.get(i - 2));
            line.add(start(i, CHAIN, 1, neighbour, transport(before)));
        }
        for (int i = 1; i < count; i++) {
            awaitConnected(line.get(i - 1), line.get(i));
        }
        return line;
    }

    /** Waits until two nodes are connected. */
    protected final void awaitConnected(TestNode node, TestNode other) {
        if (!node.equals(other)) {
            await(
                    node.id().shortHex() + " knows " + other.id().shortHex(),
                    () -> node.knows(other) && other.knows(node));
        }
    }

    @AfterEach
    void closeAllAndAssertNoViolations() {
        nodes.forEach(TestNode::close);
        nodes.forEach(node -> assertThat(node.listener().violations()).isEmpty());
        nodes.forEach(node -> assertThat(node.listener().up())
                .as("notified of the disconnection")
                .isEmpty());
    }

    @Test
    void twoNodesLearnEachOthersProvenIds() {
        TestNode node1 = start(1);
        TestNode node2 = start(2, node1);
        awaitConnected(node1, node2);
        assertThat(node1.listener().connected()).containsExactly(node2.id());
        assertThat(node2.listener().connected()).containsExactly(node1.id());
        assertThat(node1.peer(node2).orElseThrow().inbound()).isTrue();
        assertThat(node2.peer(node1).orElseThrow().inbound()).isFalse();
    }

    @Test
    void messagesOfEachKindArriveInOrderFromTheNodeThatSentThem() {
        List<TestNode> node2 = mesh(2);
        for (int i = 0; i < 100; i++) {
            for (MessageKind kind : MessageKind.values()) {
                assertThat(node2.get(0).network().send(node2.get(1).id(), kind, new byte[] {(byte) i}))
                        .isTrue();
            }
        }
        RecordingListener listener = node2.get(1).listener();
        await("all messages", () -> listener.messages().size() == 100 * MessageKind.values().length);
        for (MessageKind kind : MessageKind.values()) {
            assertThat(listener.messages().stream()
                            .filter(m -> m.kind() == kind)
                            .map(m -> (int) m.payload()[0]))
                    .containsExactlyElementsOf(IntStream.range(0, 100).boxed().toList());
        }
        assertThat(listener.messages())
                .allSatisfy(m -> assertThat(m.from()).isEqualTo(node2.get(0).id()));
    }

    @Test
    @Timeout(180) // sending 33 MiB over TLS is slow without the optimising compiler or on a busy machine
    void emptyAndMaximumSizeMessagesArriveIntact() {
        List<TestNode> node2 = mesh(2);
        for (MessageKind kind : List.of(MessageKind.STATUS, MessageKind.CONSENSUS)) {
            byte[] large = new byte[kind.maxBytes()];
            for (int i = 0; i < large.length; i++) {
                large[i] = (byte) ((i * 31) >> 7);
            }
            node2.get(0).network().send(node2.get(1).id(), kind, new byte[0]);
            node2.get(0).network().send(node2.get(1).id(), kind, large);
            await(
                    "both of " + kind,
                    Duration.ofMinutes(2),
                    () -> received(node2.get(1), kind).size() == 2);
            assertThat(received(node2.get(1), kind).get(0)).isEmpty();
            assertThat(Arrays.equals(received(node2.get(1), kind).get(1), large))
                    .isTrue();
        }
    }

    @Test
    void anOversizedPayloadIsRejectedAtTheSender() {
        TestNode node1 = start(1);
        for (MessageKind kind : MessageKind.values()) {
            assertThatThrownBy(() -> node1.network().send(idOf(2), kind, new byte[kind.maxBytes() + 1]))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining(kind.name());
        }
        for (Topic topic : Topic.values()) {
            byte[] payload = new byte[topic.maxBytes() + 1];
            assertThatThrownBy(() -> node1.network().publish(topic, item(1), payload))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining(topic.name());
            assertThatThrownBy(() -> node1.network().push(List.of(), topic, item(1), payload))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void aMessageToAnUnknownNodeIsRejectedOrDropped() {
        TestNode alone = start(1);
        assertThat(alone.network().send(idOf(9), MessageKind.CONSENSUS, new byte[1]))
                .isFalse();
        assertThat(alone.network().send(idOf(9), MessageKind.STATUS, new byte[1]))
                .isFalse();
        assertThat(alone.network().send(alone.id(), MessageKind.CONSENSUS, new byte[1]))
                .isFalse();
    }

    @Test
    void gossipReachesEveryNodeOfALineOnce() {
        List<TestNode> line = line(4);
        for (int i = 0; i < 50; i++) {
            line.get(0).network().publish(Topic.TRANSACTIONS, item(i), new byte[] {(byte) i});
        }
        for (int at = 1; at < 4; at++) {
            TestNode node = line.get(at);
            await("gossip at node " + at, () -> node.listener().gossip().size() >= 50);
            node.listener().gossip().forEach(r -> node.network().publish(r.topic(), r.id(), r.payload()));
        }
        for (int at = 1; at < 4; at++) {
            assertThat(line.get(at).listener().gossip().stream().map(RecordingListener.Received::id))
                    .containsExactlyInAnyOrderElementsOf(IntStream.range(0, 50)
                            .mapToObj(AbstractTransportContractTest::item)
                            .toList());
        }
        assertThat(line.get(0).listener().gossip()).isEmpty();
    }

    @Test
    void anItemThatTheListenerDoesNotWantIsNotDelivered() {
        List<TestNode> node2 = mesh(2);
        node2.get(1).listener().wanting((topic, id) -> !id.equals(item(1)));
        node2.get(0).network().publish(Topic.TRANSACTIONS, item(1), new byte[] {1});
        node2.get(0).network().publish(Topic.BLOCKS, item(2), new byte[] {2});
        await("the wanted item", () -> node2.get(1).listener().gossip().size() == 1);
        assertThat(node2.get(1).listener().queried()).contains(item(1), item(2));
        assertThat(node2.get(1).listener().gossip().get(0).topic()).isEqualTo(Topic.BLOCKS);
    }

    @Test
    void anItemPublishedTwiceIsDeliveredOnce() {
        List<TestNode> node2 = mesh(2);
        node2.get(0).network().publish(Topic.TRANSACTIONS, item(1), new byte[] {1});
        node2.get(0).network().publish(Topic.TRANSACTIONS, item(1), new byte[] {1});
        node2.get(0).network().publish(Topic.TRANSACTIONS, item(2), new byte[] {2});
        await("both items", () -> node2.get(1).listener().gossip().size() >= 2);
        assertThat(node2.get(1).listener().gossip()).hasSize(2);
    }

    @Test
    void aPushedItemArrivesUnrequestedAndOnlyAtItsTarget() {
        List<TestNode> node3 = mesh(3);
        node3.get(1).listener().wanting((topic, id) -> false);
        node3.get(0).network().push(List.of(node3.get(1).id(), idOf(9)), Topic.TRANSACTIONS, item(1), new byte[] {7});
        await("the pushed item", () -> node3.get(1).listener().gossip().size() == 1);
        assertThat(node3.get(1).listener().gossip().get(0).payload()).containsExactly(7);
        assertThat(node3.get(2).listener().gossip()).isEmpty();
    }

    /** A mempool can drop a transaction; the sender is then asked to resubmit it. */
    @Test
    void aPushedItemArrivesAlsoAtANodeThatHasPublishedItAndWantsItAgain() {
        List<TestNode> node2 = mesh(2);
        node2.get(1).network().publish(Topic.TRANSACTIONS, item(1), new byte[] {7});
        await("the published item", () -> node2.get(0).listener().gossip().size() == 1);

        node2.get(0).network().push(List.of(node2.get(1).id()), Topic.TRANSACTIONS, item(1), new byte[] {7});

        await("the pushed item", () -> node2.get(1).listener().gossip().size() == 1);
    }

    @Test
    void aNodeOfAnotherChainNeverConnects() {
        TestNode node1 = start(1);
        TestNode unknownPeer = start(2, Hash.fromHex("dd".repeat(32)), 1, id -> true, transport(List.of(node1)));
        TestNode friend = start(3, node1);
        awaitConnected(node1, friend);
        assertThat(node1.listener().connected()).containsExactly(friend.id());
        assertThat(unknownPeer.listener().connected()).isEmpty();
    }

    @Test
    void aNodeThatIsNotAdmittedNeverConnects() {
        TestNode node1 = start(1, CHAIN, 1, id -> !id.equals(idOf(2)), transport(List.of()));
        TestNode unknownPeer = start(2, node1);
        TestNode friend = start(3, node1);
        awaitConnected(node1, friend);
        assertThat(node1.listener().connected()).containsExactly(friend.id());
        assertThat(unknownPeer.listener().connected()).doesNotContain(node1.id());
    }

    @Test
    void aClosedNodeDisconnectsAndReconnectsAfterARestart() {
        List<TestNode> node3 = mesh(3);
        TestNode gone = node3.get(0);
        gone.close();
        await(
                "the others detect the disconnection",
                () -> !node3.get(1).knows(gone) && !node3.get(2).knows(gone));
        TestNode back = start(1, CHAIN, 1, id -> true, sameAddress(gone, List.of()));
        awaitConnected(back, node3.get(1));
        awaitConnected(back, node3.get(2));
        node3.get(1).network().send(back.id(), MessageKind.CONSENSUS, new byte[] {5});
        await("a message to it", () -> back.numbers().equals(List.of(5)));
    }

    @Test
    void aRepeatedlyPenalizedPeerIsDisconnected() {
        List<TestNode> node2 = mesh(2);
        for (int i = 0; i < 50; i++) {
            node2.get(0).network().penalize(node2.get(1).id(), "nonsense");
        }
        await("the disconnection", () -> !node2.get(0).listener().disconnected().isEmpty());
        await(
                "the peer is notified",
                () -> !node2.get(1).listener().disconnected().isEmpty());
    }

    @Test
    void closeStopsAllTrafficAndIsIdempotent() {
        List<TestNode> node2 = mesh(2);
        Network network = node2.get(0).network();
        network.close();
        int received = node2.get(0).listener().messages().size();
        assertThat(node2.get(0).listener().disconnected()).hasSize(1);
        assertThat(network.peers()).isEmpty();
        assertThat(network.send(node2.get(1).id(), MessageKind.CONSENSUS, new byte[1]))
                .isFalse();
        network.publish(Topic.TRANSACTIONS, item(1), new byte[1]);
        network.push(List.of(node2.get(1).id()), Topic.TRANSACTIONS, item(1), new byte[1]);
        network.penalize(node2.get(1).id(), "too late");
        network.close();
        assertThat(node2.get(0).listener().messages()).hasSize(received);
    }

    private static List<byte[]> received(TestNode node, MessageKind kind) {
        return node.listener().messages().stream()
                .filter(m -> m.kind() == kind)
                .map(RecordingListener.Received::payload)
                .toList();
    }
}
