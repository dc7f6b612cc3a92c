package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.p2p.FakePort.ROUND;
import static org.tallystick.p2p.FakePort.TIMINGS;
import static org.tallystick.p2p.FakePort.only;
import static org.tallystick.p2p.TransportTestBase.idOf;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.p2p.wire.Wire;
import org.tallystick.spi.transport.MessageKind;

class PeerChannelTest {
    private static final int LEDGER = 2;
    private static final int PEER = 5;
    private static final byte[] STATUS = Wire.Direct.newBuilder()
            .setPayload(ByteString.copyFromUtf8("status"))
            .build()
            .toByteArray();

    private final FakePort port = new FakePort();
    private final LedgerPeers ledger = port.open(LEDGER, only(PEER));
    private final FakeLink peer = port.accept();

    private PeerChannel join() {
        peer.join(LEDGER, PEER, 0);
        return ledger.peers().get(idOf(PEER));
    }

    private void sendStatus(int channel) {
        peer.sendSegment(channel, FrameType.STATUS.code(), STATUS);
    }

    private void giveCredit(PeerChannel channel, int units) {
        peer.send(
                FrameType.CREDIT,
                Wire.Credit.newBuilder()
                        .setChannel(channel.number())
                        .setUnits(units)
                        .build());
    }

    @Test
    void nothingIsDeliveredBeforeTheConfirmation() {
        sendStatus(peer.offer(LEDGER, PEER));

        assertThat(peer.received()).containsExactly("ACCEPT", "GOODBYE VIOLATION");
        assertThat(port.listener.messages()).isEmpty();
    }

    @Test
    void aViolationEndsTheChannelAndWhatWasOnItsWayIsDropped() {
        PeerChannel channel = join();
        sendStatus(channel.number());
        peer.sendSegment(channel.number(), 99, new byte[3]);
        sendStatus(channel.number());

        assertThat(peer.received()).containsExactly("CLOSE VIOLATION");
        assertThat(port.listener.messages()).hasSize(1);
    }

    @Test
    void noMoreIsDroppedForAnEndedChannelThanItsCredit() {
        PeerChannel channel = join();
        channel.end(DisconnectReason.OTHER, "enough");
        for (int units = 0; units <= ReceiveWindow.SIZE; units += ReceiveWindow.cost(STATUS.length)) {
            assertThat(peer.link.isUp()).isTrue();
            sendStatus(channel.number());
        }
        assertThat(peer.received()).containsExactly("CLOSE OTHER", "GOODBYE VIOLATION");
    }

    @Test
    void creditThatWasNeverUsedIsAViolation() {
        for (int units : List.of(ReceiveWindow.MIN_GRANT, -1)) {
            giveCredit(join(), units);
            assertThat(peer.received()).containsExactly("CLOSE VIOLATION");
            port.advance(ROUND);
        }
    }

    @Test
    void aPeerThatReadsAndGivesNoCreditLosesTheChannel() {
        PeerChannel channel = join();
        channel.offer(Frames.direct(MessageKind.SYNC_RESPONSE, new byte[2 * ReceiveWindow.SIZE]));
        assertThat(peer.received()).containsOnly("SYNC_RESPONSE");
        port.advance(TIMINGS.writeStall());
        giveCredit(channel, ReceiveWindow.MIN_GRANT);
        assertThat(peer.received()).containsOnly("SYNC_RESPONSE");

        port.advance(TIMINGS.writeStall().plus(ROUND.multipliedBy(2)));
        assertThat(peer.received()).containsExactly("CLOSE TOO_SLOW");
    }

    @Test
    void anEndedChannelHoldsNoMemoryAndEndsOnce() {
        PeerChannel channel = join();
        peer.sendSegment(channel.number(), FrameType.BLOCK.code() | Segments.MORE, new byte[Segments.MAX_BODY]);
        channel.offer(Frames.direct(MessageKind.SYNC_RESPONSE, new byte[2 * ReceiveWindow.SIZE]));
        assertThat(channel.unfinishedBytes()).isPositive();

        peer.close(channel.number(), DisconnectReason.OTHER);
        channel.end(DisconnectReason.OTHER, "again");
        peer.hangUp();

        assertThat(channel.unfinishedBytes()).isZero();
        assertThat(channel.queuedBytes()).isZero();
        assertThat(channel.offer(Frames.direct(MessageKind.STATUS, new byte[1])))
                .isFalse();
        assertThat(port.listener.disconnected()).hasSize(1);
    }

    @Test
    void itIsInboundIfThePeerDialledWhicheverSideOffered() throws IOException {
        peer.introduce(PEER).accept(peer.nextOffer(), LEDGER, peer.proofOf(PEER));

        assertThat(ledger.peers().get(idOf(PEER)).info().inbound()).isTrue();
    }
}
