package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.p2p.TransportTestBase.idOf;
import static org.tallystick.p2p.TransportTestBase.item;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.model.Hash;

class FetchTrackerTest {
    private static final int LEDGER = 2;
    private static final Duration FETCH_TIMEOUT = Duration.ofSeconds(1);
    private static final int MAX = 4;
    private static final int MAX_PER_PEER = 3;
    private static final Hash ITEM = item(1);

    private final FakePort port = new FakePort();
    private final LedgerPeers ledger = port.open(LEDGER, FakePort.only(5, 6, 7));
    private final PeerChannel first = join(5);
    private final PeerChannel second = join(6);
    private final PeerChannel third = join(7);
    private final List<Hash> retried = new ArrayList<>();
    private final FetchTracker fetches = new FetchTracker(ledger.io(), FETCH_TIMEOUT, MAX, MAX_PER_PEER, retried::add);

    private PeerChannel join(int node) {
        port.accept().join(LEDGER, node, 0);
        return ledger.peers().get(idOf(node));
    }

    @Test
    void anItemThatIsLateIsRequestedFromTheNextPeerThatIsStillThere() {
        fetches.tryStart(ITEM, first);
        fetches.addAnnouncer(ITEM, second);
        fetches.addAnnouncer(ITEM, third);
        second.end(DisconnectReason.OTHER, "gone");
        port.advance(FETCH_TIMEOUT.dividedBy(2));
        assertThat(retried).isEmpty();

        port.advance(FETCH_TIMEOUT);
        assertThat(retried).containsExactly(ITEM);
        assertThat(fetches.next(ITEM)).isSameAs(third);
        assertThat(fetches.next(ITEM)).isNull();
        assertThat(fetches.isEmpty()).isTrue();
    }

    @Test
    void anAttackerThatComesFirstHidesNoOtherCopy() {
        fetches.tryStart(ITEM, second);
        assertThat(fetches.arrived(ITEM, first)).isTrue();
        assertThat(fetches.arrived(ITEM, first)).isFalse();
        assertThat(fetches.arrived(ITEM, second)).isTrue();
    }

    @Test
    void aFinishedItemReportsItsSourcesAndIsNotRequestedAgain() {
        fetches.tryStart(ITEM, first);
        fetches.addAnnouncer(ITEM, second);
        fetches.arrived(ITEM, first);
        List<PeerChannel> sources = new ArrayList<>();
        fetches.end(ITEM, sources::add);
        port.advance(FETCH_TIMEOUT.multipliedBy(3));

        assertThat(sources).containsExactly(first, second);
        assertThat(retried).isEmpty();
    }

    private long startMany(int from, PeerChannel peer) {
        return IntStream.range(from, from + 10)
                .filter(number -> fetches.tryStart(item(number), peer))
                .count();
    }

    @Test
    void peersThatFillTheTableLeaveAPlaceToEachOther() {
        assertThat(startMany(10, first)).isEqualTo(MAX_PER_PEER);
        assertThat(startMany(20, second)).isEqualTo(MAX - MAX_PER_PEER);
        assertThat(startMany(30, third)).isOne();
    }

    @Test
    void fetchesThatEndBehindAnOpenOneLeaveFewTimers() {
        fetches.tryStart(ITEM, first);
        for (int number = 10; number < 1_000; number++) {
            assertThat(fetches.tryStart(item(number), first)).isTrue();
            assertThat(fetches.next(item(number))).isNull(); // the peer says that it lacks the item
        }
        fetches.tryStart(item(2), second);

        assertThat(fetches.timerCount()).isLessThanOrEqualTo(2 * MAX + 1);
        port.advance(FETCH_TIMEOUT.multipliedBy(2));
        assertThat(retried).containsExactly(ITEM, item(2));
    }

    @Test
    void whatAPeerOwesIsRequestedFromOthersWhenItIsGone() {
        fetches.tryStart(ITEM, first);
        fetches.tryStart(item(2), first);
        fetches.tryStart(item(3), second);
        fetches.arrived(item(2), first);
        fetches.onDisconnected(first);
        assertThat(retried).containsExactly(ITEM);
    }
}
