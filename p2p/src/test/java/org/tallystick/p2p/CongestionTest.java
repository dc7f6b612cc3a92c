package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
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

    /** A bottleneck with an unbounded FIFO buffer, shared by links that always have data to send. */
    private static final class Uplink {
        private record Pong(CongestionWindow window, long nonce) {}

        private final long bytesPerSecond;
        private final List<CongestionWindow> windows;
        private final NavigableMap<Long, Pong> pongs = new TreeMap<>();
        private long roundTrip;
        private long now;
        private long busyUntil;

        Uplink(int links, long bytesPerSecond, long roundTripMillis) {
            this.bytesPerSecond = bytesPerSecond;
            this.windows = Stream.generate(CongestionWindow::new).limit(links).toList();
            this.roundTrip = roundTripMillis * 1_000_000;
            windows.forEach(window -> window.onPong(window.onKeepAlive(-roundTrip), 0));
        }

        /** Returns the bytes that each link has sent in this time. */
        long[] run(int seconds) {
            long[] sent = new long[windows.size()];
            long end = now + seconds * SECOND;
            while (now < end) {
                for (int i = 0; i < sent.length; i++) {
                    sent[i] += fill(windows.get(i));
                }
                now = pongs.firstKey();
                Pong pong = pongs.remove(now);
                pong.window().onPong(pong.nonce(), now);
            }
            return sent;
        }

        private long fill(CongestionWindow window) {
            long sent = 0;
            for (int bytes = window.segmentLimit(); bytes > 0; bytes = window.segmentLimit()) {
                sent += bytes;
                busyUntil = Math.max(now, busyUntil) + bytes * SECOND / bytesPerSecond;
                window.onWritten(bytes, now)
                        .ifPresent(nonce -> pongs.put(busyUntil + roundTrip, new Pong(window, nonce)));
            }
            return sent;
        }

        long voteDelay() {
            return busyUntil - now;
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 40000, 1", "1, 400000, 1", "1, 10000000, 200", "3, 125000, 1", "3, 1250000, 20"})
    void theWindowsFillAnUplinkButNotItsBuffer(int links, long bytesPerSecond, long roundTripMillis) {
        Uplink uplink = new Uplink(links, bytesPerSecond, roundTripMillis);

        long[] sent = uplink.run(20);

        assertThat(LongStream.of(sent).sum()).isGreaterThan(16 * bytesPerSecond);
        assertThat(LongStream.of(sent).min().orElseThrow())
                .as("no link starves")
                .isGreaterThan(6 * bytesPerSecond / links);
        assertThat(uplink.voteDelay()).isLessThan(SECOND * 3 / 10);
    }

    @Test
    void theDelayDoesNotEscalateWhenTheSmallestWindowsExceedTheTarget() {
        Uplink uplink = new Uplink(6, 125_000, 1);

        uplink.run(600);

        assertThat(uplink.voteDelay()).isLessThan(SECOND / 2);
    }

    @Test
    void theWindowOpensAgainOnALongerRoute() {
        Uplink uplink = new Uplink(1, 1_000_000, 1);
        uplink.run(5);

        uplink.roundTrip = 400 * 1_000_000;
        uplink.run(20);

        assertThat(uplink.run(5)[0]).isGreaterThan(4 * 1_000_000);
    }

    @Test
    void aQueueAheadOfTheFirstBulkDataShrinksTheWindow() {
        port.advance(FakePort.ROUND);
        peer.received();
        assertThat(peer.answerKeepAlive()).as("a new link is pinged").isTrue();

        congest();
        port.advance(Duration.ofMillis(400));
        peer.next();

        assertThat(peer.link.writer().windowSize()).isLessThan(CongestionWindow.INITIAL_SIZE);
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
