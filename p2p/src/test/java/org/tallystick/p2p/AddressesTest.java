package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.p2p.wire.Wire;
import org.tallystick.spi.transport.Transport;
import org.tallystick.testkit.net.TestNode;

/** A node retries an address after any failure, and reports the failure. */
@Timeout(60)
class AddressesTest extends TransportTestBase {
    private static final String NAME = "validators.example";

    private final AtomicReference<InetAddress[]> answer = new AtomicReference<>(new InetAddress[0]);

    private static NettyTransport at(InetSocketAddress address) {
        return NettyTransport.listen(address).timings(NettyTransportTest.FAST);
    }

    /** Where nobody listens now; the host is 127.0.0.{@code last}. */
    private static InetSocketAddress free(int last) throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, host(last))) {
            return (InetSocketAddress) socket.getLocalSocketAddress();
        }
    }

    private static InetAddress host(int last) throws UnknownHostException {
        return InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) last});
    }

    /** Connects to a name whose addresses are those in {@link #answer}. */
    private Transport toName(int port, Dialer.Resolver resolver) {
        NettyTransport transport = transport().bootstrap(List.of(InetSocketAddress.createUnresolved(NAME, port)));
        return (context, listener) -> new NettyNetwork(transport.settings, resolver, context, listener);
    }

    private InetAddress[] lookUp(String host) throws UnknownHostException {
        if (!host.equals(NAME) || answer.get().length == 0) {
            throw new UnknownHostException(host);
        }
        return answer.get();
    }

    private static void awaitAttempt(TestNode node, String text) {
        await(text, () -> node.network().attempts().stream().anyMatch(attempt -> attempt.contains(text)));
    }

    @Test
    void anAddressThatLedToTheNodeItselfIsTriedAgain() {
        TestNode itself = start(1, transport());
        TestNode node = start(1, transport(itself));
        awaitAttempt(node, "a node cannot connect to itself");
        itself.close();
        awaitConnected(node, start(2, at(addressOf(itself))));
    }

    @Test
    @DisabledOnOs(value = OS.MAC, disabledReason = "its only loopback address is 127.0.0.1")
    void aNameIsTriedAtAllItsAddressesSideBySide() throws Exception {
        InetSocketAddress live = free(12);
        closing(new ServerSocket(live.getPort(), 10, host(11))); // accepts, and says nothing
        answer.set(new InetAddress[] {host(10), host(11), host(12)});
        TestNode node = start(1, toName(live.getPort(), this::lookUp));
        awaitConnected(node, start(2, at(live)));
        String reason = refusalAt(new InetSocketAddress(host(10), live.getPort()));
        awaitAttempt(node, NAME + ":" + live.getPort() + " (127.0.0.10:" + live.getPort() + "): " + reason);
    }

    /** Returns the system's text for a refused connection, which depends on the locale. */
    private static String refusalAt(InetSocketAddress closed) {
        return catchThrowable(() -> SocketChannel.open(closed).close()).getMessage();
    }

    @Test
    @DisabledOnOs(value = OS.MAC, disabledReason = "its only loopback address is 127.0.0.1")
    void aNameOfSeveralNodesLeadsToEachAlsoToThoseThatComeLater() throws Exception {
        InetSocketAddress first = free(13);
        InetSocketAddress second = new InetSocketAddress(host(14), first.getPort());
        TestNode node = start(1, toName(first.getPort(), this::lookUp));
        awaitAttempt(node, NAME + ":" + first.getPort() + ": unknown host");
        answer.set(new InetAddress[] {host(13)});
        awaitConnected(node, start(2, at(first)));
        answer.set(new InetAddress[] {host(14)});
        TestNode later = start(3, at(second));
        awaitConnected(node, later);
        assertThat(node.network().peers()).hasSize(2);
    }

    @Test
    void aLookUpThatHangsDoesNotHoldUpClosing() {
        AtomicBoolean begun = new AtomicBoolean();
        CompletableFuture<InetAddress[]> late = new CompletableFuture<>();
        TestNode node = start(1, toName(1, host -> {
            begun.set(true);
            return late.join();
        }));
        await("the look-up", begun::get);
        long start = System.nanoTime();
        node.close();
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(SystemRuntime.DRAIN_TIMEOUT.dividedBy(2));
        late.complete(new InetAddress[0]);
    }

    /** A peer that says that it listens there is connected all the while. */
    @Test
    void anAddressIsTriedAgainThoughItsNodeSeemsToBeConnected() throws Exception {
        Duration minute = Duration.ofMinutes(1);
        TestNode node = start(1, timed(t -> t.withKeepAlive(minute, minute.multipliedBy(2))));
        InetSocketAddress address = free(1);
        peerOf(node, 2, address.getPort());
        awaitConnected(node, start(3, at(address)));
    }

    @Test
    @Tag("slow")
    void anAddressLearnedFromAPeerOutlivesAnOutage() throws Exception {
        TestNode hub = start(2, transport());
        TestNode other = start(3, transport(hub));
        Duration brief = Duration.ofMillis(1);
        TestNode node = start(1, timed(t -> t.withRetry(brief, brief, brief.multipliedBy(50)), hub));
        awaitConnected(node, other);
        InetSocketAddress learned = addressOf(other);
        hub.close();
        other.close();
        try (ServerSocket closesAtOnce = new ServerSocket(learned.getPort(), 50, learned.getAddress())) {
            for (int i = 0; i < 30; i++) {
                closesAtOnce.accept().close();
            }
        }
        awaitConnected(node, start(3, at(learned)));
    }

    @Test
    @DisabledOnOs(value = OS.MAC, disabledReason = "its only loopback address is 127.0.0.1")
    void eachConfiguredAddressSaysWhatHappenedLast() throws Exception {
        InetSocketAddress nobody = free(21); // on 127.0.0.1 the next node to start could get this port
        TestNode otherChain = start(2, Hash.fromHex("11".repeat(32)), 1, id -> true, transport());
        TestNode node = start(1, transport().bootstrap(List.of(nobody, addressOf(otherChain))));
        awaitAttempt(node, "127.0.0.21:" + nobody.getPort() + ": " + refusalAt(nobody));
        awaitAttempt(node, "does not host this ledger");
        assertThat(node.network().attempts()).hasSize(2);
    }

    @Test
    @DisabledOnOs(value = OS.MAC, disabledReason = "its only loopback address is 127.0.0.1")
    void unknownPeersDoNotEvictTheRejectionsOfKnownAddresses() throws Exception {
        TestNode otherVersion = start(2, CHAIN, 7, id -> true, transport());
        TestNode node = start(
                1,
                timed(
                        t -> t.withRetry(Duration.ofMillis(1), Duration.ofMillis(1), Duration.ofMinutes(1)),
                        otherVersion));
        await(
                "the rejection",
                () -> rejected(node, true, DisconnectReason.WRONG_VERSION)
                        || rejected(node, false, DisconnectReason.WRONG_VERSION));
        for (int i = 0; i < 70; i++) {
            try (Socket unknownPeer = new Socket()) {
                unknownPeer.bind(new InetSocketAddress(host(20), 0));
                unknownPeer.connect(addressOf(node));
                unknownPeer.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                assertThat(unknownPeer.getInputStream().readAllBytes()).hasSizeLessThan(100);
            }
        }
        await("unknown peers", () -> rejected(node, true, DisconnectReason.HANDSHAKE_FAILED));
        assertThat(rejections(node))
                .hasSizeLessThanOrEqualTo(64)
                .anyMatch(r -> r.code() == DisconnectReason.WRONG_VERSION);
    }

    @Test
    @Tag("slow")
    void aNewPeerLearnsWhereTheValidatorsAreHoweverManyOthersAreConnected() throws Exception {
        Set<NodeId> validators = ConcurrentHashMap.newKeySet();
        Duration hour = Duration.ofHours(1);
        TestNode node = start(1, timed(t -> t.withKeepAlive(hour, hour.plus(hour))), validators::contains);
        Map<NodeId, Integer> claimedPorts = new HashMap<>();
        for (int number = 10; number < 43; number++) {
            peerOf(node, number, number);
            claimedPorts.put(idOf(number), number);
        }
        NodeId last = List.copyOf(node.network().peers()).get(32).id();
        validators.add(last);

        RawPeer.Frame told = peerOf(node, 2).expect(FrameType.PEERS);

        assertThat(Wire.Peers.parseFrom(told.body()).getAddressesList())
                .extracting(Wire.Address::getPort)
                .contains(claimedPorts.get(last));
    }
}
