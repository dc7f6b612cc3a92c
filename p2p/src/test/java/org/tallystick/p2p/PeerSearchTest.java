package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.p2p.FakePort.ROUND;
import static org.tallystick.p2p.FakePort.TIMINGS;
import static org.tallystick.p2p.FakePort.address;
import static org.tallystick.p2p.TransportTestBase.idOf;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.p2p.wire.Wire;

class PeerSearchTest {
    private static final int LEDGER = 2;
    private static final int PEER = 5;
    private static final int OTHER_PEER = 6;
    private static final int MAX_ADDRESSES = TransportLimits.DEFAULT.maxAddresses();
    private static final InetSocketAddress GIVEN = address(4_711);
    private static final InetSocketAddress CLAIMED = address(4_712);

    private final FakePort port = new FakePort();
    private final Set<NodeId> members = new HashSet<>(Set.of(idOf(PEER), idOf(OTHER_PEER)));

    private LedgerPeers open(InetSocketAddress... bootstrap) {
        return port.open(LEDGER, members::contains, bootstrap);
    }

    @Test
    void aConfiguredAddressIsNeverDroppedButAForgedOneIs() {
        LedgerPeers ledger = open(GIVEN);
        FakeLink attacker = port.accept();
        Wire.Address.Builder forged =
                Wire.Address.newBuilder().setHost("127.0.0.1").setPort(CLAIMED.getPort());
        byte[] addresses = Wire.Peers.newBuilder().addAddresses(forged).build().toByteArray();
        attacker.sendSegment(attacker.join(LEDGER, PEER, 0), FrameType.PEERS.code(), addresses);
        assertThat(port.dialling()).containsExactlyInAnyOrder(GIVEN, CLAIMED);

        for (int i = 0; i < 30; i++) {
            port.dialling().forEach(port::refuse);
            port.advance(TIMINGS.lastRetry());
        }
        assertThat(port.dialling()).containsExactly(GIVEN);
        assertThat(ledger.book().get(CLAIMED)).isNull();
    }

    @Test
    void aPeerWithManyAddressesDoesNotCrowdOutOthers() {
        LedgerPeers ledger = open();
        new MultiAddressPeer().nameAddresses(MAX_ADDRESSES);
        assertThat(ledger.book().all()).hasSize(MAX_ADDRESSES);

        FakeLink honest = port.accept();
        name(honest, honest.join(LEDGER, OTHER_PEER, 0), CLAIMED);

        assertThat(port.dialling()).containsExactly(CLAIMED);
        assertThat(ledger.book().all()).hasSize(MAX_ADDRESSES);
    }

    @Test
    void aPeerWithManyAddressesDoesNotDisplaceThatOfAValidatorThatIsAway() {
        port.openWithValidators(LEDGER, FakePort.only(PEER, OTHER_PEER));
        FakeLink validator = port.accept();
        validator.join(LEDGER, OTHER_PEER, CLAIMED.getPort());
        MultiAddressPeer hoarder = new MultiAddressPeer();
        hoarder.nameAddresses(MAX_ADDRESSES);
        validator.hangUp();
        port.refuse(CLAIMED);

        hoarder.nameAddresses(1);
        port.advance(TIMINGS.refusedRetry());

        assertThat(port.dialling()).contains(CLAIMED);
    }

    @Test
    void aMemberOfManyLedgersCannotHaveAPortDialWithoutBound() {
        open();
        FakeLink hostile = port.accept();
        for (int ledger = 10; ledger < 16; ledger++) {
            port.open(ledger, members::contains);
            int channel = hostile.join(ledger, PEER, 0);
            for (int i = 0; i < 100; i++) {
                name(hostile, channel, address(1_000 * ledger + i));
            }
        }
        List<InetSocketAddress> first = port.dialling();
        assertThat(first.size()).isEqualTo(256);

        FakeLink honest = port.accept();
        name(honest, honest.join(LEDGER, OTHER_PEER, 0), CLAIMED);
        assertThat(port.dialling()).contains(CLAIMED);

        port.answer(first.get(0)); // a link without a channel keeps its place
        port.advance(TIMINGS.refusedRetry());
        assertThat(port.dialling().size()).isEqualTo(256);

        port.answer(first.get(1)).hangUp();
        port.answer(first.get(2)).join(LEDGER, PEER, 0);
        port.advance(TIMINGS.refusedRetry());
        assertThat(port.dialling().size()).isEqualTo(256);
    }

    private static void name(FakeLink peer, int channel, InetSocketAddress address) {
        Wire.Address.Builder named =
                Wire.Address.newBuilder().setHost("127.0.0.1").setPort(address.getPort());
        byte[] addresses = Wire.Peers.newBuilder().addAddresses(named).build().toByteArray();
        peer.sendSegment(channel, FrameType.PEERS.code(), addresses);
    }

    /** A peer that responds at any number of addresses, so that none of them ever fails. */
    private final class MultiAddressPeer {
        private final PublicKey key = port.newPortKey();
        private final FakeLink link = port.accept(key, /* isDirect= */ true);
        private final int channel = link.join(LEDGER, PEER, 0);
        private int lastPort = 10_000;

