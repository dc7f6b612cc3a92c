package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.spi.transport.PeerInfo;
import org.tallystick.spi.transport.TransportException;
import org.tallystick.support.TaskWarnings;
import org.tallystick.testkit.net.TestNode;

/** Many ledgers share a port and its links, and join and leave while the links stay open. */
@Timeout(120)
@Tag("slow")
class PeerPortTest extends SharedPortTestBase {
    /** With these, what needs another attempt after a rejection or a slow round does not happen within a test. */
    private static final TransportTimings NO_RETRY = NettyTransportTest.FAST
            .withRetry(Duration.ofMillis(10), Duration.ofMillis(100), Duration.ofHours(1))
            .withHandshake(Duration.ofHours(1), Duration.ofHours(1));

    @Test
    void hundredsOfLedgersThatDialEachOtherShareOneLinkAndKeepTheirMessagesApart() {
        PeerPort left = port();
        PeerPort right = port();
        List<TestNode> lefts = new ArrayList<>();
        List<TestNode> rights = new ArrayList<>();
        for (int ledger = 0; ledger < 342; ledger++) {
            lefts.add(join(left, ledger, 1, right));
            rights.add(join(right, ledger, 2, left));
        }
        await("all channels", () -> lefts.stream().allMatch(node -> node.knows(rights.get(0))));
        for (int ledger = 0; ledger < lefts.size(); ledger++) {
            lefts.get(ledger).network().send(idOf(2), MessageKind.STATUS, new byte[] {(byte) ledger});
        }
        await(
                "all messages",
                () -> rights.stream().noneMatch(node -> node.numbers().isEmpty()));
        for (int ledger = 0; ledger < rights.size(); ledger++) {
            assertThat(rights.get(ledger).numbers()).containsExactly((int) (byte) ledger);
        }
        assertThat(socketsOf(lefts)).hasSize(1);
        assertThat(socketsOf(rights)).hasSize(1);
    }

    @Test
    void aLedgerThatComesLaterOrComesBackIsFoundThoughItDoesNotDial() {
        PeerPort dialling = closing(transport().timings(NO_RETRY).openPort());
        PeerPort listening = closing(transport().timings(NO_RETRY).openPort());
        TestNode waiting = join(dialling, 1, 1, listening);
        TestNode neighbour = join(dialling, 2, 1, listening);
        awaitConnected(neighbour, join(listening, 2, 2));

        TestNode late = join(listening, 1, 2);
        awaitConnected(waiting, late);
        late.close();
        assertThat(late.listener().up()).isEmpty();
        await("its end", () -> waiting.listener().up().isEmpty());
        awaitConnected(waiting, join(listening, 1, 2));
        assertThat(neighbour.listener().disconnected()).isEmpty();
    }

    @Test
    @DisabledOnOs(value = OS.MAC, disabledReason = "its only loopback address is 127.0.0.1")
    void aLedgerIsFollowedToAnotherProcessBehindTheSameName() throws Exception {
        PeerPort firstPod =
                closing(NettyTransport.listen("127.0.0.31", 0).timings(NO_RETRY).openPort());
        int number = addressOf(firstPod).getPort();
        PeerPort secondPod = closing(
                NettyTransport.listen("127.0.0.32", number).timings(NO_RETRY).openPort());
        InetAddress[] pods = {
            addressOf(firstPod).getAddress(), addressOf(secondPod).getAddress()
        };
        SystemRuntime runtime = new SystemRuntime("peer", (thread, e) -> {});
        PeerPort peer = closing(new PeerPort(
                transport().timings(NO_RETRY).settings,
                host -> pods,
                "peer",
                runtime,
                new TaskWarnings(),
                runtime::close));
        NettyTransport byName =
                NettyTransport.on(peer).bootstrap(List.of(InetSocketAddress.createUnresolved("pods.example", number)));
        TestNode follower = start(1, item(1), 1, id -> true, byName);
        TestNode before = join(firstPod, 1, 2);
        awaitConnected(follower, before);

        before.close();
        TestNode after = join(secondPod, 1, 2);
        await("the new place", () -> socketsOf(List.of(follower)).equals(List.of(secondPod.listenAddress())));
        awaitConnected(follower, after);
    }

    @Test
    void aLedgerThatIsAbsentIsOfferedOnceAndIdleOnesSendNothing() throws Exception {
        PeerPort dialling = port();
        PeerPort listening = port();
        AtomicInteger rounds = new AtomicInteger();
        TestNode idle = join(dialling, 1, 1, listening);
        awaitConnected(idle, join(listening, 1, 2, id -> rounds.incrementAndGet() > 0));
        TestNode refused = join(dialling, 2, 1, listening);
        TestNode refusing = join(listening, 2, 2, id -> false);
        await("the refusal", () -> rejected(refusing, true, DisconnectReason.NOT_ADMITTED));
        int seen = rounds.get();
        await("another round", () -> rounds.get() > seen);

        assertThat(rejections(refusing))
                .filteredOn(r -> r.code() == DisconnectReason.NOT_ADMITTED)
                .hasSize(1);
        assertThat(refused.listener().connected()).isEmpty();
        assertThat(idle.network().peers()).extracting(PeerInfo::bytesSent).containsExactly(0L);
    }

    @Test
    void aPortRejectsASecondNodeOfALedgerAndAllOnceItIsClosed() {
        PeerPort port = port();
        TestNode node = join(port, 1, 1);
        assertThatThrownBy(() -> join(port, 1, 2))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining("already");
        awaitConnected(node, join(port(), 1, 2, port));

        port.close();
        assertThat(node.listener().up()).isEmpty();
        node.close();
        assertThatThrownBy(() -> join(port, 2, 1))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining("closed");
        closing(NettyTransport.listen(addressOf(port)).openPort());
    }

    @Test
    void aSettingOnTheWrongSideIsRejectedByName() {
        PeerPort port = port();
        assertThatIllegalStateException()
                .isThrownBy(() -> NettyTransport.on(port).limits(TransportLimits.DEFAULT))
                .withMessageContaining("limits");
        assertThatIllegalStateException()
                .isThrownBy(
                        () -> transport().bootstrap(List.of(addressOf(port))).openPort())
                .withMessageContaining("bootstrap");
    }

    private static List<String> socketsOf(List<TestNode> nodes) {
        return nodes.stream()
                .flatMap(node -> node.network().peers().stream())
                .map(PeerInfo::address)
                .distinct()
                .toList();
    }
}
