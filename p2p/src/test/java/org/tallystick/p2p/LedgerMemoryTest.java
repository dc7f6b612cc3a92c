package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.p2p.wire.Wire;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.testkit.net.TestNode;

/** A node that is a member of many ledgers takes all that each of them may hold, which leaves nothing of a budget. */
@Timeout(60)
@Tag("slow")
class LedgerMemoryTest extends SharedPortTestBase {
    private static final int HOSTILE = 9;
    private static final Duration HOUR = Duration.ofHours(1);

    private PeerPort portWith(TransportLimits limits) {
        return closing(timed(t -> t.withWriteStall(HOUR).withKeepAlive(HOUR, HOUR.plus(HOUR)))
                .limits(limits)
                .openPort());
    }

    @Test
    void itsUnfinishedFramesGiveWayToThoseOfAnotherLedger() throws Exception {
        PeerPort port = portWith(TransportLimits.DEFAULT.withTotalUnfinishedBytes(16L * Segments.MAX_BODY));
        TestNode calm = join(port, 0, 1);
        TestNode calmPeer = join(port(), 0, 2, port);
        awaitConnected(calm, calmPeer);
        RawPeer hostile = connect(calm).link();
        for (int segments : new int[] {8, 4, 2, 1}) {
            join(port, segments, 1);
            hostile.offer(item(segments), key(HOSTILE)).confirm(Wire.Address.getDefaultInstance());
            for (int i = 0; i < segments; i++) {
                hostile.sendSegment(FrameType.SYNC_RESPONSE.code() | Segments.MORE, new byte[Segments.MAX_BODY]);
            }
        }
        assertThat(hostile.roundTrip()).doesNotContain(FrameType.CLOSE);

        calmPeer.network().send(calm.id(), MessageKind.CONSENSUS, new byte[200_000]);

        await("the message", () -> calm.numbers().size() == 1);
        assertThat(calm.listener().disconnected()).isEmpty();
        assertThat(hostile.readGoodbye()).isEqualTo(DisconnectReason.OVERLOAD);
    }

    @Test
    void whatItDoesNotReadGivesWayToTheFramesOfAnotherLedger() throws Exception {
        PeerPort port = portWith(TransportLimits.DEFAULT.withQueues(1 << 20, 1 << 20, 1 << 20));
        TestNode calm = join(port, 0, 1);
        TestNode calmPeer = join(port(), 0, 2, port);
        awaitConnected(calm, calmPeer);
        RawPeer hostile = connect(calm).link();
        List<TestNode> abused = new ArrayList<>();
        for (int ledger = 1; ledger <= 12; ledger++) {
            abused.add(join(port, ledger, 1));
            hostile.offer(item(ledger), key(HOSTILE)).confirm(Wire.Address.getDefaultInstance());
        }
        hostile.roundTrip();
        for (TestNode node : abused) {
            while (node.network().send(idOf(HOSTILE), MessageKind.SYNC_RESPONSE, new byte[50_000])) {
                // until it is dropped
            }
        }

        assertThat(calm.network().send(calmPeer.id(), MessageKind.CONSENSUS, new byte[900_000]))
                .as("an urgent frame fits immediately")
                .isTrue();
        await("the urgent message", () -> calmPeer.numbers().size() == 1);
        assertThat(calm.network().send(calmPeer.id(), MessageKind.SYNC_RESPONSE, new byte[900_000]))
                .as("another frame needs no second attempt")
                .isTrue();
        await("both messages", () -> calmPeer.numbers().size() == 2);
        assertThat(calm.listener().disconnected()).isEmpty();
    }
}
