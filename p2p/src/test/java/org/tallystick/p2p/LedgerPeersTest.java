package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.p2p.FakePort.OWN;
import static org.tallystick.p2p.FakePort.ROUND;
import static org.tallystick.p2p.FakePort.TIMINGS;
import static org.tallystick.p2p.FakePort.only;
import static org.tallystick.p2p.TransportTestBase.idOf;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.tallystick.model.NodeId;

class LedgerPeersTest {
    private static final int LEDGER = 2;
    private static final int OTHER_LEDGER = 3;
    private static final int PEER = 5;
    private static final int OTHER_PEER = 6;

    private final FakePort port = new FakePort(TransportLimits.DEFAULT.withMaxPeers(1));
    private final Set<NodeId> members = new HashSet<>(Set.of(idOf(OWN), idOf(PEER), idOf(OTHER_PEER)));
    private final LedgerPeers ledger = port.open(LEDGER, members::contains);

    private DisconnectReason rejectionOf(int node) {
        return ledger.rejectionOf(idOf(node)).map(DisconnectCause::code).orElse(null);
    }

    @Test
    void eachRejectionHasItsReason() {
        port.accept().join(LEDGER, PEER, 0);

        assertThat(rejectionOf(OWN)).isEqualTo(DisconnectReason.SELF);
        assertThat(rejectionOf(7)).isEqualTo(DisconnectReason.NOT_ADMITTED);
        assertThat(rejectionOf(OTHER_PEER)).isEqualTo(DisconnectReason.FULL);
        assertThat(rejectionOf(PEER)).as("it may replace its own channel").isNull();
    }

    @Test
    void aRuleThatThrowsAdmitsNoNodeAndLeavesTheLinkToOtherLedgers() {
        port.open(OTHER_LEDGER, node -> {
            throw new IllegalStateException("the ledger has failed");
        });
        FakeLink peer = port.accept().introduce(PEER);
        peer.offer(OTHER_LEDGER, PEER);

        assertThat(peer.received()).as("of the sound ledger").containsExactly("OFFER");
    }

    @Test
    void aBanHoldsInOneLedgerOnEveryLinkUntilItEnds() {
        LedgerPeers other = port.open(OTHER_LEDGER, only(PEER));
        FakeLink peer = port.accept();
        peer.join(LEDGER, PEER, 0);
        peer.join(OTHER_LEDGER, PEER, 0);

        ledger.penalize(idOf(PEER), 100, "nonsense");
        FakeLink again = port.accept();
        again.offer(LEDGER, PEER);

        assertThat(peer.received()).containsExactly("CLOSE BANNED");
        assertThat(again.received()).containsExactly("CLOSE BANNED");
        assertThat(other.peers().size()).isOne();
        port.advance(TIMINGS.ban());
        assertThat(rejectionOf(PEER)).isNull();
    }

    @Test
    void aPlaceIsNotKeptForAChannelThatIsConfirmedLate() {
        FakeLink late = port.accept();
        int channel = late.offer(LEDGER, PEER);
        port.accept().join(LEDGER, OTHER_PEER, 0);
        late.confirm(channel, 0);

        assertThat(late.received()).containsExactly("ACCEPT", "CLOSE FULL");
        assertThat(port.listener.connected()).containsExactly(idOf(OTHER_PEER));
    }

    @Test
    void aNodeThatIsRemovedBeforeItConfirmsStaysOut() {
        FakeLink removed = port.accept();
        int channel = removed.offer(LEDGER, PEER);
        members.remove(idOf(PEER));
        removed.confirm(channel, 0);

        assertThat(removed.received()).containsExactly("ACCEPT", "CLOSE NOT_ADMITTED");
        assertThat(port.listener.connected()).isEmpty();
    }

    @Test
    void aRemovedNodeThatNeverConfirmsDoesNotSeeTheLedgerClose() {
        FakeLink removed = port.accept();
        removed.offer(LEDGER, PEER);
        members.remove(idOf(PEER));
        port.advance(ROUND);
        assertThat(removed.received()).containsExactly("ACCEPT", "CLOSE NOT_ADMITTED");

        port.close(ledger);
        assertThat(removed.received()).isEmpty();
    }

    @Test
    void aChannelFromAnotherPortReplacesAnOldOneThatDoesNotRespond() {
        FakeLink old = port.accept();
        old.join(LEDGER, PEER, 0);
        FakeLink fresh = port.accept();
        fresh.join(LEDGER, PEER, 0);
        assertThat(ledger.peers().get(idOf(PEER)).link()).isSameAs(old.link);

        port.advance(TIMINGS.keepAlive());
        fresh.join(LEDGER, PEER, 0);
        assertThat(old.received()).containsExactly("CLOSE REPLACED");
        old.hangUp();

        assertThat(ledger.peers().get(idOf(PEER)).link()).isSameAs(fresh.link);
        assertThat(port.listener.disconnected()).hasSize(1);
        assertThat(port.listener.violations()).isEmpty();
    }

    @Test
    void aClosedLedgerNotifiesItsPeersAndStopsResponding() {
        FakeLink peer = port.accept();
        peer.join(LEDGER, PEER, 4_711);
        port.close(ledger);
        peer.offer(LEDGER, PEER);
        port.advance(TIMINGS.refusedRetry());

        assertThat(peer.received()).containsExactly("CLOSE SHUTTING_DOWN");
        assertThat(port.listener.up()).isEmpty();
        assertThat(port.dialling()).isEmpty();
    }
}