        void nameAddresses(int count) {
            for (int i = 0; i < count; i++) {
                InetSocketAddress next = address(++lastPort);
                name(link, channel, next);
                if (port.dialling().contains(next)) {
                    port.answerAgain(next, key);
                }
                port.advance(Duration.ofMillis(600)); // with the burst, that is within its rate
            }
        }
    }

    @Test
    void aPeerThatClaimsAGivenAddressDoesNotKeepItFromBeingDialled() {
        open(GIVEN);
        port.accept().join(LEDGER, PEER, GIVEN.getPort());
        port.refuse(GIVEN);
        port.advance(TIMINGS.refusedRetry());

        assertThat(port.dialling()).containsExactly(GIVEN);
    }

    @Test
    void aMemberThatIsRemovedWhileItIsAwayIsNoLongerDialled() {
        LedgerPeers ledger = open();
        FakeLink leaver = port.accept();
        leaver.join(LEDGER, PEER, CLAIMED.getPort());
        leaver.hangUp();
        port.refuse(CLAIMED);

        members.remove(idOf(PEER));
        ledger.maintain();
        port.advance(TIMINGS.refusedRetry());

        assertThat(port.dialling()).isEmpty();
    }

    @Test
    void aFormerMemberAtAGivenAddressGetsNoFurtherOffer() {
        LedgerPeers ledger = open(GIVEN);
        FakeLink leaver = port.answer(GIVEN);
        leaver.join(LEDGER, PEER, 0);

        members.remove(idOf(PEER));
        port.advance(TIMINGS.refusedRetry().multipliedBy(2));
        ledger.maintain();

        assertThat(leaver.received()).containsExactly("CLOSE NOT_ADMITTED");
    }

    @Test
    void aNodeThatIsBehindNamesThePeerAndTakesItsOfferWhenItHasCaughtUp() {
        members.clear();
        LedgerPeers ledger = open(GIVEN);
        FakeLink admittedLater = port.answer(GIVEN);
        admittedLater.offer(LEDGER, PEER);
        port.advance(ROUND);
        ledger.maintain();
        assertThat(ledger.book().attempts()).singleElement().asString().endsWith("does not admit node " + idOf(PEER));

        members.add(idOf(PEER));
        port.advance(ROUND);
        assertThat(admittedLater.received()).containsExactly("INTRODUCE", "ACCEPT");
    }

    @Test
    void afterARejectionTheNextOfferWaits() {
        LedgerPeers ledger = open(GIVEN);
        FakeLink peer = port.answer(GIVEN);
        peer.close(peer.join(LEDGER, PEER, 0), DisconnectReason.FULL);
        port.advance(TIMINGS.refusedRetry().minusSeconds(1));
        ledger.maintain();
        assertThat(peer.received()).isEmpty();

        port.advance(Duration.ofSeconds(1));
        assertThat(peer.received()).containsExactly("OFFER");
    }

    @Test
    void aPeerThatClosesEachOfferGetsThemEverMoreSeldom() throws IOException {
        open(GIVEN);
        FakeLink peer = port.answer(GIVEN);
        peer.close(peer.join(LEDGER, PEER, 0), DisconnectReason.OTHER);
        for (int i = 0; i < 8; i++) {
            port.advance(TIMINGS.lastRetry());
            peer.close(peer.nextOffer(), DisconnectReason.OTHER);
        }
        port.advance(TIMINGS.lastRetry().dividedBy(3));

        assertThat(peer.received()).isEmpty();
    }

    @Test
    void aLinkThroughAThirdPartyHasTheKnownAddressOfItsPortDialledImmediately() {
        open(GIVEN);
        PublicKey honest = port.newPortKey();
        port.answer(GIVEN, honest, /* isDirect= */ true).hangUp();
        FakeLink relayed = port.accept(honest, /* isDirect= */ false);
        relayed.join(LEDGER, PEER, 0);

        assertThat(port.answer(GIVEN, honest, /* isDirect= */ true).link.isUp()).isTrue();
        assertThat(relayed.received()).containsExactly("GOODBYE REPLACED");
    }

    @Test
    void onlyANodeOnADirectLinkIsNotLookedForAtItsAddress() {
        LedgerPeers ledger = open();
        port.accept().join(LEDGER, PEER, GIVEN.getPort());
        port.accept(port.newPortKey(), /* isDirect= */ false).join(LEDGER, OTHER_PEER, CLAIMED.getPort());
        ledger.maintain();

        assertThat(port.dialling()).containsExactly(CLAIMED);
    }

    @Test
    void whereNoLinkIsDirectAnAddressIsTriedOnce() {
        LedgerPeers ledger = open(GIVEN);
        PublicKey honest = port.newPortKey();
        port.answer(GIVEN, honest, /* isDirect= */ false).join(LEDGER, PEER, 0);
        port.advance(TIMINGS.refusedRetry());
        ledger.maintain();

        assertThat(port.dialling()).isEmpty();
    }
}
