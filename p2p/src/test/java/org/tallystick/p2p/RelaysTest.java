package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SignatureScheme;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.spi.transport.PeerInfo;
import org.tallystick.testkit.net.TestNode;

/** Relayed traffic takes no capacity from a node's own connections. A target that does not read simulates a slow link. */
@Timeout(60)
class RelaysTest extends TransportTestBase {
    private static final TransportLimits SMALL = TransportLimits.DEFAULT.withQueues(2 << 20, 64 << 10, 2 << 20);
    private static final Duration HOUR = Duration.ofHours(1);
    private static final int TARGET = 2;
    private static final int UNKNOWN_PEER = 9;
    private static final Set<NodeId> VALIDATORS = Set.of(idOf(TARGET), idOf(3), idOf(4), idOf(5));

    private TestNode startRelay(TransportLimits limits) {
        NettyTransport longTimeoutTransport = timed(t -> t.withWriteStall(HOUR).withKeepAlive(HOUR, HOUR.plus(HOUR)));
        return start(1, longTimeoutTransport.limits(limits), VALIDATORS::contains);
    }

    /** Asks for nearly as many bytes to be relayed as the sender has credit for. */
    private static void flood(RawPeer sender) throws IOException {
        for (int i = 0; i < 30; i++) {
            sender.send(Frames.relay(idOf(TARGET), new byte[60_000]));
        }
        sender.roundTrip();
    }

    @Test
    @Tag("slow")
    void aFloodOfRelaysEndsNoConnectionAndTakesAnEighthOfTheMemory() throws Exception {
        TestNode relay = startRelay(SMALL);
        peerOf(relay, TARGET);

        for (int validator = 3; validator <= 5; validator++) {
            flood(peerOf(relay, validator));
        }

        assertThat(relay.network().send(idOf(TARGET), MessageKind.CONSENSUS, new byte[1]))
                .isTrue();
        assertThat(relay.listener().disconnected()).isEmpty();
        assertThat(relay.network().peers().stream().mapToLong(PeerInfo::queuedBytes))
                .allMatch(bytes -> bytes < SMALL.totalQueueBytes() / 8 + 1_000);
    }

    @Test
    @Tag("slow")
    void aNodesOwnMessagesOvertakeThoseThatItRelays() throws Exception {
        TestNode relay = startRelay(TransportLimits.DEFAULT);
        RawPeer target = peerOf(relay, TARGET);
        flood(peerOf(relay, 3));
        flood(peerOf(relay, 4)); // now the target's credit is used up

        relay.network().send(idOf(TARGET), MessageKind.CONSENSUS, new byte[1]);

        assertThat(target.expect(FrameType.CONSENSUS).body()).isNotEmpty();
    }

    @Test
    void aPeerThatNamesManyUnreachableNodesDisplacesOnlyItsOwn() {
        FakePort port = new FakePort();
        LedgerPeers ledger = port.open(1, node -> true);
        FakeLink honest = port.accept();
        FakeLink hostile = port.accept();
        int ofHonest = honest.join(1, 3, 0);
        int ofHostile = hostile.join(1, UNKNOWN_PEER, 0);
        reportUnreachable(honest, ofHonest, idOf(TARGET));
        reportUnreachable(hostile, ofHostile, idOf(TARGET));
        for (int number = 0; number < 1_100; number++) {
            PublicKey forgedKey =
                    new PublicKey(SignatureScheme.ED25519, item(number).toBytes());
            reportUnreachable(hostile, ofHostile, new NodeId(forgedKey));
        }

        for (int i = 0; i < 40; i++) {
            ledger.relays().send(idOf(TARGET), new byte[1]);
        }

        assertThat(honest.received()).doesNotContain("RELAY");
        assertThat(hostile.received()).contains("RELAY");
    }

    private static void reportUnreachable(FakeLink peer, int channel, NodeId target) {
        peer.sendSegment(
                channel,
                FrameType.UNREACHABLE.code(),
                Frames.unreachable(target).head());
    }

    @Test
    void onlyAValidatorReachesAValidator() throws Exception {
        TestNode relay = startRelay(SMALL);
        RawPeer target = peerOf(relay, TARGET);
        RawPeer unknownPeer = peerOf(relay, UNKNOWN_PEER);

        unknownPeer.send(Frames.relay(idOf(TARGET), new byte[] {66}));
        unknownPeer.roundTrip();
        peerOf(relay, 3).send(Frames.relay(idOf(TARGET), new byte[] {1}));

        assertThat(target.expect(FrameType.RELAYED).body()).endsWith(1);
    }
}
