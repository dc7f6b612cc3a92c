package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.spi.transport.Topic;

/** A link that carries less than its node wants to send. */
class CongestionTest {
    private static final int LEDGER = 2;
    private static final long SECOND = 1_000_000_000L;

    private final FakePort port = new FakePort();
    private final LedgerPeers ledger = port.open(LEDGER, FakePort.only(5, 6));
    private final FakeLink peer = port.accept();
    private final PeerChannel channel = join(peer, 5);
    private final Hash item = Sha256.hash(Bytes.utf8("item"));

    private PeerChannel join(FakeLink link, int node) {
        link.join(LEDGER, node, 0);
        return ledger.peers().get(TransportTestBase.idOf(node));
    }

    private void congest() {
        channel.offer(Frames.blockData(new byte[200_000]));
        peer.next(); // fills the window
    }

    private void sendIds(FakeLink link, PeerChannel on, FrameType type) {
        link.sendSegment(
                on.number(),
                type.code(),
                Frames.ids(type, Topic.TRANSACTIONS, List.of(item)).head());
    }

    @ParameterizedTest
    @CsvSource({"40000, 1", "400000, 1", "10000000, 200"})
    void theWindowFillsTheLinkButNotItsBuffers(long bytesPerSecond, long roundTripMillis) {
        CongestionWindow window = new CongestionWindow();
        TreeMap<Long, Long> pongs = new TreeMap<>();
        long now = 0;
        long busyUntil = 0;
        long acknowledged = 0;
        while (now < 20 * SECOND) {
            for (int bytes = window.segmentLimit(); bytes > 0; bytes = window.segmentLimit()) {
                busyUntil = Math.max(now, busyUntil) + bytes * SECOND / bytesPerSecond;
                long arrival = busyUntil + roundTripMillis * 1_000_000;
                window.onWritten(bytes, now).ifPresent(nonce -> pongs.put(arrival, nonce));
            }
            now = pongs.firstKey();
            acknowledged = pongs.remove(now);
            window.onPong(acknowledged, now);
        }

        assertThat(acknowledged).isGreaterThan(16 * bytesPerSecond);
        assertThat(busyUntil - now).as("the delay of a vote").isLessThan(SECOND * 3 / 10);
    }

    @Test
    void aVoteWaitsOnlyForTheWindowOfABlock() {
        congest();

        channel.offer(Frames.direct(MessageKind.CONSENSUS, new byte[100]));

        assertThat(peer.received().indexOf("CONSENSUS")).isBetween(0, 4);
    }

    @Test
    void aSlowReaderStaysConnected() {
        congest();
        for (int i = 0; i < 20; i++) {
            peer.next();
            peer.link.received(1);
            port.advance(FakePort.TIMINGS.writeStall().dividedBy(5));
        }

        assertThat(channel.queuedBytes()).isPositive();
        assertThat(channel.isUp()).isTrue();
    }

    @Test
    void aQueuedItemIsSentOnceHoweverOftenItIsRetried() {
        congest();
        for (int i = 0; i < 3; i++) {
            ledger.gossip().push(channel, Topic.TRANSACTIONS, item, new byte[100]);
            ledger.gossip().reannounce(channel, Topic.TRANSACTIONS, item, new byte[100]);
            sendIds(peer, channel, FrameType.REQUEST);
        }

        assertThat(peer.received()).doesNotContain("MISSING");
        assertThat(channel.outbox().bulkBytesSent()).isBetween(200_100L, 200_200L);
    }

    @Test
    void obsoleteFramesAndItemsThatThePeerAnnouncesAreDropped() {
        congest();
        channel.offer(Frames.blockData(new byte[100]).droppable(Hash.ZERO, () -> true));
        ledger.gossip().push(channel, Topic.TRANSACTIONS, item, new byte[100]);

        sendIds(peer, channel, FrameType.ANNOUNCE);
        peer.received();

        assertThat(channel.outbox().bulkBytesSent()).isLessThan(200_100);
        assertThat(channel.queuedBytes()).isZero();
    }

    @Test
    void aDiscardedItemIsServedAgainAfterARepeatedAnnouncement() {
        ledger.gossip().push(channel, Topic.TRANSACTIONS, item, new byte[100]);
        peer.received();

        ledger.gossip().reannounce(channel, Topic.TRANSACTIONS, item, new byte[100]);
        port.advance(FakePort.TIMINGS.announce());
        assertThat(peer.received()).containsExactly("ANNOUNCE");
        sendIds(peer, channel, FrameType.REQUEST);

        assertThat(peer.received()).containsExactly("TRANSACTION");
    }

    @Test
    void anItemIsNotRequestedElsewhereWhileItsPeerIsDelivering() {
        FakeLink other = port.accept();
        PeerChannel otherChannel = join(other, 6);
        sendIds(peer, channel, FrameType.ANNOUNCE);
        sendIds(other, otherChannel, FrameType.ANNOUNCE);

        for (int i = 0; i < 3; i++) {
            peer.sendSegment(channel.number(), FrameType.TRANSACTION.code() | Segments.MORE, new byte[10_000]);
            port.advance(FakePort.TIMINGS.request());
        }
        assertThat(other.received()).doesNotContain("REQUEST");
        port.advance(FakePort.TIMINGS.request().multipliedBy(2));

        assertThat(other.received()).contains("REQUEST");
    }
}
