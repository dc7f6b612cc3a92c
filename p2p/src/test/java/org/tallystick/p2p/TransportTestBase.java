package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.p2p.wire.Wire;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.transport.NetworkContext;
import org.tallystick.spi.transport.Transport;
import org.tallystick.testkit.net.RecordingListener;
import org.tallystick.testkit.net.TestNode;

/** Starts nodes and raw peers, and closes them. */
abstract class TransportTestBase {
    static final Hash CHAIN = Hash.fromHex("c4".repeat(32));

    private final List<AutoCloseable> toClose = new ArrayList<>();
    private int lastPortKey = 256;

    static PrivateKey key(int number) {
        byte[] seed = new byte[PrivateKey.SEED_SIZE];
        Arrays.fill(seed, (byte) number);
        return PrivateKey.fromSeed(seed);
    }

    static NodeId idOf(int number) {
        return new NodeId(key(number).publicKey());
    }

    static Hash item(int number) {
        return Hash.of(ByteBuffer.allocate(Hash.SIZE).putInt(0, number).array());
    }

    static NettyTransport transport(TestNode... connectTo) {
        return NettyTransport.listen("127.0.0.1", 0)
                .timings(NettyTransportTest.FAST)
                .bootstrap(NettyTransportTest.addresses(List.of(connectTo)));
    }

    static NettyTransport timed(UnaryOperator<TransportTimings> change, TestNode... connectTo) {
        return transport(connectTo).timings(change.apply(NettyTransportTest.FAST));
    }

    TestNode start(int number, Transport transport) {
        return start(number, CHAIN, 1, id -> true, transport);
    }

    TestNode start(int number, Hash chain, int version, Predicate<NodeId> admission, Transport transport) {
        return startWith(
                number, transport, runtime -> new NetworkContext(chain, version, key(number), admission, runtime));
    }

    /** With other nodes that the ledger cannot do without. */
    TestNode start(int number, Transport transport, Predicate<NodeId> essential) {
        return startWith(
                number,
                transport,
                runtime -> new NetworkContext(CHAIN, 1, key(number), id -> true, essential, id -> false, runtime));
    }

    TestNode startWith(int number, Transport transport, Function<NodeRuntime, NetworkContext> contextOn) {
        SystemRuntime runtime = new SystemRuntime("node" + number, (thread, e) -> {});
        NetworkContext context = contextOn.apply(runtime);
        RecordingListener listener = new RecordingListener();
        try {
            TestNode node = new TestNode(context, transport.open(context, listener), listener);
            toClose.add(node);
            return node;
        } catch (RuntimeException e) {
            runtime.close();
            throw e;
        }
    }

    /** A raw peer whose channel is up. */
    RawPeer peerOf(TestNode node, int number) throws Exception {
        return peerOf(node, number, Wire.Address.getDefaultInstance());
    }

    /** The same that claims to listen on a port of this machine. */
    RawPeer peerOf(TestNode node, int number, int claimedPort) throws Exception {
        return peerOf(
                node,
                number,
                Wire.Address.newBuilder()
                        .setHost("127.0.0.1")
                        .setPort(claimedPort)
                        .build());
    }

    private RawPeer peerOf(TestNode node, int number, Wire.Address listen) throws Exception {
        RawPeer peer = connect(node)
                .link()
                .offer(node.context().chainId(), key(number))
                .confirm(listen);
        await("peer " + number + " is up", () -> node.listener().up().contains(idOf(number)));
        return peer;
    }

    /** A raw peer that has proven the key of a new port. */
    RawPeer connect(TestNode node) throws Exception {
        return closing(RawPeer.connect(addressOf(node), key(--lastPortKey)));
    }

    <T extends AutoCloseable> T closing(T resource) {
        toClose.add(0, resource);
        return resource;
    }

    static InetSocketAddress addressOf(TestNode node) {
        return NettyTransportTest.addressOf(node);
    }

    static List<ConnectionRejection> rejections(TestNode node) {
        return ((NettyNetwork) node.network()).rejections();
    }

    static boolean rejected(TestNode node, boolean byUs, DisconnectReason code) {
        return rejections(node).stream().anyMatch(r -> r.byUs() == byUs && r.code() == code);
    }

    static void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what)
                .pollInterval(Duration.ofMillis(2))
                .pollDelay(Duration.ZERO)
                .atMost(Duration.ofSeconds(20))
                .until(condition);
    }

    static void awaitConnected(TestNode node, TestNode other) {
        await("both know each other", () -> node.knows(other) && other.knows(node));
    }

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable resource : toClose) {
            resource.close();
        }
        for (AutoCloseable resource : toClose) {
            if (resource instanceof TestNode node) {
                assertThat(node.listener().violations()).isEmpty();
            }
        }
    }
}
